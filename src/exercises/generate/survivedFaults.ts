/** Tests a protocol against the faults that it promises, so that a task promises only those that it survives. */

import { once } from '../../core/base/once.ts'
import { explore } from '../../core/run/explore/explore.ts'
import { NO_THROW } from '../../core/run/judgeRun.ts'
import type { Budgets } from '../../core/world/budgets.ts'
import type { Choice } from '../../core/world/choice.ts'
import type { Model, Protocol } from '../../core/world/model.ts'
import type { AnyProperty } from '../../core/world/property.ts'
import { makeModel } from '../../core/world/protocol.ts'
import type { Load } from '../../library/kit/underFaults.ts'
import { MAX_STATES } from './probeSearches.ts'
import { crashLimit, faultsOf, type InjectedFault, promisesOf } from './promisedFaults.ts'
import { seriesOf, trySeries } from './trySeries.ts'

/**
 * Returns the protocol without the faults that make it throw or violate an invariant, and a sentence about each
 * fault that the checks won't inject. `properties` must hold under `loads` without faults.
 */
export function withSurvivedFaults(
  protocol: Protocol,
  properties: readonly AnyProperty[],
  loads: readonly Load[],
  clients: Model['clients'],
): { readonly protocol: Protocol; readonly weakened: readonly string[] } {
  const invariants = properties.filter(({ judge }) => judge.kind === 'always')
  const model = makeModel(protocol, { clients, properties: invariants })
  // The checks can spare the clients' messages, so a fault on one of those doesn't count.
  const harmsClient = (choice: Choice): boolean =>
    (choice.kind === 'drop' || choice.kind === 'duplicate') &&
    (choice.parcel.from in clients || choice.parcel.to in clients)
  const brokenInSearch = (budget: Partial<Budgets>): readonly string[] =>
    explore(model, { budgets: { timeouts: 2, ...budget, ...crashLimit(protocol) }, maxWorlds: MAX_STATES })
      .verdicts.filter((verdict) => verdict.kind === 'broken' && !verdict.trace.some(harmsClient))
      .map(({ property }) => property)
  const brokenAnyway = once(() => brokenInSearch({}))
  const weakened: string[] = []
  const survives = (fault: InjectedFault, except: object = {}): boolean => {
    // The Byzantine runs report on each property separately.
    if (fault.kind === 'byzantine') return true
    const promised = properties.filter(({ name }) => !(name in except))
    const { failures, threw } = trySeries(protocol, promised, seriesOf(loads, [fault]))
    const broken =
      (threw ? NO_THROW : invariants.find(({ name }) => failures.has(name))?.name) ??
      (fault.budget &&
        brokenInSearch(fault.budget).find((name) => !(name in except) && !brokenAnyway().includes(name)))
    if (broken === undefined) return true
    const happens = broken === NO_THROW ? 'throws' : `violates ${broken}`
    weakened.push(
      `the task and the checks leave out ${fault.name}, under which the protocol itself ${happens}. Correct it, or its "tolerates"`,
    )
    return false
  }
  const tolerates = promisesOf(protocol).map((promise) => ({
    ...promise,
    faults: faultsOf(promise).flatMap((fault) => (survives(fault, promise.except) ? fault.kind : [])),
  }))
  return { protocol: { ...protocol, tolerates }, weakened: [...new Set(weakened)] }
}
