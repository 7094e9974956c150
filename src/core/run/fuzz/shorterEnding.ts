/** Searches for an alternative ending to a counterexample that violates the same property in fewer steps. */

import { apply } from '../../world/apply.ts'
import type { Budgets } from '../../world/budgets.ts'
import type { Choice } from '../../world/choice.ts'
import { faultOf } from '../../world/choiceKinds.ts'
import type { Model } from '../../world/model.ts'
import { NOTHING_SPENT, type World } from '../../world/world.ts'
import { explore } from '../explore/explore.ts'
import { NO_THROW } from '../judgeRun.ts'

/**
 * Returns a trace from `state` that violates the property and is shorter than `rest`, or null if none is
 * found within `maxStates` states. The search may use as many timeouts and as many faults of each kind as
 * `rest` does. It issues all the client requests in `rest` first. It does not model time, so the caller must
 * verify that the result also reproduces with message delays.
 */
export function shorterEnding(
  model: Model,
  state: World,
  rest: readonly Choice[],
  property: string,
  maxStates: number,
): readonly Choice[] | null {
  const requests: Choice[] = []
  let from = state
  for (const choice of rest) {
    if (choice.kind !== 'request') continue
    const applied = apply(model, from, choice)
    if (applied.kind === 'refused') return null
    requests.push(choice)
    from = applied.world
  }
  const maxDepth = rest.length - requests.length - 1
  if (maxDepth < 1) return null
  const properties = property === NO_THROW ? [] : [property]
  const { verdicts } = explore(model, {
    from,
    properties,
    budgets: spentIn(model, rest),
    maxWorlds: maxStates,
    maxDepth,
  })
  const verdict = verdicts.find((one) => one.property === property)
  // A search's depth doesn't count the choice of a boot.
  return verdict?.kind === 'broken' && verdict.trace.length <= maxDepth
    ? [...requests, ...verdict.trace]
    : null
}

/** Returns the budgets that these choices consume. Budgets that an untimed search can't use are left out. */
function spentIn({ options: { wire }, protocol }: Model, rest: readonly Choice[]): Partial<Budgets> {
  const spent = { ...NOTHING_SPENT }
  for (const choice of rest) {
    const isProcessCrash = choice.kind === 'crash' && choice.disk === 'cache'
    const budget = isProcessCrash ? 'processCrashes' : faultOf(choice)?.budgets[0]
    if (budget !== undefined) spent[budget]++
    if (choice.kind === 'fire' && choice.timer !== protocol.rounds) spent.timeouts++
  }
  if (wire === 'fifo') spent.duplicates = 0
  if (wire === 'set' || protocol.corrupt === undefined) spent.corruptions = 0
  return { ...spent, clockSteps: 0 }
}
