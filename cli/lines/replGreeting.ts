/** Renders the text that the REPL opens with. */
import { phrase, t } from '../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../src/core/base/views/view.ts'
import { wrapSpans } from '../../src/core/draw/wrap.ts'

const EXAMPLE: readonly (readonly [command: string, says: string])[] = [
  ['cluster raft-kv', phrase('start three Raft nodes')],
  ['write x 1', phrase('send a request, and wait for the reply')],
  ['crash leader', phrase('inject a fault')],
  ['read x', phrase('see that the write has survived')],
  ['status', phrase('see the roles and logs')],
  ['watch', phrase('play the next election live')],
  ['edit', phrase("change the protocol's code")],
]

const COLUMN = 38
/** The width from which the example has room for its explanations. */
const WIDE = 68

/**
 * Returns the part of the example that can follow `opening`, the line that the REPL was started with. The
 * example would replace any cluster but its own, so it is omitted then.
 */
function exampleAfter(opening: string | null): typeof EXAMPLE {
  if (opening === null) return EXAMPLE
  return `${opening} `.startsWith(`${EXAMPLE[0]![0]} `) ? EXAMPLE.slice(1) : []
}

/** The greeting of the REPL without a screen, which can't suggest commands as it goes. */
export function greetingLines(width: number, opening: string | null): Line[] {
  const text = (words: string): Line[] => wrapSpans(plain(words), width)
  const example = exampleLines(width, exampleAfter(opening))
  return [
    ...(example.length > 0
      ? [...text(t('Try this example, one line at a time:')), ...example, plain('')]
      : []),
    ...text(t('Commands act on a cluster: help lists them, and help deliver explains one.')),
    ...text(t('protocols lists the protocols that you can start.')),
    ...text(t('servers redis r starts a real server instead, if it is installed.')),
    ...text(t('Anything else is TypeScript on a copy of the state, such as nodes.n1.')),
    ...text(t('help experiments shows how to run many seeds, and plot the results.')),
  ]
}

/** The greeting of a REPL that runs the learner's `file`. `property` is the one to suggest for a search. */
export function answerGreeting(
  width: number,
  file: string,
  { tip, property }: { readonly tip: string | null; readonly property: string | null },
): Line[] {
  const text = (words: string): Line[] => wrapSpans(plain(words), width)
  const searches: typeof EXAMPLE = [
    [`fuzz ${property}`, phrase('test it under random faults')],
    [`explore ${property}`, phrase('check every schedule from here')],
  ]
  return [
    ...text(t('This cluster runs {file}, and restarts when you save.', { file })),
    ...exampleLines(width, [
      ['watch', phrase('play it live, and inject faults')],
      ...(property === null ? [] : searches),
    ]),
    ...(tip === null ? [] : text(tip)),
  ]
}

function exampleLines(width: number, example: typeof EXAMPLE): Line[] {
  return example.map(([command, says]) =>
    width < WIDE
      ? toned('code', `  ${command}`)
      : [...toned('code', `  ${command.padEnd(COLUMN)}`), ...toned('dim', t(says))],
  )
}
