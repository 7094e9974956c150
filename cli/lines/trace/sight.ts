/** Renders the global state at one step of a trace as a list of sections, or in part. */
import { say, sayLabel, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import type { NodeFact, StepDetails } from '../../../src/core/draw/inspect.ts'
import { sightSections } from '../../../src/core/draw/inspectView.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { wrapAfter } from '../wrapAfter.ts'

export interface SightPage {
  readonly lines: readonly Line[]
  /** The line index of each section heading. */
  readonly headings: readonly number[]
}

/** Renders the state, omitting the nodes in `hidden`. */
export function sightPage(
  sight: StepDetails,
  nodes: readonly string[],
  hidden: ReadonlySet<string>,
  width: number,
  ascii: boolean,
): SightPage {
  const lines: Line[] = []
  const headings: number[] = []
  for (const { title, view } of sightSections(sight, shownNodes(nodes, hidden))) {
    headings.push(lines.length)
    const rule = '─'.repeat(Math.max(0, Math.min(width, 60) - textWidth(sayLabel(title)) - 4))
    lines.push(toned('dim', `── ${sayLabel(title)} ${rule}`))
    lines.push(...renderView(view, { width, ascii }))
  }
  return { lines, headings }
}

/** Renders the state as sentences for a screen reader. */
export function sightSentences(
  sight: StepDetails,
  nodes: readonly string[],
  hidden: ReadonlySet<string>,
  width: number,
): Line[] {
  return sightSections(sight, shownNodes(nodes, hidden)).flatMap(({ title, sentences }) => [
    plain(''),
    toned('strong', `${sayLabel(title).replace(/^./, (first) => first.toUpperCase())}:`),
    ...sentences.flatMap((sentence) => wrapSpans(plain(sentence), width)),
  ])
}

/** Renders each violated property with its full explanation. */
export function brokenLines({ properties }: StepDetails, width: number): Line[] {
  return properties.flatMap(({ kind, property, why }) =>
    kind === 'broken'
      ? wrapAfter(
          toned('bad', '✗ '),
          [...toned('bad', `${property}  `), ...plain(say(why ?? 'is violated'))],
          width,
        )
      : [],
  )
}

/** Renders a node's memory and disk, with what the last step changed first. */
export function nodeFacts({ memory, disk }: StepDetails, node: string, width: number): Line[] {
  const factLine = ({ name, text, isEmpty, change }: NodeFact): Line => [
    ...toned('dim', `${name} `),
    ...toned(change === ' ' ? 'plain' : 'accent', isEmpty ? say('(empty)') : text),
  ]
  const facts = [
    ...memory.map((fact) => ({
      ...fact,
      line: fact.about === 'down' ? toned('bad', sayLabel('down')) : factLine(fact),
    })),
    ...disk.map((fact) => ({
      ...fact,
      line: [
        ...toned('dim', `${t('disk')} · `),
        ...factLine(fact),
        ...(fact.safe ? [] : toned('warn', ` ${t('not synced')}`)),
      ],
    })),
  ].filter((fact) => fact.node === node && fact.change !== '-')
  const sorted = facts.sort((a, b) => Number(a.change === ' ') - Number(b.change === ' '))
  return [
    toned('strong', node),
    ...sorted.flatMap(({ line }) => wrapSpans(line, width, { first: [], rest: plain('  ') })),
  ]
}

function shownNodes(nodes: readonly string[], hidden: ReadonlySet<string>): ReadonlySet<string> {
  return new Set(nodes.filter((node) => !hidden.has(node)))
}
