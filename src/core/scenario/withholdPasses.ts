/** Applies the rule for gaps to the verdicts on a design: no property holds while one is open. */
import { isGap, quoteAccept } from '../base/doubts.ts'
import { sentence } from '../base/text/localizableText.ts'
import type { Verdict } from '../base/verdict.ts'
import type { Note } from '../run/passNotes.ts'
import type { RunVerdict } from './judgeSoFar.ts'

export function withholdPasses<Step>(
  verdicts: readonly Verdict<Step>[],
  notes: readonly Note[],
): Verdict<Step>[] {
  const budget = describeOpenGaps(notes)
  return verdicts.map((verdict) =>
    budget !== null && verdict.kind === 'held'
      ? { kind: 'gaveUp', property: verdict.property, budget, reason: 'gap', bound: verdict.bound }
      : verdict,
  )
}

/** Like `withholdPasses`, for the run so far. */
export function withholdRunPasses(verdicts: readonly RunVerdict[], notes: readonly Note[]): RunVerdict[] {
  const why = describeOpenGaps(notes)
  return verdicts.map((verdict) =>
    why !== null && verdict.kind === 'held' ? { ...verdict, kind: 'gaveUp', why } : verdict,
  )
}

function describeOpenGaps(notes: readonly Note[]): string | null {
  const gaps = notes.flatMap(({ kind }) => (kind !== undefined && isGap(kind) ? kind : []))
  if (gaps.length === 0) return null
  return sentence`a gap could hide a violation; close it, or add ${quoteAccept(gaps)} to the protocol`.text
}
