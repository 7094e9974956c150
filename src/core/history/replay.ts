/** Searches for a serial order, or a choice of snapshots, that reproduces the transactions' results. */
import { canonicalText, type Value } from '../base/canonical.ts'
import { englishList } from '../base/text/text.ts'
import { type HistoryOperation, operationName } from './history.ts'

type Store<V> = ReadonlyMap<string, V>

/** A transaction that didn't fail. If its outcome is unknown, a search may leave it out. */
export interface Replayable<V> {
  readonly operation: HistoryOperation
  readonly name: string
  /** Runs the transaction alone on `store`. Returns its writes, or a message if a result doesn't match. */
  run(store: Store<V>): Store<V> | string
}

export type Timed = Pick<Replayable<unknown>, 'operation'>

/** Returns whether `a` returned before `b` was invoked. */
export function isBefore(a: Timed, b: Timed): boolean {
  return a.operation.return !== null && a.operation.return < b.operation.invoke
}

/**
 * Returns null if some serial order is valid, or undefined if the search gave up. Otherwise explains why the
 * longest valid prefixes can't be extended.
 */
export function findSerialViolation<V extends Value>(
  all: readonly Replayable<V>[],
  realTime: boolean,
  initial: Store<V> = new Map(),
  maxStates = Number.POSITIVE_INFINITY,
): string | null | undefined {
  const deadEnds: DeadEnd[] = []
  const seen = new Set<string>()
  const search = (
    path: readonly string[],
    remaining: readonly Replayable<V>[],
    store: Store<V>,
  ): boolean | undefined => {
    if (remaining.every(({ operation }) => operation.outcome === 'info')) return true
    const stateKey = canonicalText([remaining.map((t) => operationName(t.operation)), [...store]])
    if (seen.has(stateKey)) return false
    if (seen.size >= maxStates) return undefined
    seen.add(stateKey)
    for (const next of remaining) {
      if (realTime && remaining.some((other) => other !== next && isBefore(other, next))) continue
      const writes = next.run(store)
      if (typeof writes === 'string') {
        deadEnds.push({ path, why: writes })
        continue
      }
      const others = remaining.filter((other) => other !== next)
      const found = search([...path, next.name], others, new Map([...store, ...writes]))
      if (found !== false) return found
    }
    return false
  }
  const found = search([], all, initial)
  return found === undefined ? undefined : found ? null : deadEndsText(deadEnds, realTime)
}

interface DeadEnd {
  readonly path: readonly string[]
  readonly why: string
}

const MAX_SHOWN = 2

/** Returns a prefix for an explanation, such as `after t1, t2 and t3, `. */
function afterText(names: readonly string[]): string {
  return names.length === 0 ? '' : `after ${englishList(names)}, `
}

function deadEndsText(ends: readonly DeadEnd[], realTime: boolean): string {
  const furthest = ends.reduce((most, { path }) => Math.max(most, path.length), 0)
  const reasons = ends
    .filter(({ path }) => path.length === furthest)
    .map(({ path, why }) => `${afterText(path)}${why}`)
  const order = realTime ? 'serial order that respects real time' : 'serial order'
  return `no ${order} explains the reads: ${reasons.slice(0, MAX_SHOWN).join('; ')}${reasons.length > MAX_SHOWN ? '; ...' : ''}`
}

interface Started<V> {
  readonly transaction: Replayable<V>
  readonly writes: Store<V>
  /** Identifies the contents of `writes`, so that states can be compared cheaply. */
  readonly id: number
  /** The number of transactions that had committed when the snapshot was taken. */
  readonly at: number
}

/** Returns null if snapshot isolation holds, the reason if not, or undefined if the search gave up. */
export function findSnapshotViolation<V extends Value>(
  all: readonly Replayable<V>[],
  initial: Store<V>,
  maxStates: number,
): string | null | undefined {
  const seen = new Set<string>()
  let reason: { readonly depth: number; readonly why: string } = {
    depth: -1,
    why: 'no choice of snapshots explains the reads',
  }
  // A transaction's writes can depend on its snapshot, so the writes are part of a state.
  const ids = new Map<string, number>()
  const idOf = (writes: Store<V>): number => {
    const text = canonicalText(writes)
    return ids.get(text) ?? ids.set(text, ids.size).size - 1
  }
  const recordReason = (depth: number, why: string) => {
    if (depth > reason.depth) reason = { depth, why }
  }
  const search = (
    committed: readonly Started<V>[],
    running: readonly Started<V>[],
    store: Store<V>,
  ): boolean | undefined => {
    const started = [...committed, ...running]
    const open = all.filter((t) => !started.some(({ transaction }) => transaction === t))
    if (running.length === 0 && open.every(({ operation }) => operation.outcome === 'info')) return true
    const stateKey = canonicalText([
      committed.map(({ transaction, id }) => [operationName(transaction.operation), id]),
      running.map(({ transaction, at }) => [operationName(transaction.operation), at]),
    ])
    if (seen.has(stateKey)) return false
    if (seen.size >= maxStates) return undefined
    seen.add(stateKey)
    for (const each of running) {
      const shared = ({ writes }: Started<V>) => [...writes.keys()].find((key) => each.writes.has(key))
      const first = committed.slice(each.at).find((other) => shared(other) !== undefined)
      if (first !== undefined) {
        const names = `${first.transaction.name} and ${each.transaction.name}`
        recordReason(committed.length, `${names} both write ${shared(first)} concurrently`)
        continue
      }
      const others = running.filter((other) => other !== each)
      const found = search([...committed, each], others, new Map([...store, ...each.writes]))
      if (found !== false) return found
    }
    for (const transaction of open) {
      const writes = transaction.run(store)
      if (typeof writes === 'string') {
        const after = afterText(committed.map((one) => one.transaction.name))
        recordReason(committed.length - 1, `no snapshot explains the reads: ${after}${writes}`)
        continue
      }
      const found = search(
        committed,
        [...running, { transaction, writes, id: idOf(writes), at: committed.length }],
        store,
      )
      if (found !== false) return found
    }
    return false
  }
  const found = search([], [], initial)
  return found === undefined ? undefined : found ? null : reason.why
}
