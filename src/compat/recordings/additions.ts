/**
 * Removes from a scenario's output the properties and timeline marks that a protocol has gained since the
 * expected output was recorded, the pictures in `help show`, and a verdict's timing assumption. They report something new, and change no earlier result.
 */

import type { View } from '../../core/base/view.ts'
import { PICTURE_USAGE } from '../../core/scenario/commands/showPicture.ts'
import type { OutputSource } from './dataWords.ts'
import { wordsOf } from './sameFacts.ts'

interface Additions {
  /** The added properties that are neither `quiet` nor `byName`. */
  readonly properties?: readonly string[]
  /** The first words of the added outputs, as a timeline labels them. */
  readonly outputs?: readonly string[]
}

const ASSUMPTION = '; assuming accurate timeouts'
const CLOCKS: Additions = { properties: ['CompleteCut', 'NothingIgnored'] }

/** What each protocol has gained since its first release. */
const ADDITIONS: ReadonlyMap<string, Additions> = new Map(
  Object.entries({
    'commit-recovery': { outputs: ['lost work'] },
    deposit: { properties: ['Booked'] },
    'hash-slots': { properties: ['KeysStay'], outputs: ['holds'] },
    'hybrid-clocks': CLOCKS,
    'key-placement': { properties: ['NothingLost'] },
    'lamport-clocks': CLOCKS,
    outbox: { properties: ['InOrder'] },
    saga: { properties: ['PivotStays', 'Progress', 'Completes'] },
    'saga-choreography': { properties: ['Progress', 'Completes'] },
    'single-copy-register': { properties: ['Available'] },
    tombstones: { properties: ['TombstonesGo'] },
    'vector-clocks': CLOCKS,
    'write-lease': { properties: ['Progress'], outputs: ['waits', 'served'] },
  }),
)

/**
 * Returns the blocks without the additions that `expected` never mentions. A property stays if it didn't
 * hold, or if a command names it. `blocks` must not contain a `stack` view.
 */
export function withoutAdditions(
  blocks: readonly View[],
  expected: string,
  { commands, protocols }: OutputSource,
): View[] {
  const used = [...commands.matchAll(/^\s*cluster\s+(\S+)/gm)].map(([, name]) => name!)
  const additions = used.flatMap((name) => ADDITIONS.get(name) ?? [])
  // Any of these may be new, and the first release left `byName` properties out of random runs.
  const optional = protocols
    .filter(({ name }) => used.includes(name))
    .flatMap(({ properties }) => properties.filter((one) => one.quiet || one.byName).map(({ name }) => name))
  const mentioned = new Set(wordsOf(`${commands.replace(/(^|\s)#.*/g, '')}\n${expected}`))
  const added = [...additions.flatMap(({ properties = [] }) => properties), ...optional]
  const isAdded = (property = ''): boolean => added.includes(property) && !mentioned.has(property)
  const outputs = additions
    .flatMap(({ outputs = [] }) => outputs)
    .filter((output) => !expected.includes(`✓ ${output}`))

  const unstated = (text: string): string =>
    expected.includes('assuming') ? text : text.replace(ASSUMPTION, '')

  return blocks.flatMap((view): View | View[] => {
    if (view.kind === 'verdict' && view.verdict === 'gaveUp')
      return { ...view, why: view.why && unstated(view.why) }
    if (view.kind === 'timeline') {
      const rows = view.rows.filter(
        ({ what }) =>
          what.kind !== 'mark' ||
          what.mark !== 'output' ||
          !outputs.some((output) => `${what.text} `.startsWith(`${output} `)),
      )
      return { ...view, rows }
    }
    if (view.kind === 'lines' && !expected.includes('idea,')) {
      const added = `${expected.includes('POINT') ? '' : `${PICTURE_USAGE}, `}show idea, `
      const lines = view.lines.map((line) =>
        line.map((span) => ({ ...span, text: span.text.replace(added, '') })),
      )
      return { ...view, lines }
    }
    if (view.kind === 'verdict' && view.verdict === 'held') {
      const kept = view.property.split(' ').filter((property) => !isAdded(property))
      return kept.length === 0 ? [] : { ...view, property: kept.join(' '), headline: unstated(view.headline) }
    }
    if (view.kind === 'table' && view.prose === 'verdicts') {
      const rows = view.rows.filter(([verdict, name]) => verdict?.tone !== 'good' || !isAdded(name?.text))
      return { ...view, rows }
    }
    if (view.kind === 'table' && view.prose === 'descriptions')
      return { ...view, rows: view.rows.filter(([name]) => !isAdded(name?.text)) }
    return view
  })
}

/** Removes the warnings about a TypeScript cell's trials from its output, because each release may add some. */
export function omitTrialWarnings(output: string): string {
  return output.replace(/(?:^|\n\n)! [\d,]+ of [\d,]+ trials: .*(?:\n.+)*/, '')
}
