/** Finds, for each property of a protocol, the random runs and the search in which the protocol satisfies it. */

import { englishList } from '../../core/base/text/text.ts'
import type { Protocol } from '../../core/world/model.ts'
import { DELAY_MS } from '../../library/kit/underFaults.ts'
import type { Workloads } from './chooseWorkloads.ts'
import type { Guidance } from './guidance.ts'
import { type RandomRuns, randomRunsOf, scriptedRuns } from './probeRandomRuns.ts'
import { defaultSearches, type Search, searchesOf } from './probeSearches.ts'
import { faultsOf, type InjectedFault, isPromised, promisesOf } from './promisedFaults.ts'
import { withSurvivedFaults } from './survivedFaults.ts'

export interface PropertyProbes extends Workloads {
  /** The properties about how a run ends that the protocol satisfies in the contests. */
  readonly progress: readonly string[]
  /** The promised faults that the protocol survives. */
  readonly faults: readonly InjectedFault[]
  readonly randomRuns: readonly RandomRuns[]
  readonly searches: readonly Search[]
  /** For each property that fails with the author's `--after` and budgets, the reason. */
  readonly unguided: readonly string[]
  /** A sentence for each failure of the protocol that made the checks weaker. */
  readonly weakened: readonly string[]
}

export function probeProperties(
  given: Protocol,
  workloads: Workloads,
  guidance: Guidance | null,
): PropertyProbes {
  const { satisfied, loads, searched } = workloads
  const { protocol, weakened } = withSurvivedFaults(given, satisfied, loads, searched[0]!)
  const searches = defaultSearches(protocol, searched)
  const guided = guidance === null ? { found: [], misses: [] } : searchesOf(protocol, searched, guidance)
  const limits = [
    ...(searches.gaveUpOn.length === 0
      ? []
      : [`the full search of ${englishList(searches.gaveUpOn)} gave up`]),
    ...guided.misses.flatMap(({ why, gaveUp }) => (gaveUp ? `with your options, ${why}` : [])).slice(0, 1),
  ]
  const runs = randomRunsOf(protocol, satisfied, loads, limits.length > 0)
  const scripted = guidance?.after.length ? scriptedRuns(protocol, satisfied, guidance) : []
  const faults = promisesOf(protocol)
    .flatMap(faultsOf)
    .filter(({ kind }, i, all) => all.findIndex((other) => other.kind === kind) === i)
    .filter(({ kind }) => kind !== 'byzantine' || runs.found.some((one) => one.faults?.attack))
  return {
    ...workloads,
    progress: satisfied.filter(({ judge }) => judge.kind !== 'always').map(({ name }) => name),
    faults,
    randomRuns: [...runs.found, ...scripted],
    searches: [...searches.found, ...guided.found],
    unguided: [...new Set(guided.misses.flatMap(({ why, gaveUp }) => (gaveUp ? [] : why)))],
    weakened: [...untested(given, workloads), ...weakened, ...runs.weakened, ...searches.weakened],
    notes: [
      ...workloads.notes,
      ...(guidance?.notes ?? []),
      ...(limits.length === 0 ? [] : [`The checks rely on random runs, because ${limits.join(', and ')}.`]),
    ],
  }
}

/** Names the properties and the tolerated faults that random runs can't test at all. */
function untested(protocol: Protocol, { failures }: Workloads): readonly string[] {
  const sentences: string[] = []
  const failing = protocol.properties.flatMap(({ name }) => (failures.has(name) ? name : []))
  if (failing.length > 0)
    sentences.push(
      `no random run tests ${englishList(failing)}, because the protocol itself fails without faults, when messages take up to ${DELAY_MS[1]} ms (${failures.get(failing[0]!)}). Check its timeouts, and whether a request needs "inputs"`,
    )
  const tolerated = new Set(protocol.tolerates?.flatMap(({ faults }) => faults))
  const elsewhere = [...tolerated].filter((kind) => !isPromised(protocol, kind)).map((kind) => `"${kind}"`)
  if (elsewhere.length > 0)
    sentences.push(
      `no check injects ${englishList(elsewhere)}, which only another cluster or other params tolerate`,
    )
  return sentences
}
