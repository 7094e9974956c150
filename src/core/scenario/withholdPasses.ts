/** Applies the rule for gaps to the verdicts on a design: no property holds while one is open. */
import { isGap, quoteAccept } from '../base/doubts.ts'
import { sentence } from '../base/text/localizableText.ts'
import type { Verdict } from '../base/verdict.ts'
import { listSlips, Occurrences } from '../run/occurrences.ts'
import type { Note } from '../run/passNotes.ts'
import type { Choice } from '../world/choice.ts'
import type { Model } from '../world/model.ts'
import type { RunVerdict } from './judgeSoFar.ts'

/** A counterexample is withheld too if it has run code that depends on an order of keys, because JavaScript may not have that run. */
export function withholdPasses(
  model: Model,
  verdicts: readonly Verdict<Choice>[],
  notes: readonly Note[],
): Verdict<Choice>[] {
  const budget = describeOpenGaps(notes)
  const isOrderOpen = notes.some(({ kind }) => kind === 'key-order')
  return verdicts.map((verdict) => {
    const isInDoubt =
      verdict.kind === 'broken' ? isOrderOpen && dependsOnOrder(model, verdict) : verdict.kind === 'held'
    return budget !== null && isInDoubt
      ? { kind: 'gaveUp', property: verdict.property, budget, reason: 'gap', bound: verdict.bound }
      : verdict
  })
}

function dependsOnOrder(model: Model, { property, trace }: Verdict<Choice> & { kind: 'broken' }): boolean {
  const calls = new Occurrences(model)
  for (const choice of trace) calls.addChoice(choice)
  const handlers = (calls.field.occurred ?? []).flatMap((one) =>
    one.kind === 'ran' ? `${model.cluster.roleOf[one.node]}.${one.handler}` : [],
  )
  return listSlips(model).some(
    (slip) => slip.kind === 'orderDependent' && [property, ...handlers].includes(slip.name),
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
  return sentence`a gap could change the verdict; close it, or add ${quoteAccept(gaps)} to the protocol`.text
}
