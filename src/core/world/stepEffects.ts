/** Lists a step's effects in the order in which they happened. A `StepRecord` stores them by kind. */
import type { EffectList, StepRecord } from './draft.ts'
import type { Envelope } from './world.ts'

export type StepEffect = {
  [List in EffectList]: { readonly list: List } & StepRecord[List][number]
}[EffectList]

/** Effects that the record's `order` doesn't mention come last, except for log lines, which come first. */
export function listEffects(record: StepRecord): StepEffect[] {
  const { order = [] } = record
  const taken = { logs: 0, wrote: 0, outputs: 0, sent: 0 }
  const takeNext = (list: EffectList): StepEffect[] => {
    const effect = record[list][taken[list]++]
    return effect === undefined ? [] : [{ ...effect, list } as StepEffect]
  }
  const takeRest = (list: EffectList): StepEffect[] =>
    record[list].slice(taken[list]).flatMap(() => takeNext(list))
  const ordered = order.flatMap(takeNext)
  return [...takeRest('logs'), ...ordered, ...takeRest('wrote'), ...takeRest('outputs'), ...takeRest('sent')]
}

/** Returns the messages that a step lost, whether to a drop or to another fault. */
export function lostMessages({ choice, envelope, removed = [] }: StepRecord): readonly Envelope[] {
  return choice.kind === 'drop' && envelope !== null ? [envelope] : removed
}
