/** Builds histories from the clients of a simulated cluster and from event lists recorded by other tools. */
import type { Json } from '../base/canonical.ts'
import { isRecord } from '../base/collections.ts'
import type { Operation } from '../base/operation.ts'
import {
  byInvoke,
  type History,
  type HistoryOperation,
  HistoryProblem,
  operationName,
  shortText,
} from './history.ts'

/** The start of the error message for an event without a key. */
export const EXPECTED_PAIR = 'expected [key, value], found'

/** An operation without its process and timing. */
export type Call = Pick<HistoryOperation, 'f' | 'key' | 'value' | 'result'>

/**
 * An event in a Jepsen-style history, such as `{ type: 'invoke', process: 'ann', f: 'write', value: 1 }`. `f` is the
 * kind of operation. For a keyed operation, `value` is `[key, value]`.
 */
export interface HistoryEvent {
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly process: string | number
  readonly f: string
  readonly value: Json
}

/**
 * Builds a history from the operations of simulated clients. An operation's `after` says how many responses each
 * client had received when the operation began. The history puts its events in an order that agrees with those counts, or
 * throws `HistoryProblem` if there is none. A pending operation gets the outcome `info`,
 * because it may still take effect.
 *
 * `call` translates a request and its response into an operation. The default expects Maelstrom's format.
 */
export function historyOfClients(
  clients: { readonly [client: string]: readonly Operation[] },
  call: (request: Json, answer: Json) => Call = maelstromCall,
): History {
  const names = Object.keys(clients)
  const completed = new Map(
    names.map((name) => [name, clients[name]!.filter((o) => o.outcome === 'ok' || o.outcome === 'fail')]),
  )
  const invoked = names.flatMap((client) => {
    let own = 0
    return clients[client]!.map((operation) => {
      while ((completed.get(client)![own]?.n ?? Infinity) < operation.n) own++
      const before = names.map((name) => (name === client ? own : (operation.after[name] ?? 0)))
      return { operation, before, total: before.reduce((a, b) => a + b, 0) }
    })
  })
  invoked.sort((a, b) => a.total - b.total)

  // Before each invocation, place all responses that preceded it and have not been placed yet.
  let time = 0
  const invoke = new Map<Operation, number>()
  const returned = new Map<Operation, number>()
  const known = names.map(() => 0)
  for (const { operation, before } of invoked) {
    for (const [i, name] of names.entries()) {
      const list = completed.get(name)!
      if (before[i]! < known[i]! || before[i]! > list.length)
        throw new HistoryProblem(
          `${operation.client}.${operation.n}`,
          `it was asked after ${before[i]} answers to ${name}, but others say ${known[i]} of ${list.length}`,
        )
      for (; known[i]! < before[i]!; known[i]!++) {
        const earlier = list[known[i]!]!
        if (!invoke.has(earlier))
          throw new HistoryProblem(`${earlier.client}.${earlier.n}`, 'its response precedes its invocation')
        returned.set(earlier, time++)
      }
    }
    invoke.set(operation, time++)
  }
  for (const list of completed.values())
    for (const operation of list) if (!returned.has(operation)) returned.set(operation, time++)

  return invoked
    .map(({ operation }): HistoryOperation => {
      const outcome = operation.outcome === 'open' ? 'info' : operation.outcome
      return {
        process: operation.client,
        n: operation.n,
        invoke: invoke.get(operation)!,
        return: outcome === 'info' ? null : returned.get(operation)!,
        outcome,
        ...call(operation.request, outcome === 'ok' ? operation.answer : null),
      }
    })
    .sort(byInvoke)
}

/**
 * Builds a history from events in chronological order. If `keyed` is set, values are `[key, value]` pairs.
 * Throws `HistoryProblem` if a process has two operations pending at once or gets a response without an
 * invocation. `whereOf` describes an event's location for error messages.
 */
export function historyOfEvents(
  events: readonly HistoryEvent[],
  keyed = false,
  whereOf: (index: number) => string = (index) => `event ${index}`,
): History {
  const open = new Map<string, number>()
  const counts = new Map<string, number>()
  const operations: HistoryOperation[] = []
  for (const [index, event] of events.entries()) {
    const process = String(event.process)
    const at = open.get(process)
    if (event.type === 'invoke') {
      if (at !== undefined)
        throw new HistoryProblem(
          whereOf(index),
          `${process} starts an operation before ${operationName(operations[at]!)} has returned; concurrent operations need separate process names`,
        )
      const n = (counts.get(process) ?? 0) + 1
      counts.set(process, n)
      open.set(process, operations.length)
      const { key, value } = keyedValue(event, keyed, whereOf(index))
      const invoked = event.f === 'read' || event.f === 'dequeue' ? null : value
      operations.push({
        process,
        n,
        invoke: index,
        return: null,
        outcome: 'info',
        f: event.f,
        key,
        value: invoked,
        result: null,
      })
      continue
    }
    if (at === undefined)
      throw new HistoryProblem(
        whereOf(index),
        `${process} gets the response ${event.type}, but has no pending operation; record an invoke before each response`,
      )
    open.delete(process)
    if (event.type === 'info') continue
    const invoked = operations[at]!
    const hasResult = event.type === 'ok' && (invoked.f === 'read' || invoked.f === 'dequeue')
    const result = hasResult ? keyedValue(event, keyed, whereOf(index)).value : null
    operations[at] = { ...invoked, return: index, outcome: event.type, result }
  }
  return operations
}

function keyedValue(
  { value }: HistoryEvent,
  keyed: boolean,
  where: string,
): { key: string | null; value: Json } {
  if (!keyed) return { key: null, value }
  if (!Array.isArray(value) || value.length !== 2)
    throw new HistoryProblem(where, `${EXPECTED_PAIR} ${shortText(JSON.stringify(value))}`)
  return { key: typeof value[0] === 'string' ? value[0] : JSON.stringify(value[0]), value: value[1] ?? null }
}

/** Maps the operation names used by key-value stores to the names used by the models. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['put', 'write'],
  ['get', 'read'],
])

/**
 * Translates a Maelstrom request and response into an operation. The request has a `type` (`put` and `get`
 * mean `write` and `read`), an optional `key`, and its argument in `value`, `element`, `delta`, or `from` and
 * `to`. The result is the response's `value`.
 */
export function maelstromCall(request: Json, answer: Json): Call {
  const body = record(request)
  const key = body['key'] ?? null
  const value =
    body['type'] === 'cas'
      ? [body['from'] ?? null, body['to'] ?? null]
      : (body['value'] ?? body['element'] ?? body['delta'] ?? null)
  return {
    f: SYNONYMS.get(String(body['type'])) ?? String(body['type']),
    key: key === null || typeof key === 'string' ? key : JSON.stringify(key),
    value,
    result: record(answer)['value'] ?? null,
  }
}

function record(value: Json): { readonly [field: string]: Json } {
  return isRecord<Json>(value) ? value : {}
}
