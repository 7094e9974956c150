/** The entries of a Raft log. Indexes count from 1, as in the paper. */
import { canonicalText, type Json } from '../../base/canonical.ts'

export type Entry = { readonly term: number; readonly command: Json }

/** The place where the log of a follower differs: its term there (0 if the log is too short) and the first index of that term. */
export type Conflict = { readonly conflictTerm: number; readonly conflictIndex: number }

/** The term of an entry; 0 before the first and after the last. */
export function termAt(log: readonly Entry[], index: number): number {
  return log[index - 1]?.term ?? 0
}

export function sameEntry(a: Entry, b: Entry | undefined): boolean {
  if (a === b) return true
  return (
    a.term === b?.term && (a.command === b.command || canonicalText(a.command) === canonicalText(b.command))
  )
}

/** A log in one line: `T1: a b | T2: c`. The bar is after the last committed entry. */
export function logLine(
  log: readonly Entry[],
  commitIndex: number,
  commandText: (command: Json) => string,
): string {
  const words = log.flatMap(({ term, command }, i) => [
    ...(i === 0 || log[i - 1]!.term !== term ? [`T${term}:`] : []),
    commandText(command),
    ...(i + 1 === commitIndex ? ['|'] : []),
  ])
  return words.join(' ') || 'empty'
}
