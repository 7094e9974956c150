/** A working copy of the server's state for one step, during which the clock stands still. */
import { byText } from '../../base/canonical.ts'
import type { Choose } from '../choices.ts'
import { fail } from '../simulatedServer.ts'
import { enforceLimit } from './limits.ts'
import type { Content, Entry, RedisState, Transaction, ValueByType } from './state.ts'

export class Keyspace {
  readonly transactions: Map<string, Transaction>
  /** The times at which something that this step has read will change. */
  readonly deadlines = new Set<number>()
  /** The units in which this step has read a TTL. */
  readonly ttlUnitsMs = new Set<number>()
  readonly #entries: Map<string, Entry>
  #orders = 1
  #isOldVersion: boolean | undefined

  constructor(
    state: RedisState,
    readonly now: number,
    /** Null outside a search, where only the ordinary answer is needed. */
    private readonly choose: Choose | null,
  ) {
    this.#entries = new Map(state.entries)
    this.transactions = new Map(state.transactions)
    for (const [key, { expiresAt }] of state.entries)
      if (expiresAt !== null && expiresAt < now) this.remove(key)
  }

  find(key: string): Entry | undefined {
    const entry = this.#entries.get(key)
    if (entry !== undefined && entry.expiresAt !== null) this.deadlines.add(entry.expiresAt)
    return entry
  }

  read<Type extends Content['type']>(key: string, type: Type): ValueByType[Type] | null {
    const content = this.find(key)?.content
    if (content === undefined) return null
    if (content.type !== type)
      fail('WRONGTYPE', 'WRONGTYPE Operation against a key holding the wrong kind of value')
    return content.value as ValueByType[Type]
  }

  /** Preserves the TTL by default. An empty collection deletes its key. */
  write(key: string, content: Content, expiresAt = this.find(key)?.expiresAt ?? null): void {
    const size = countElements(content)
    enforceLimit('elements', size)
    if (size === 0) this.#entries.delete(key)
    else this.#entries.set(key, { content, expiresAt })
    enforceLimit('keys', this.#entries.size)
    this.#abortWatchers(key)
  }

  /** Returns whether the key existed. */
  remove(key: string): boolean {
    if (this.find(key) === undefined) return false
    this.#entries.delete(key)
    this.#abortWatchers(key)
    return true
  }

  chooseOrder<Item>(items: readonly Item[]): readonly Item[] {
    const { choose } = this
    if (choose === null) return items
    const rest = [...items]
    return items.flatMap(() => {
      this.#orders *= rest.length
      enforceLimit('orders', this.#orders)
      return rest.splice(rest.length > 1 ? choose(rest.length, 'memberOrder') : 0, 1)
    })
  }

  /** Chooses between the behavior since Redis 7.2 and that of 7.0, consistently within the step. */
  chooseByVersion(current: string, old: string): string {
    if (current === old) return current
    this.#isOldVersion ??= this.choose?.(2, 'serverVersion') === 1
    return this.#isOldVersion ? old : current
  }

  save(): RedisState {
    return { entries: sortByName(this.#entries), transactions: sortByName(this.transactions) }
  }

  #abortWatchers(key: string): void {
    for (const [connection, { queued, watched }] of this.transactions)
      if (watched.includes(key)) this.transactions.set(connection, { queued, watched: [], isDirty: true })
  }
}

export function sortByName<Value>(map: ReadonlyMap<string, Value>): [string, Value][] {
  return [...map].sort(([a], [b]) => byText(a, b))
}

function countElements({ type, value }: Content): number {
  if (type === 'string') return 1
  return type === 'hash' ? value.fields.length : value.length
}
