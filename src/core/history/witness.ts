/** Shrinks an invalid history to a small witness of the violation. */
import { Budget } from './budget.ts'
import { describeViolation, MAX_SHOWN } from './describeViolation.ts'
import { type HistoryOperation, operationName } from './history.ts'
import type { SequentialModel } from './models.ts'
import { type Order, realTime } from './order.ts'
import { relevant } from './relevant.ts'
import { Search } from './search.ts'

type Operations = readonly HistoryOperation[]

/** A one-sentence explanation of a violation, and the operations involved. */
export interface Explanation {
  readonly why: string
  readonly witness: Operations
}

/**
 * Budgets for shrinking, measured in configurations and operations visited. Both the total budget and the
 * budget for a single probe grow with the length of the history.
 */
const TOTAL_BUDGET = 300_000
const TOTAL_BUDGET_PER_OPERATION = 300
const PROBE_BUDGET = 60_000
const PROBE_BUDGET_PER_OPERATION = 40
/** The approximate cost of setting up a search, in configurations per operation. */
const SETUP_COST = 4
/** The history length above which old operations are dropped in bulk. */
const BULK_THRESHOLD = 300
const MAX_BYTES = 64 * 1_048_576
const MAX_DEAD_ENDS = 3

/** Decides without a search whether a valid order exists. Returns null if a search is needed. */
export type Shortcut = (history: Operations, model: SequentialModel) => boolean | null

/**
 * Shrinks a history that is known to be invalid. It first truncates the history, then drops reads, then makes
 * other operations optional. Each change only relaxes the constraints, so the remaining operations are
 * sufficient evidence of the violation. The result is small but not necessarily minimal.
 */
export function explain(
  history: Operations,
  model: SequentialModel,
  orderOf: (history: Operations) => Order,
  shortcut: Shortcut = () => null,
): Explanation {
  const total = new Budget(TOTAL_BUDGET + TOTAL_BUDGET_PER_OPERATION * history.length, MAX_BYTES)
  const isInvalid = (operations: Operations): boolean => {
    if (!total.hasRoom) return false
    const held = shortcut(operations, model)
    if (held !== null) {
      total.configurations += operations.length
      return !held
    }
    const limit = Math.max(PROBE_BUDGET, operations.length * PROBE_BUDGET_PER_OPERATION)
    const budget = new Budget(limit, MAX_BYTES)
    const result = new Search(orderOf(operations), model, budget).run(limit)
    total.configurations += budget.configurations + operations.length * SETUP_COST
    return result === 'broken'
  }
  const start =
    orderOf === realTime ? shortestInvalidPrefix(history, model, isInvalid) : relevant(history, model)
  const relaxed = relaxOldest(start, model, isInvalid) ?? start
  const order = orderOf(minimize(relaxed, model, isInvalid, () => total.hasRoom))
  const search = new Search(order, model, new Budget(TOTAL_BUDGET, MAX_BYTES), MAX_DEAD_ENDS)
  const { operations } = order
  const ends = search.run(TOTAL_BUDGET) === 'broken' ? search.deadEnds : []
  const used = new Set(
    ends.flatMap(({ path, tried }) => (tried.length > MAX_SHOWN ? path : [...path, ...tried])),
  )
  const byName = new Map(history.map((o) => [operationName(o), o]))
  const originals = operations.map((o) => byName.get(operationName(o)) ?? o)
  const witness = originals.filter((_, i) => operations[i]!.outcome === 'ok' || used.has(i))
  return { why: describeViolation({ ends, operations: originals, order, model, history }), witness }
}

/**
 * Returns the shortest invalid prefix of the history, treating operations that return later as pending.
 * Linearizability is prefix-closed, so a binary search finds it.
 */
function shortestInvalidPrefix(
  history: Operations,
  model: SequentialModel,
  isInvalid: (operations: Operations) => boolean,
): Operations {
  const responses = history.flatMap((o) => (o.outcome === 'ok' ? [o.return!] : [])).sort((a, b) => a - b)
  const prefixUntil = (end: number): Operations =>
    relevant(
      history
        .filter((o) => o.invoke < end)
        .map((o) => (o.return !== null && o.return > end ? asOptional(o, null) : o)),
      model,
    )
  // The last few responses are often enough to show that a prefix is invalid, whereas showing that it is
  // valid takes a full search.
  const isInvalidPrefix = (operations: Operations) =>
    (operations.length > BULK_THRESHOLD &&
      relaxOldest(operations, model, isInvalid, BULK_THRESHOLD) !== null) ||
    isInvalid(operations)
  let low = 0
  let high = responses.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if (isInvalidPrefix(prefixUntil(responses[middle]!))) high = middle
    else low = middle + 1
  }
  return prefixUntil(responses[high]!)
}

/**
 * Makes all but the last few completed operations optional. Fewer than `maxRequired` operations remain
 * required. Returns null if none of the relaxed histories tried is shown to be invalid.
 */
function relaxOldest(
  start: Operations,
  model: SequentialModel,
  isInvalid: (operations: Operations) => boolean,
  maxRequired = Number.POSITIVE_INFINITY,
): Operations | null {
  const responses = start.flatMap((o) => (o.outcome === 'ok' ? [o.return!] : [])).sort((a, b) => b - a)
  for (let kept = 1; kept < Math.min(responses.length, maxRequired); kept *= 4) {
    const since = responses[kept - 1]!
    const next = relevant(
      start.map((o) => (o.outcome === 'ok' && o.return! >= since ? o : asOptional(o))),
      model,
    )
    const merged = model.forgets === undefined || next.length <= BULK_THRESHOLD ? next : mergeIdentical(next)
    if (isInvalid(merged)) return merged
  }
  return null
}

/**
 * Merges identical optional operations into a single operation that spans them all. This applies only to
 * operations that returned before the first required operation was invoked. All that can be observed of them
 * is the register's value at that point, so merging only relaxes the history.
 */
function mergeIdentical(operations: Operations): Operations {
  const first = operations.reduce((min, o) => (o.outcome === 'ok' ? Math.min(min, o.invoke) : min), Infinity)
  const merged = new Map<string, HistoryOperation>()
  const others = operations.filter((o) => {
    if (o.outcome === 'ok' || o.return === null || o.return >= first) return true
    const name = JSON.stringify([o.f, o.key, o.value])
    const one = merged.get(name) ?? o
    const later = o.return > one.return! ? o : one
    merged.set(name, {
      ...later,
      invoke: Math.min(one.invoke, o.invoke),
    })
    return false
  })
  return [...merged.values(), ...others]
}

/** Makes as many operations optional as possible, reads first, in ever smaller chunks (delta debugging). */
function minimize(
  start: Operations,
  model: SequentialModel,
  isInvalid: (operations: Operations) => boolean,
  hasBudget: () => boolean,
): Operations {
  const isRead = (o: HistoryOperation): boolean => model.reads.includes(o.f)
  let best = start
  for (const isCandidate of [isRead, (o: HistoryOperation) => !isRead(o)])
    for (let size = best.length; size >= 1; size >>= 1) {
      let required = best.filter((o) => o.outcome === 'ok' && isCandidate(o))
      for (let from = 0; from < required.length && hasBudget();) {
        const chosen = new Set(required.slice(from, from + size))
        const next = relevant(
          best.map((o) => (chosen.has(o) ? asOptional(o) : o)),
          model,
        )
        if (isInvalid(next)) {
          best = next
          required = required.filter((o) => !chosen.has(o))
        } else from += size
      }
    }
  return best
}

/** Returns an optional copy of the operation, which takes effect either before `end` or not at all. */
function asOptional(operation: HistoryOperation, end = operation.return): HistoryOperation {
  return operation.outcome === 'ok' ? { ...operation, outcome: 'info', return: end, result: null } : operation
}
