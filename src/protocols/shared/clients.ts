/**
 * Properties of what clients of a register see. The protocol has the requests `put {value}` and `get`, and answers them with
 * `put_ok` and `get_ok {value}`.
 */
import type { Operation } from '../../base/operation.ts'
import type { History } from '../../history/history.ts'
import { registerJudges } from '../../history/judges.ts'
import { linearizable } from '../../history/linearizable.ts'
import { keyValue } from '../../history/models.ts'
import { historyOfClients } from '../../history/read.ts'
import { monotonicReads } from '../../history/sessions.ts'
import type { HistoryVerdict } from '../../history/verdict.ts'
import type { Body } from '../../node/node.ts'
import { answeredBy, outcomeOf } from '../../world/clients.ts'
import { type AnyProperty, type Disturbance, type Observation, property } from '../../world/property.ts'

type Clients = { readonly [client: string]: readonly Operation[] }

/** Every `put` and `get` takes effect at one moment between its request and its answer (Herlihy & Wing 1990). */
export const linearizableRegister = registerProperty(
  'Linearizable',
  'Linearizable: every read and write takes effect at one moment between its question and its answer',
)

/** One order of all requests explains the answers, and keeps the order of each client (Lamport 1979). */
export const sequentialRegister = registerProperty(
  'SequentiallyConsistent',
  'Sequentially consistent: one order of all reads and writes, which keeps that of each client, explains the answers',
)

/** The promises to a single client (Terry and others 1994). Each value must be written at most once. */
export const sessionGuarantees: readonly AnyProperty[] = [
  registerProperty(
    'ReadYourWrites',
    "Read your writes: a client's read sees its own earlier writes, or later ones",
  ),
  registerProperty(
    'MonotonicReads',
    "Monotonic reads: a client's later read does not go back behind its earlier one",
  ),
  registerProperty('MonotonicWrites', "Monotonic writes: a client's writes are seen in its order"),
  registerProperty(
    'WritesFollowReads',
    'Writes follow reads: what a client writes after a read is seen after what it read',
  ),
]

/**
 * Availability as Gilbert and Lynch (2002) define it: every request that a node has received gets an answer, and an error is
 * not an answer. It is judged when nothing more can happen without a repair. A crash is no excuse for a missing answer.
 */
export const available = property<Clients>({
  name: 'Available',
  says: 'Available: every request gets an answer, without waiting for a repair',
  first: {},
  see: followRegister,
  judge: {
    kind: 'atRest',
    broken(clients) {
      const open = Object.values(clients)
        .flat()
        .find(({ outcome }) => outcome !== 'ok')
      if (open === undefined) return null
      const { type } = open.request as { readonly type: string }
      const got = open.outcome === 'open' ? 'no answer' : 'an error'
      return `${open.client} asked ${open.to} for ${type} and gets ${got}`
    },
  },
})

/** The request that each client waits for. Null after a fault that excuses a missing answer. */
type OpenRequests = {
  readonly [client: string]: { readonly n: number; readonly node: string; readonly type: string }
} | null

/** Faults after which a protocol may leave a request without an answer. */
const EXCUSES: readonly Disturbance[] = ['crash', 'loss', 'partition', 'pause', 'clock', 'corruption', 'lie']

/** Other properties judge the answers, so they hold for a server that never answers. This one does not. */
export const answered = property<OpenRequests>({
  name: 'Answered',
  says: 'Answered: if nothing fails, every request gets an answer in the end',
  byName: true,
  first: {},
  see(open, seen) {
    if (open === null || (seen.kind === 'disturbance' && EXCUSES.includes(seen.what))) return null
    return followOpen(open, seen)
  },
  judge: {
    kind: 'afterRepair',
    excused: (requests) => requests === null,
    open: (requests) =>
      Object.entries(requests ?? {}).map(([client, { n, node, type }]) => ({
        node,
        what: `${client}.${n} is answered`,
        why: `${client}.${n} asked ${node} for ${type}, and no answer can come any more`,
        state: 'owes an answer',
      })),
  },
})

/** Yield is the share of requests that get an answer (Fox & Brewer 1999). Here it must be all of them, without a repair. */
export const yields = property<NonNullable<OpenRequests>>({
  name: 'Yield',
  says: 'Yield: every request is answered, and nobody has to repair anything first',
  first: {},
  see: followOpen,
  judge: {
    kind: 'nonBlocking',
    open: (requests) =>
      Object.entries(requests).map(([client, { n, node, type }]) => ({
        node,
        what: `${client}.${n} is answered`,
        why: `${client} asked ${node} for ${type}, and gets no answer until somebody repairs something`,
        state: 'owes an answer',
      })),
  },
})

/** A client that asks for something else has stopped waiting, and no answer to its last request reaches it any more. */
function followOpen(open: NonNullable<OpenRequests>, seen: Observation): NonNullable<OpenRequests> {
  if (seen.kind !== 'invoke' && seen.kind !== 'return') return open
  const { client, n } = seen.op
  const { [client]: _, ...others } = open
  return seen.kind === 'return' ? others : { ...others, [client]: { n, node: seen.to, type: seen.body.type } }
}

const MAP_REQUESTS = ['read', 'write', 'cas']
const REGISTER_REQUESTS = ['put', 'get']

/**
 * Linearizable for a map of registers, with Maelstrom's requests `read {key}`, `write {key, value}` and `cas {key, from, to}`.
 * A read that finds no key (error 20) has read null. A `cas` that fails has no effect.
 */
export const linearizableMap = mapProperty('Linearizable', linearizableRegister.says, (history) =>
  linearizable(history, keyValue()),
)

/** For clients that ask several servers for the keys of a map. Each value must be written at most once. */
export const monotonicMap = mapProperty(
  'MonotonicReads',
  "Monotonic reads: a client's later read of a key does not go back behind its earlier one",
  (history) => monotonicReads(history),
)

function mapProperty(name: string, says: string, judge: (history: History) => HistoryVerdict): AnyProperty {
  return property<Clients>({
    name,
    says,
    first: {},
    see: (clients, seen) =>
      followOnly(
        MAP_REQUESTS,
        clients,
        seen.kind === 'return' ? { ...seen, body: readMissingKey(clients, seen) } : seen,
      ),
    judge: { kind: 'always', broken: judgeOnce((clients) => judge(historyOfClients(clients))) },
  })
}

/** Faults that can take a read away from the server that was asked. */
const LOST_READS: readonly Disturbance[] = ['crash', 'loss', 'corruption', 'lie']

/** Every read gets a value. An error is none, except for a key that does not exist. */
export const readsAnswered = property<NonNullable<OpenRequests>>({
  name: 'ReadsAnswered',
  says: 'Reads answered: if nothing crashes or is lost meanwhile, every read gets a value in the end, also if the leader changes',
  byName: true,
  first: {},
  see(open, seen) {
    if (seen.kind === 'disturbance' && LOST_READS.includes(seen.what)) return {}
    const isRefused = seen.kind === 'return' && seen.body.type === 'error' && seen.body['code'] !== 20
    return isRefused ? open : followOpen(open, seen)
  },
  judge: {
    kind: 'afterRepair',
    open: (requests) =>
      Object.entries(requests)
        .filter(([, { type }]) => type === 'read')
        .map(([client, { n, node }]) => ({
          node,
          what: `${client}.${n} is read`,
          why: `${client}.${n} is a read at ${node}, and it can get no value any more`,
          state: 'owes an answer',
        })),
  },
})

/** Judges the same operations only once, because most steps of a run do not change them. */
function judgeOnce(judge: (clients: Clients) => HistoryVerdict): (clients: Clients) => string | null {
  const judged = new WeakMap<Clients, string | null>()
  return (clients) => {
    const known = judged.get(clients)
    if (known !== undefined) return known
    const verdict = judge(clients)
    const why = verdict.kind === 'broken' ? verdict.why : null
    judged.set(clients, why)
    return why
  }
}

function readMissingKey(clients: Clients, { op, body }: Observation & { kind: 'return' }): Body {
  const asked = clients[op.client]?.find((o) => o.n === op.n)
  const isRead = (asked?.request as { readonly type?: string } | undefined)?.type === 'read'
  return isRead && body.type === 'error' && body['code'] === 20 ? { type: 'read_ok', value: null } : body
}

function registerProperty(name: string, says: string): AnyProperty {
  const judgeOf = registerJudges[name]!
  return property<Clients>({
    name,
    says,
    first: {},
    see: followRegister,
    judge: {
      kind: 'always',
      broken: judgeOnce((clients) => judgeOf(historyOfClients(clients))),
    },
  })
}

function followRegister(clients: Clients, seen: Observation): Clients {
  return followOnly(REGISTER_REQUESTS, clients, seen)
}

/** Follows only requests of these types. Others do not belong to the register or the map. */
function followOnly(types: readonly string[], clients: Clients, seen: Observation): Clients {
  if (seen.kind === 'invoke' && !types.includes(seen.body.type)) return clients
  if (seen.kind === 'return' && !clients[seen.op.client]?.some(({ n }) => n === seen.op.n)) return clients
  return follow(clients, seen)
}

/** Adds a request or an answer to the operations of the clients. */
function follow(clients: Clients, seen: Observation): Clients {
  if (seen.kind === 'invoke') {
    const { client, n } = seen.op
    const asked: Operation = {
      client,
      n,
      to: seen.to,
      request: seen.body,
      outcome: 'open',
      answer: null,
      after: answeredBy(clients, client),
    }
    return { ...clients, [client]: [...(clients[client] ?? []), asked] }
  }
  if (seen.kind !== 'return') return clients
  const { client, n } = seen.op
  const settle = (o: Operation): Operation =>
    o.n === n ? { ...o, outcome: outcomeOf(seen.body), answer: seen.body } : o
  return { ...clients, [client]: (clients[client] ?? []).map(settle) }
}
