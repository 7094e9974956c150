/** Simulates `pg.Pool`, and declares its server. */
import { data, sentence } from '../../../base/text/localizableText.ts'
import { requireOptions, requireValid } from '../../requireOptions.ts'
import { declareServer, refuseMore } from '../declarations.ts'
import { getLoop, type Job } from '../eventLoop.ts'
import type { Effects } from '../program.ts'
import { SyncPromise } from '../syncPromise.ts'
import { clearTimer, startTimer, type Timeout } from '../timers.ts'
import { announce, Emitter } from './emitter.ts'
import { startHandshake } from './handshake.ts'
import { Client, findPostgres } from './pgClient.ts'
import { Connection, readPoolQuery } from './pgConnection.ts'
import { type PgConfig, POOL_MEMBERS, readConfig } from './pgSurface.ts'
import { completePrototype, exposeOptions, refuseCallback, warnOfOptions } from './surface.ts'

/** One of a pool's open connections. Like `pg`, the pool hands out the same client for it every time. */
interface Member {
  readonly connection: Connection
  readonly client: Client
  readonly release: (error?: unknown) => void
  isNew: boolean
  /** Closes the connection if it stays idle. */
  expiry?: Timeout
}

const DEFAULT_MAX = 10
const DEFAULT_IDLE_MS = 10_000
const MAX_CONNECTIONS = 20
/** Matches the statements that make sense only if later ones use the same connection. */
const NEEDS_SESSION = /^\s*(?:BEGIN|START|COMMIT|ROLLBACK)\b|\bpg_(?:try_)?advisory_(?:un)?lock\b/i

/** The server of each pool that `createPostgres` has returned. */
const servers = new WeakMap<object, number>()

/** Declares a server, and returns a pool for it. `schema` is the SQL that creates and fills its tables. */
export function createPostgres(
  schema = '',
  options: { max?: number; isolation?: string } = {},
  ...more: unknown[]
): object {
  refuseMore(more)
  getLoop().guard(() => requireOptions(options, ['max', 'isolation']))
  const { isolation, ...poolOptions } = options
  const pool = new Pool(poolOptions)
  return declareServer('postgres', { schema, isolation }, (server) => {
    servers.set(pool, server)
    return pool
  })
}

export class Pool extends Emitter {
  readonly #config: PgConfig & { readonly max: number }
  readonly #isTopLevel = getLoop().role === 'loading'
  readonly #findServer = (): number => servers.get(this) ?? findPostgres()
  /** The names of the free connections, open or not, as a stack. */
  readonly #free: string[]
  readonly #members = new Map<string, Member>()
  readonly #waiters = new Set<(name: string) => void>()
  /** Each ends the handshake of a `connect` that has been called since the last tick. */
  readonly #connecting: (() => void)[] = []
  /** The removed clients whose sockets are still closing. */
  readonly #closing: Client[] = []
  /** The checkouts that `pg` queues until the next tick, because they find an idle connection, and how many took one. */
  #queued = { callers: 0, connections: 0 }
  /** The event in which an open connection was last taken. */
  #lastReuse: Effects | null = null
  /** Resolves the promise of `end`. Null until that is called. */
  #onEnded: (() => void) | null = null

  constructor(options: PgConfig = {}) {
    super()
    const loop = getLoop()
    const config = readConfig(options)
    const wanted = config.max ?? config.poolSize ?? DEFAULT_MAX
    const max = Number.isNaN(wanted) ? DEFAULT_MAX : wanted
    loop.guard(() => requireValid(Number.isInteger(max) && max > 0, 'max', '10'))
    this.#config = { ...config, max }
    const name = loop.nameConnection()
    this.#free = Array.from({ length: Math.min(max, MAX_CONNECTIONS) }, (_, i) => `${name}.${i}`).reverse()
    // An idle connection may close at any time, so it doesn't matter to a loop which ones are open.
    loop.heap.reveal(this, () => [this.#free.join(), this.ending, this.#closing.length, ...this.#waiters])
  }

  get options(): object {
    return exposeOptions({ min: 0, idleTimeoutMillis: DEFAULT_IDLE_MS, ...this.#config })
  }

  get totalCount(): number {
    getLoop().effects.sharesMemory = true
    return this.#members.size
  }

  get idleCount(): number {
    getLoop().effects.sharesMemory = true
    return this.#free.filter((name) => this.#members.has(name)).length + this.#queued.connections
  }

  get waitingCount(): number {
    getLoop().effects.sharesMemory = true
    return this.#waiters.size + this.#queued.callers
  }

  get expiredCount(): number {
    return 0
  }

  get ending(): boolean {
    return this.#onEnded !== null
  }

  get ended(): boolean {
    return this.ending && this.#members.size === 0
  }

  connect(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    const loop = getLoop()
    const { site } = loop
    const lend = ({ client }: Member): Client => {
      if (loop.role === 'application') loop.borrowed.set(client, site)
      return client
    }
    return this.#acquire((member, hasWaited) =>
      hasWaited && !member.isNew
        ? this.#checkOut(member, lend)
        : this.#shakeHands(member).then(() => this.#checkOut(member, lend)),
    )
  }

  /** It has no handshake, because the search may delay its statement for as long as one would take. */
  query(...args: unknown[]): SyncPromise {
    const loop = getLoop()
    const query = readPoolQuery(args)
    const [word] = NEEDS_SESSION.exec(query.text) ?? []
    // A request that has a pool to itself would always get the same connection, and so pass.
    if (word !== undefined && !loop.isShared)
      loop.refuse(
        sentence`${data(word.trim())} is sent to a pool, where each query may get another connection; use a client from connect()`,
      )
    const send = ({ connection, release }: Member): SyncPromise =>
      connection.send(query, { isQueued: true }).then(
        (result) => {
          release()
          return result
        },
        (error) => {
          release(loop.isShared || connection.isBusy ? error : undefined)
          throw error
        },
      )
    return this.#acquire((member) => this.#checkOut(member, send))
  }

  /** Waits for the clients that are checked out. As in `pg`, a caller that still waits for one never gets it. */
  end(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    const loop = getLoop()
    if (this.ending) return SyncPromise.reject(new Error('Called end on pool more than once'))
    if (this.#isTopLevel) loop.noteSharedState()
    const idle = this.#free.flatMap((name) => this.#members.get(name) ?? [])
    if (this.#lastReuse === loop.effects && idle.length < this.#members.size)
      loop.warn(
        'unawaited',
        sentence`the pool ends before it has served an earlier call, which would never finish; is an await missing?`,
      )
    return new SyncPromise((resolve) => {
      this.#onEnded = resolve
      for (const member of idle) this.#remove(member)
      if (this.ended) this.#onEnded()
    })
  }

  /** Calls `use` with a connection, once one is free. An invariant always gets a new one, so it never waits. */
  #acquire(use: (member: Member, hasWaited: boolean) => unknown): SyncPromise {
    const loop = getLoop()
    const { max, connectionTimeoutMillis: timeoutMs = 0 } = this.#config
    if (loop.role === 'invariant') return SyncPromise.resolve(use(this.#open(loop.nameConnection()), false))
    if (this.ending) return SyncPromise.reject(new Error('Cannot use a pool after calling end on the pool'))
    loop.effects.usesSharedPg ||= this.#isTopLevel
    if (max < DEFAULT_MAX && this.#isTopLevel) {
      const holdsOne = this.#members.values().some(({ client }) => loop.borrowed.has(client))
      loop.effects.poolRoom = Math.min(loop.effects.poolRoom, holdsOne ? 1 : max)
    }
    const free = this.#free.pop()
    if (free !== undefined) {
      this.#noteCheckout(this.#members.get(free))
      return SyncPromise.resolve(use(this.#open(free), false))
    }
    loop.annotate('poolWait')
    const granted = new SyncPromise((resolve, reject) => {
      const giveUp: Job['run'] = () => {
        this.#waiters.delete(grant)
        reject(new Error('timeout exceeded when trying to connect'))
      }
      const timer = timeoutMs > 0 && startTimer('timeout', giveUp, timeoutMs)
      const grant = (name: string): void => {
        clearTimer(timer)
        resolve(this.#open(name))
      }
      this.#waiters.add(grant)
    })
    return granted.then((member: Member) => use(member, true))
  }

  /** `reused` is the idle connection that the checkout has taken, if any. */
  #noteCheckout(reused: Member | undefined): void {
    const loop = getLoop()
    const { callers, connections } = this.#queued
    if (reused === undefined && callers === 0) return
    const dequeue = (): void => {
      this.#queued = { callers: 0, connections: 0 }
    }
    if (callers === 0) loop.ticks.push(loop.makeJob(dequeue))
    this.#queued = { callers: callers + 1, connections: connections + Number(reused !== undefined) }
    if (reused === undefined) return
    this.#lastReuse = loop.effects
    clearTimer(reused.expiry)
  }

  #open(name: string): Member {
    const known = this.#members.get(name)
    if (known !== undefined) return known
    const connection = new Connection(name, this.#config, this.#findServer)
    const release = (error?: unknown): void => this.#release(member, error)
    const member: Member = { connection, client: new Client(connection), release, isNew: true }
    if (getLoop().role !== 'invariant') this.#members.set(name, member)
    return member
  }

  /**
   * Any checkout may have to connect, because idle connections expire. But the pool may also have been in use before the
   * check, and then it serves all of a tick's checkouts together, so that their callers interleave at every await.
   */
  #shakeHands(member: Member): SyncPromise {
    const loop = getLoop()
    const kind = this.#config.connectionTimeoutMillis ? 'mayFail' : 'certain'
    const serveTogether = (): void => {
      const all = this.#connecting.splice(0)
      if (all.length > 1 && !loop.chooseEither()) for (const finish of all) finish()
    }
    if (this.#connecting.length === 0) loop.ticks.push(loop.makeJob(serveTogether))
    return new SyncPromise((resolve, reject) => {
      const finish = (hasFailed: boolean): void => {
        if (!hasFailed) return resolve()
        this.#passOn(this.#remove(member))
        reject(new Error('Connection terminated due to connection timeout'))
      }
      this.#connecting.push(startHandshake({ method: 'connect', findServer: this.#findServer, kind }, finish))
    })
  }

  #checkOut(member: Member, use: (member: Member) => unknown): unknown {
    const { connection, client, release, isNew } = member
    const { onConnect } = this.#config
    const proceed = (): unknown => {
      if (isNew) announce(this, 'connect', client)
      announce(this, 'acquire', client)
      return use(member)
    }
    member.isNew = false
    connection.status = 'open'
    if (isNew && (onConnect !== undefined || this.listenerCount('connect') > 0))
      connection.preparedIn = getLoop().effects
    Object.assign(client, { release })
    if (!isNew || onConnect === undefined || getLoop().role === 'invariant') return proceed()
    return SyncPromise.try(() => onConnect(client)).then(proceed, (error) => {
      release(error)
      throw error
    })
  }

  #release(member: Member, error: unknown): void {
    const loop = getLoop()
    const { connection, client } = member
    if (connection.status === 'released') loop.refuse(sentence`this client has already been released`)
    loop.borrowed.delete(client)
    loop.effects.usesSharedPg ||= this.#isTopLevel
    loop.effects.sharesMemory ||= this.#isTopLevel && loop.heap.listAttachments(client).length > 0
    announce(this, 'release', error, client)
    const isKept = !error && connection.status === 'open' && !this.ending
    const leftover = isKept ? connection.holdings.describeLeftover() : null
    if (leftover !== null) loop.warn('leftover', leftover)
    const name = isKept ? connection.name : this.#remove(member)
    connection.status = 'released'
    if (loop.role === 'invariant') return
    if (isKept && this.#waiters.size === 0) this.#startExpiry(member)
    this.#passOn(name)
  }

  /** An idle connection expires only if a listener could tell: one hears of that, or none would prepare its replacement. */
  #startExpiry(member: Member): void {
    const { idleTimeoutMillis: idleMs = DEFAULT_IDLE_MS, min = 0, onConnect } = this.#config
    const isPreparedOnce =
      member.connection.preparedIn !== null && onConnect === undefined && this.listenerCount('connect') === 0
    if (!isPreparedOnce && !this.#isHeardClosing(member.client)) return
    warnOfOptions(this.#config, ['maxUses', 'maxLifetimeSeconds'])
    const expire = (): void => {
      if (this.#members.size <= min) return
      getLoop().annotate('idleClose')
      this.#free.splice(this.#free.indexOf(member.connection.name), 1)
      const name = this.#remove(member)
      // The pool prefers open connections, so those stay on top of the stack.
      if (this.#waiters.size === 0) this.#free.unshift(name)
      else this.#passOn(name)
    }
    // A timer of `idleMs` would have to fire before a run ends, and moving the clock that far could hide a leaked lock.
    if (idleMs && getLoop().chooseEither()) member.expiry = startTimer('timeout', expire)
  }

  /** Closes a connection, and returns the name for the one that may replace it. */
  #remove({ connection, client, expiry }: Member): string {
    clearTimer(expiry)
    this.#members.delete(connection.name)
    const name = connection.close()
    // After `end`, a listener may still be added in time.
    if (this.ending || this.#isHeardClosing(client)) this.#announceLater(client)
    return name
  }

  #isHeardClosing(client: Client): boolean {
    return this.listenerCount('remove') + client.listenerCount('end') > 0
  }

  /** Listeners hear of a removal only once the socket has closed, which even `end` doesn't wait for. */
  #announceLater(client: Client): void {
    if (getLoop().role === 'invariant' || this.#closing.push(client) > 1) return
    startHandshake({ method: 'end', findServer: this.#findServer }, () => {
      for (const closed of this.#closing.splice(0)) {
        announce(closed, 'end')
        announce(this, 'remove', closed)
      }
    })
  }

  #passOn(name: string): void {
    const [grant] = this.#waiters
    if (this.ended) this.#onEnded!()
    if (grant === undefined || this.ending) return void this.#free.push(name)
    this.#waiters.delete(grant)
    grant(name)
  }
}

completePrototype('pool', Pool.prototype, POOL_MEMBERS)
