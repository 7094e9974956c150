/** Types and helpers for Raft log entries, which are indexed from 1 as in the paper. */
import { canonicalText, type Json } from '../../base/canonical.ts'

export type Entry = { readonly term: number; readonly command: Json }

/**
 * A follower's hint about where its log diverges: the term of the conflicting entry and the first index in
 * that term. If the follower's log is too short, the term is 0 and the index is just past the end of the log.
 */
export type Conflict = { readonly conflictTerm: number; readonly conflictIndex: number }

/** Returns the term of the entry at `index`, or 0 if `index` is out of range. */
export function termAt(log: readonly Entry[], index: number): number {
  return log[index - 1]?.term ?? 0
}

export function sameEntry(a: Entry, b: Entry | undefined): boolean {
  if (a === b) return true
  return (
    a.term === b?.term && (a.command === b.command || canonicalText(a.command) === canonicalText(b.command))
  )
}

/** Formats a log on one line, as in `term 1: a b | term 2: c`. The bar follows the last committed entry. */
export function logLine(
  log: readonly Entry[],
  commitIndex: number,
  commandText: (command: Json) => string,
): string {
  const words = log.flatMap(({ term, command }, i) => [
    ...(i === 0 || log[i - 1]!.term !== term ? [`term ${term}:`] : []),
    commandText(command),
    ...(i + 1 === commitIndex ? ['|'] : []),
  ])
  return words.join(' ') || 'empty'
}
