/** Chooses the clients' requests for generated checks, among those that the protocol handles without faults. */

import { sameCanonical } from '../../core/base/canonical.ts'
import { ignoreError } from '../../core/base/errors.ts'
import { hasInputs, isInput } from '../../core/world/inputs.ts'
import type { ClientRequest, Model, Protocol, TimedRequest } from '../../core/world/model.ts'
import { type AnyProperty, isSimulatedByDefault } from '../../core/world/property.ts'
import { makeModel } from '../../core/world/protocol.ts'
import { CheckFailed } from '../../library/kit/failure/checkFailure.ts'
import { competing, everyRequestAnswered, expectFinished } from '../../library/kit/script/progress.ts'
import { byHand } from '../../library/kit/script/scriptedRun.ts'
import { type Load, RUN_LIMITS } from '../../library/kit/underFaults.ts'
import type { AwaitedRequest } from './awaitedRequests.ts'
import { competingClients, orderlyClients, withDistinctValues } from './competingClients.ts'
import { defaultRequests, rivalOf } from './defaultRequests.ts'
import { promisesOf } from './promisedFaults.ts'
import { seriesOf, trySeries } from './trySeries.ts'

export interface Workloads {
  /** Requests that are far enough apart not to compete. */
  readonly workload: readonly TimedRequest[]
  /** The workloads of competing clients that the protocol handles. */
  readonly contests: readonly Model['clients'][]
  /** The workloads that random runs take in turn, including those above. */
  readonly loads: readonly Load[]
  /** The properties that the protocol satisfies under all of them. */
  readonly satisfied: readonly AnyProperty[]
  /** What went wrong for each of the others, in a run without faults. */
  readonly failures: ReadonlyMap<string, string>
  /** The clients of the default searches, the larger workload first. */
  readonly searched: readonly Model['clients'][]
  /** The clients that a search for a flaw can try, the smallest workload first. */
  readonly searchable: readonly Model['clients'][]
  /** A sentence for each workload that had to be left out. */
  readonly notes: readonly string[]
}

/** The number of requests that one client sends in a search. */
const SEARCHED_REQUESTS = 3

/** Returns names for two clients. They must differ from the names of the nodes. */
export function clientsOf({ cluster }: Protocol): readonly [string, string] {
  const unused = (name: string): string => (cluster.includes(name) ? unused(`client-${name}`) : name)
  return [unused('ann'), unused('bob')]
}

export function chooseWorkloads(
  protocol: Protocol,
  given: readonly (ClientRequest & { readonly awaited: readonly AwaitedRequest[] })[],
): Workloads {
  const requests = given.map(({ to, body }) => ({ to, body }))
  const { cluster } = makeModel(protocol)
  const rivals = given.map(({ to, body, awaited }) => ({
    to: awaited.length > 0 ? to : rivalOf(to, cluster),
    body,
  }))
  // Every kind of request is sent, because a property such as freshness needs a write and then a read.
  const turns = clientsOf(protocol).map((client, i) =>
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
  const first = { requests: turns[0]!.filter(({ body }) => !isInput(protocol, body.type)) }
  const { held: properties, failures } = trySeries(
    protocol,
    simulatedProperties(protocol, requests),
    seriesOf([first]),
  )
  const plain = workloadsOf(protocol, requests, rivals, others)
  if (hasInputs(protocol)) {
    // Each node gets its input only once, so no clients compete.
    const searched = plain.slice(-1)
    const workload = turns[0]!
    return {
      workload,
      contests: [],
      loads: [first],
      satisfied: properties,
      failures,
      searched,
      searchable: searched,
      notes: [],
    }
  }
  const handles = (load: Load): boolean =>
    trySeries(protocol, properties, seriesOf([load])).failures.size === 0
  const workload = handles({ requests: turns.flat() }) ? turns.flat() : turns[0]!
  const busiest = (all: readonly Model['clients'][]) =>
    all.find((clients) => finishes(protocol, properties, clients) && handles({ clients }))
  const distinct = (all: readonly Model['clients'][]) => all.map((one) => withDistinctValues(one, cluster))
  // A request that does nothing in a new cluster, such as the release of a lock, may be what lets a rival finish.
  const sequences =
    requests.length === 0 ? [] : [defaultRequests(protocol, cluster), requests, requests.slice(0, 1)]
  const ladders = sequences
    .filter(({ length }, i) => length !== sequences[i - 1]?.length)
    .map((sequence) => competingClients(sequence, cluster))
  const candidates = ladders.flat()
  const varied = sameCanonical(distinct(candidates), candidates) ? undefined : busiest(distinct(candidates))
  const contests = [busiest(candidates), varied].filter((one) => one !== undefined)
  const orderly = distinct(orderlyClients(requests)).filter((clients) => handles({ clients }))
  const searchable = [
    ...plain.toReversed(),
    ...plain.toReversed().map(withRepeats),
    ...ladders.toReversed().map((ladder) => ladder.at(-1)!),
  ]
  return {
    workload,
    contests,
    loads: [{ requests: workload }, ...[...contests, ...orderly].map((clients) => ({ clients }))],
    satisfied: properties,
    failures,
    searched: varied === undefined ? plain : distinct(plain),
    searchable: varied === undefined ? searchable : [...distinct(searchable), plain[0]!],
    notes: weakenedContests(candidates, contests),
  }
}

function simulatedProperties(protocol: Protocol, requests: readonly ClientRequest[]): readonly AnyProperty[] {
  const own = protocol.properties
    .filter((one) => isSimulatedByDefault(one) && !promisesOf(protocol)[0].except?.[one.name])
    .filter(({ judge }) => !['sometimes', 'nonBlocking'].includes(judge.kind))
  return requests.length === 0 ? own : [...own, everyRequestAnswered]
}

/** Returns whether the protocol passes the scripted check of these clients. */
function finishes(
  protocol: Protocol,
  properties: readonly AnyProperty[],
  clients: Model['clients'],
): boolean {
  const play = (): void =>
    expectFinished(
      competing(byHand(makeModel(protocol, { properties })).drawPicks(), clients, RUN_LIMITS.untilMs),
    )
  return ignoreError(CheckFailed, play) !== null
}

function weakenedContests(
  [busiest]: readonly Model['clients'][],
  contests: readonly Model['clients'][],
): readonly string[] {
  if (busiest === undefined) return []
  if (contests.length === 0)
    return [
      'No clients compete at a node, because the protocol itself then fails or leaves a request unanswered.',
    ]
  return contests.some((one) => Object.values(one).flat().length === Object.values(busiest).flat().length)
    ? []
    : [
        'The competing clients send fewer requests, because the protocol itself fails if they share a node and send every request twice.',
      ]
}

/** Lets the first client send its requests twice. */
function withRepeats(clients: Model['clients']): Model['clients'] {
  const [first] = Object.entries(clients)
  return first === undefined ? clients : { ...clients, [first[0]]: [...first[1], ...first[1]] }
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
