/** Defines the cluster that runs the learner's store. */
import {
  answer,
  type Body,
  defineProtocol,
  type Model,
  makeModel,
  type Protocol,
  type RandomStream,
} from 'splitbrain/checks'
import type { Config, Request } from '../start/contract.ts'
import { LINEARIZABLE, requestText, SAME_ORDER, textOf } from './properties.ts'

const REQUESTS = { get: {}, set: { value: '1' }, del: {}, incr: {}, cas: { from: null, to: '1' } } as const

export function storeProtocol(name = 'store', servers = 3): Protocol {
  const { server } = answer('server')
  return defineProtocol({
    name,
    says: 'your replicated store',
    cluster: namesOf(servers),
    roles: () => ({ server }),
    params: {
      heartbeatMs: { default: 50, says: 'the interval for heartbeats and retransmissions' },
      electionMs: { default: 150, says: 'the silence after which a server may suspect a failure' },
      batch: { default: 50, says: 'the largest number of log entries in one message' },
      snapshotEvery: { default: 50, says: 'the number of writes after which to take a snapshot' },
    },
    assign: (names, config) =>
      Object.fromEntries(
        names.map((self) => [
          self,
          { role: 'server', peers: names.filter((other) => other !== self), config },
        ]),
      ),
    requests: Object.fromEntries(
      Object.entries(REQUESTS).map(([type, fields]) => [
        type,
        { to: 'server', fields: { key: 'x', ...fields, client: 'ann', seq: 1 }, says: `a ${type} request` },
      ]),
    ),
    load: (random, { names }, forMs) =>
      Array.from({ length: 12 }, (_, i) => ({
        atMs: Math.floor(((i + 1) * forMs) / 13),
        client: `c${i + 1}`,
        to: random.choose(names),
        body: { type: random.choose(['incr', 'incr', 'get']), key: 'x', client: `c${i + 1}`, seq: 1 },
      })),
    properties: [LINEARIZABLE, SAME_ORDER],
    label: labelOf,
  })
}

function namesOf(servers: number): string[] {
  return Array.from({ length: servers }, (_, i) => `n${i + 1}`)
}

/** The checks don't know the store's own messages, but a term or a similar number is worth showing. */
export function labelOf(body: Body): string {
  if (Object.hasOwn(REQUESTS, body.type) && typeof body['key'] === 'string')
    return requestText(body as Request)
  if (body.type === 'ok') return `ok ${textOf(body['result'] ?? null)}`
  if (body.type === 'retry')
    return typeof body['leader'] === 'string' ? `retry at ${body['leader']}` : 'retry'
  if (body.type === 'apply') return `apply ${body['id'] ?? 'no-op'}, index ${body['index']}`
  const era = eraOf(body)
  return era === null ? body.type : `${body.type} ${era.field} ${era.number}`
}

/** Returns a message's term, or whatever its design calls the number of a leader's reign. */
export function eraOf(body: Body): { readonly field: string; readonly number: number } | null {
  const field = ['term', 'view', 'epoch', 'ballot'].find((name) => typeof body[name] === 'number')
  return field === undefined ? null : { field, number: body[field] as number }
}

/** Returns a cluster on a network on which every message takes 2 ms. */
export function steadyCluster(servers: number, params: Partial<Config> = {}): Model {
  return makeModel(storeProtocol(), { names: namesOf(servers), params, options: { delayMs: [2, 2] } })
}

/** Returns a function that makes clusters with one of the given sizes, and with varied settings. */
export function randomClusters(sizes: readonly number[]): (random: RandomStream) => Model {
  const protocol = storeProtocol()
  return (random) => variedCluster(protocol, namesOf(random.choose(sizes)), random)
}

/** Returns three servers that take a snapshot every few writes, often inside a batch. */
export function compactingCluster(random: RandomStream): Model {
  const params = { batch: random.choose([2, 50, 50]), snapshotEvery: random.choose([2, 3, 4, 6]) }
  return variedCluster(storeProtocol(), namesOf(3), random, params)
}

export function variedCluster(
  protocol: Protocol,
  names: readonly string[],
  random: RandomStream,
  params = { batch: random.choose([1, 1, 2, 50]), snapshotEvery: random.choose([2, 4, 50, 50]) },
): Model {
  return makeModel(protocol, {
    names,
    params,
    options: {
      delayMs: [1, random.choose([3, 3, 15])],
      disk: random.choose(['lose-all', 'prefix', 'prefix'] as const),
    },
  })
}
