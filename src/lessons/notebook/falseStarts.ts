/** Leaves the lines that the learner has taken back out of the copy of a session. */
import { REPLACES_RUN, REWINDS } from '../../core/scenario/lines/script.ts'
import type { TypedBlock } from './promptCells.ts'

/** A line that has succeeded, with the number of steps that the run had before and after it. */
export interface SessionEntry {
  readonly blocks: readonly TypedBlock[]
  readonly from: number
  readonly to: number
}

/** Drops the commands that the new line undoes, and a cluster that it replaces before its first step. */
export function withEntry(entries: readonly SessionEntry[], entry: SessionEntry): readonly SessionEntry[] {
  const start = entries.findLastIndex((one) => matches(one, REPLACES_RUN))
  // A note, a variable or a saved run may depend on everything above it.
  const fixed = entries.findLastIndex(({ blocks }) =>
    blocks.some(({ kind, text }) => kind !== 'scenario' || /^(?:save|branch)\b/.test(text)),
  )
  if (matches(entry, REPLACES_RUN)) {
    const isUnused =
      start > fixed &&
      entries.slice(start).every(({ blocks, to }) => to === 0 && blocks.every(({ isOpen }) => isOpen))
    return [...(isUnused ? entries.slice(0, start) : entries), entry]
  }
  if (!matches(entry, REWINDS) || matches(entry, /^branch/)) return [...entries, entry]
  const { to } = entry
  const kept = entries.slice(
    0,
    entries.findLastIndex(
      (one, i) => i <= Math.max(start, fixed) || one.from < to || (one.from === to && one.to === to),
    ) + 1,
  )
  const last = kept.at(-1)?.to ?? 0
  if (last === to) return kept
  return [
    ...kept,
    { blocks: entry.blocks.map((block) => ({ ...block, text: `goto ${to}` })), from: last, to },
  ]
}

function matches({ blocks: [first] }: SessionEntry, command: RegExp): boolean {
  return first?.kind === 'scenario' && command.test(first.text)
}
