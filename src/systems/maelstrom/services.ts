/** The key-value stores and the timestamp oracle that Maelstrom provides to nodes (doc/services.md). */
import { canonicalText, type Json } from '../../core/base/canonical.ts'
import type { RandomStream } from '../../core/base/random.ts'
import { ERROR, errorBody, shown, type WireBody } from './message.ts'

/**
 * The built-in services. A store may return a randomly chosen stale value whenever its consistency model
 * allows.
 */
export class Services {
  private readonly maps: { readonly [name: string]: Linearizable | Sequential | LastWriteWins }
  private ts = 0

  constructor(rng: RandomStream) {
    this.maps = {
      'lin-kv': new Linearizable(),
      'seq-kv': new Sequential(rng),
      'lww-kv': new LastWriteWins(rng),
    }
  }

  has(name: string): boolean {
    return name === ORACLE || Object.hasOwn(this.maps, name)
  }

  /** Handles a request from `client` to the named service. */
  answer(name: string, client: string, request: WireBody): WireBody {
    if (name === ORACLE && request.type === 'ts') return { type: 'ts_ok', ts: this.ts++ }
    if (name === ORACLE || !REQUESTS.includes(request.type))
      return errorBody(ERROR.notSupported, `${name} does not know "${request.type}"`)
    return this.maps[name]!.answer(client, request)
  }
}

const ORACLE = 'lin-tso'
const REQUESTS = ['read', 'write', 'cas']

interface Store {
  get(key: string): Json | undefined
  set(key: string, value: Json): void
}

/** Executes a read, write or compare-and-set request against `store`. */
function execute(store: Store, { type, ...request }: WireBody): WireBody {
  const key = canonicalText(request['key'] ?? null)
  const value = store.get(key)
  const missing = errorBody(ERROR.keyDoesNotExist, `there is no ${key}`)
  if (type === 'read') return value === undefined ? missing : { type: 'read_ok', value }
  if (type === 'write') {
    store.set(key, request['value'] ?? null)
    return { type: 'write_ok' }
  }
  const { from = null, to = null, create_if_not_exists: creates } = request
  if (value === undefined && creates !== true) return missing
  if (value !== undefined && !isSame(value, from))
    return errorBody(ERROR.preconditionFailed, `${key} is ${shown(value)}, not ${shown(from)}`)
  store.set(key, to)
  return { type: 'cas_ok' }
}

function isSame(a: Json, b: Json): boolean {
  return canonicalText(a) === canonicalText(b)
}

class Linearizable {
  private readonly map = new Map<string, Json>()

  answer(_client: string, request: WireBody): WireBody {
    return execute(this.map, request)
  }
}

/** The number of recent states that the sequential store may serve reads from. */
const VISIBLE_STATES = 32

/**
 * A sequentially consistent store. A request that changes nothing may be served from any recent state that is
 * at least as new as the last one the client saw. Updates apply to the newest state. All operations therefore
 * fit into a single total order that respects each client's program order.
 */
class Sequential {
  /**
   * The versions of each key, oldest first. `since` is the sequence number of the first state that contains
   * the version.
   */
  private readonly versions = new Map<string, { readonly since: number; readonly value: Json }[]>()
  private readonly seen = new Map<string, number>()
  private newest = 0

  constructor(private readonly rng: RandomStream) {}

  answer(client: string, request: WireBody): WireBody {
    const oldest = Math.max(this.seen.get(client) ?? 0, this.newest - VISIBLE_STATES + 1)
    const at = this.rng.integer(oldest, this.newest)
    let changes = false
    const answer = execute(
      {
        get: (key) => this.valueAt(at, key),
        set: (key, value) => {
          const before = this.valueAt(at, key)
          changes ||= before === undefined || !isSame(before, value)
        },
      },
      request,
    )
    this.seen.set(client, changes ? ++this.newest : at)
    return changes ? execute(this.now, request) : answer
  }

  private readonly now: Store = {
    get: (key) => this.valueAt(this.newest, key),
    set: (key, value) => {
      const all = this.versions.getOrInsert(key, [])
      all.push({ since: this.newest, value })
      // Discard versions that were overwritten before the oldest visible state.
      while (all.length > 1 && all[1]!.since <= this.newest - VISIBLE_STATES) all.shift()
    },
  }

  private valueAt(state: number, key: string): Json | undefined {
    return this.versions.get(key)?.findLast(({ since }) => since <= state)?.value
  }
}

interface Stamped {
  readonly ts: number
  readonly value: Json
}

interface Replica {
  clock: number
  readonly map: Map<string, Stamped>
}

const REPLICAS = 5

/**
 * An eventually consistent, last-write-wins store. Its replicas serve requests independently and are merged
 * at random.
 */
class LastWriteWins {
  private readonly replicas: readonly Replica[] = Array.from({ length: REPLICAS }, () => ({
    clock: 0,
    map: new Map(),
  }))

  constructor(private readonly rng: RandomStream) {}

  answer(_client: string, request: WireBody): WireBody {
    merge(this.rng.choose(this.replicas), this.rng.choose(this.replicas))
    const replica = this.rng.choose(this.replicas)
    const store: Store = {
      get: (key) => replica.map.get(key)?.value,
      set: (key, value) => {
        replica.map.set(key, { ts: replica.clock++, value })
      },
    }
    return execute(store, request)
  }
}

function merge(from: Replica, to: Replica): void {
  to.clock = Math.max(to.clock, from.clock)
  for (const [key, theirs] of from.map) {
    const ours = to.map.get(key)
    if (ours === undefined || isLater(theirs, ours)) to.map.set(key, theirs)
  }
}

function isLater(a: Stamped, b: Stamped): boolean {
  return a.ts !== b.ts ? a.ts > b.ts : canonicalText(a.value) > canonicalText(b.value)
}
