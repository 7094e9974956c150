/** Looks for a search that tells a flaw from the correct protocol, to add it to an exercise's checks. */
import { catchError } from '../../core/base/errors.ts'
import { englishList } from '../../core/base/text/text.ts'
import { count } from '../../core/base/verdict.ts'
import { explore } from '../../core/run/explore/explore.ts'
import { type Budgets, budgetsOf, budgetWords } from '../../core/world/budgets.ts'
import type { Model, Protocol, RuleOverride } from '../../core/world/model.ts'
import { makeModel, variant } from '../../core/world/protocol.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import { playCalls } from './guidance.ts'
import { probe, type Search, startsOf } from './probeSearches.ts'
import { crashLimit, type InjectedFault } from './promisedFaults.ts'

const MAX_STATES = 100_000

/** Tries each fault with ever larger workloads. Returns null if the flaw violates nothing that the protocol satisfies. */
export function searchForFlaw(
  protocol: Protocol,
  { rule, name, is }: RuleOverride,
  workloads: readonly Model['clients'][],
  faults: readonly InjectedFault[],
): Search | null {
  const flawed = variant(protocol, name, { [rule]: is })
  for (const timeouts of protocol.timing === 'synchronous' ? [12] : [1, 3])
    for (const fault of [{}, ...faults.flatMap(({ budget }) => budget ?? [])])
      for (const workload of workloads) {
        const found = tellApart(protocol, flawed, workload, { ...fault, timeouts, ...crashLimit(protocol) })
        if (found === 'too large') break
        if (found !== null) return found
      }
  return null
}

function tellApart(
  protocol: Protocol,
  flawed: Protocol,
  workload: Model['clients'],
  budgets: Partial<Budgets>,
): Search | 'too large' | null {
  const requests = count(Object.values(workload).flat().length, 'request')
  const load = `${requests} from ${count(Object.keys(workload).length, 'client')}`
  for (const { clients, calls } of startsOf(workload, budgets)) {
    const run = catchError(CheckFailed, () => playCalls(makeModel(flawed, { clients }), calls))
    if (run instanceof CheckFailed) continue
    const { verdicts, distinct } = explore(run.model, { budgets, maxWorlds: MAX_STATES, from: run.world })
    for (const { property } of verdicts.filter(({ kind }) => kind === 'broken')) {
      // The search of any property notices a handler that throws.
      const tested = protocol.properties.find(({ name }) => name === property) ?? protocol.properties[0]
      if (tested === undefined) continue
      const model = makeModel(protocol, { clients, properties: [tested] })
      const { whyNot, reached } = probe(model, budgets, calls, MAX_STATES)
      if (whyNot(tested.name) !== null) continue
      const says = englishList([load, ...budgetWords(model, budgetsOf(model, budgets))])
      const search = { property: tested.name, clients, calls, budgets, says, guidance: null, reached }
      return { ...search, qualifier: `with ${says}`, maxStates: MAX_STATES }
    }
    if (distinct > MAX_STATES) return 'too large'
  }
  return null
}
