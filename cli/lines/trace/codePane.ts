/** Renders the debugger's code pane, which shows one of the functions that a step ran. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { ListedFunction } from '../../../src/lessons/code/stepCode.ts'
import { markedListing, markedSummary, type StepCode } from '../../../src/lessons/code/stepCode.ts'

export interface CodePane {
  /** The lines that stay in place while the body scrolls. */
  readonly head: readonly Line[]
  readonly body: readonly Line[]
}

/** `chosen` is an index into `functions`. A function that is taller than `height` starts with its summary. */
export function codePane(
  { functions, ran }: StepCode,
  chosen: number,
  width: number,
  height: number,
): CodePane {
  const code = functions[chosen]
  if (code === undefined)
    return {
      head: [],
      body: wrapSpans(
        toned(
          'dim',
          ran === null
            ? t("This handler's code can't be shown. ← and → go to another.")
            : t('No handler runs in this step. ← and → go to another.'),
        ),
        width,
      ),
    }
  const title = [...toned('strong', code.name), ...toned('dim', `  ${code.file}`)]
  const names = functions.flatMap(
    (one, i): Line => [
      ...toned(i === chosen ? 'you' : 'dim', i === chosen ? `[${shortName(one)}]` : shortName(one)),
      ...plain(' '),
    ],
  )
  // Keep the chosen function in view when the list is too long.
  const from =
    names.slice(0, 2 * chosen + 1).reduce((sum, { text }) => sum + text.length, 0) > width - 8
      ? 2 * chosen
      : 0
  const listing = markedListing(code, ran, width)
  const summary = listing.length + 2 > height ? markedSummary(code, ran, width) : []
  return {
    head: [
      ...(functions.length > 1 ? [cutLine([...toned('code', 'Tab '), ...names.slice(from)], width)] : []),
      cutLine(title, width),
    ],
    body: [
      ...(code.doc === '' ? [] : wrapSpans(toned('dim', say(code.doc)), width)),
      ...summary,
      ...(summary.length > 0 ? [[]] : []),
      ...listing,
    ],
  }
}

function shortName({ name }: ListedFunction): string {
  return /\b(?:on|timers)\.[^.]+$/.exec(name)?.[0] ?? name.split('.').at(-1)!
}
