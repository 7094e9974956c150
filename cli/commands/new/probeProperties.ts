/** Finds, for each property of a protocol, the random runs and the search in which the protocol satisfies it. */

import type { FaultPlan } from '../../../src/core/run/simulate/faultPlan.ts'
import { simulate } from '../../../src/core/run/simulate/simulate.ts'
import type { ClientRequest, Model, Protocol, TimedRequest } from '../../../src/core/world/model.ts'
import { isSimulatedByDefault } from '../../../src/core/world/property.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import type { AwaitedRequest } from './awaitedRequests.ts'
import { rivalOf } from './defaultRequests.ts'
import { type Search, searchesOf } from './probeSearches.ts'
import { isPromised, promiseOf } from './promisedFaults.ts'
import type { Guidance } from './readGuidance.ts'

export interface RandomRuns {
  readonly plan: FaultPlan
  /** The names of the faults in `plan`. */
  readonly faults: readonly string[]
  readonly properties: readonly string[]
}

export interface PropertyProbes {
  /** The requests of every random run. */
  readonly workload: readonly TimedRequest[]
  /** Each property appears at most once, with the harshest faults that it survived. */
  readonly randomRuns: readonly RandomRuns[]
  readonly searches: readonly Search[]
  /** For each property that has no search with the author's `--after` and budgets, the reason. */
  readonly unguided: readonly string[]
}

export const RUNS = 30
export const RUN_LIMITS = { untilMs: 5000, maxSteps: 5000 } as const
export const DELAY_MS = [1, 20] as const
/** The number of requests that one client sends in a search. */
const SEARCHED_REQUESTS = 3

const CRASHES = { crashes: 1, downMs: 50 }
const DUPLICATES = { duplicate: 0.1, sparesClients: true }
const PLANS = [
  { needs: ['crash', 'duplicate'], faults: ['crashes', 'duplicates'], plan: { ...CRASHES, ...DUPLICATES } },
  { needs: ['crash'], faults: ['crashes'], plan: CRASHES },
  { needs: ['duplicate'], faults: ['duplicates'], plan: DUPLICATES },
  { needs: [], faults: ['random delays'], plan: {} },
] as const

/** Returns names for two clients. They must differ from the names of the nodes. */
export function clientsOf({ cluster }: Protocol): readonly [string, string] {
  const unused = (name: string): string => (cluster.includes(name) ? unused(`client-${name}`) : name)
  return [unused('ann'), unused('bob')]
}

export function probeProperties(
  protocol: Protocol,
  given: readonly (ClientRequest & { readonly awaited: readonly AwaitedRequest[] })[],
  guidance: Guidance | null,
): PropertyProbes {
  const requests = given.map(({ to, body }) => ({ to, body }))
  const { cluster } = makeModel(protocol)
  const rivals = given.map(({ to, body, awaited }) => ({
    to: awaited.length > 0 ? to : rivalOf(to, cluster),
    body,
  }))
  // Every kind of request is sent, because a property such as freshness needs a write and then a read.
  const workload = clientsOf(protocol).flatMap((client, i) =>
    given.flatMap(({ awaited }, n) =>
      [{ client, ...(i === 0 ? requests : rivals)[n]! }, ...awaited].map((one) => ({
        atMs: 1 + 300 * i + 200 * n,
        ...one,
      })),
    ),
  )
  const others: { [client: string]: readonly ClientRequest[] } = {}
  for (const { client, ...request } of given.slice(0, SEARCHED_REQUESTS).flatMap(({ awaited }) => awaited))
    others[client] = [...(others[client] ?? []), request]
  const workloads = workloadsOf(protocol, requests, rivals, others)
  const guided = guidance && searchesOf(protocol, workloads, guidance)
  return {
    workload,
    randomRuns: randomRunsOf(protocol, workload),
    searches: [...searchesOf(protocol, workloads, null).found, ...(guided?.found ?? [])],
    unguided: guided?.misses ?? [],
  }
}

function randomRunsOf(protocol: Protocol, requests: readonly TimedRequest[]): readonly RandomRuns[] {
  const promise = promiseOf(protocol)
  let open = protocol.properties.filter((one) => isSimulatedByDefault(one) && !promise?.except?.[one.name])
  return PLANS.flatMap(({ needs, faults, plan: kinds }) => {
    if (!needs.every((kind) => isPromised(protocol, kind))) return []
    const plan = { untilMs: 900, ...kinds }
    let held = open.filter(({ judge }) => !['sometimes', 'nonBlocking'].includes(judge.kind))
    for (let n = 0; n < RUNS && held.length > 0; n++) {
      const model = makeModel(protocol, { properties: held, options: { delayMs: DELAY_MS } })
      // These are the seeds that the checks use by default.
      const { verdicts } = simulate(model, { ...RUN_LIMITS, requests, faults: plan, seed: 100_003 + n })
      const hasThrown = verdicts.some(({ property, kind }) => property === 'NoThrow' && kind === 'broken')
      const names = verdicts.filter(({ kind }) => kind === 'held').map(({ property }) => property)
      held = hasThrown ? [] : held.filter(({ name }) => names.includes(name))
    }
    open = open.filter((one) => !held.includes(one))
    return held.length === 0 ? [] : [{ plan, faults, properties: held.map(({ name }) => name) }]
  })
}

/** Returns the clients of the searches to try, the larger workload first. */
function workloadsOf(
  protocol: Protocol,
  requests: readonly ClientRequest[],
  rivals: readonly ClientRequest[],
  others: Model['clients'],
): readonly Model['clients'][] {
  const [first, second] = clientsOf(protocol)
  const sent = requests.slice(0, SEARCHED_REQUESTS)
  return sent.length === 0
    ? [{}]
    : [
        { [first]: sent, [second]: rivals.slice(0, 1), ...others },
        { [first]: sent, ...others },
      ]
}
