/** The connection of one `ioredis` client, which the application never sees: its status, and the commands that it sends. */
import { nameReplacement } from '../../../base/app/names.ts'
import { isRecord } from '../../../base/collections.ts'
import { isRedisRead, listRedisKeyIndexes } from '../../redis/commandTraits.ts'
import { getLoop } from '../eventLoop.ts'
import { type Command, Effects } from '../program.ts'
import { refuseUnawaited, SyncPromise } from '../syncPromise.ts'
import { isRejection, readSettlement, type Settlement } from '../values.ts'
import { startHandshake } from './handshake.ts'
import type { RedisConfig, Script } from './ioredisSurface.ts'
import { DISCONNECTED, isFaultReply, sendCall } from './sendCall.ts'
import { claimAddress, refuseCallback, warnUnsimulated } from './surface.ts'

export const CONNECT_EVENTS = ['connecting', 'connect', 'ready']
export const CLOSE_EVENTS = ['close', 'end']

const TAKES_OBJECT = /^(?:HM?SET|MSET|MSETNX)$/
const CLOSED = 'Connection is closed.'
const NO_RETRIES =
  'Reached the max retries per request limit (which is 0). Refer to "maxRetriesPerRequest" option for details.'

export class RedisConnection {
  /** It is `connect` once the socket is open, while the client still checks that the server is ready. */
  status: 'wait' | 'connecting' | 'connect' | 'ready' | 'end' = 'wait'
  readonly scripts: Map<string, Script>
  /** Null while it is closed, or closing. */
  private name: string | null = null
  private latest: SyncPromise | null = null
  /** Ends the handshake under way. It is null while nothing could tell when that ends, which saves states. */
  private finishConnecting: (() => void) | null = null
  private onReady: (() => void) | null = null
  /** Each closes an earlier connection, once its last command has a reply. */
  private readonly closers = new WeakMap<SyncPromise, () => void>()
  private openedIn: Effects | null = null
  /** The event in which it began to close, while nothing could tell when that ends. This saves states. */
  private closedIn: Effects | null = null
  /** Set while we take a top-level client to be ready, although the application has no evidence of that. */
  isAssumedReady = false
  /** The actor that has last sent a single command, and the event in which it did. */
  private lastSingle: readonly [actor: string, event: Effects] | null = null
  private readonly reconnects: boolean
  private readonly isTopLevel = getLoop().role === 'loading'

  constructor(
    readonly config: RedisConfig,
    readonly findServer: () => number,
    private readonly emit: (event: string, error?: unknown) => void,
    private readonly isHeard: (event: string) => boolean,
  ) {
    this.scripts = new Map(Object.entries(config.scripts ?? {}))
    this.reconnects = willReconnect(config)
  }

  describe(): unknown[] {
    return [this.name, this.status, this.scripts, this.closedIn !== null]
  }

  open(): void {
    this.name ??= getLoop().nameConnection()
    this.status = 'connecting'
    this.openedIn = getLoop().effects
    this.closedIn = null
    this.isAssumedReady = getLoop().role === 'loading' && this.onReady === null
    if (getLoop().role !== 'application' || CONNECT_EVENTS.some(this.isHeard)) this.observe()
  }

  /** Call this when the application could notice the moment at which the connection becomes ready. */
  observe(): void {
    const loop = getLoop()
    if (loop.role === 'application' && this.isAssumedReady) {
      this.isAssumedReady = false
      if (this.status === 'ready' && loop.mayBeCold && loop.chooseEither()) this.open()
    }
    if (this.status !== 'connecting' || this.finishConnecting !== null) return
    if (this.openedIn !== loop.effects && !loop.chooseEither()) return this.becomeReady()
    this.shakeHands(() => (this.isHeard('connect') ? this.awaitReadiness() : this.becomeReady()))
  }

  /** Call this when the application could notice the moment at which the socket closes. */
  observeClose(): void {
    const loop = getLoop()
    const { closedIn } = this
    if (closedIn === null) return
    this.closedIn = null
    if (closedIn !== loop.effects && !loop.chooseEither()) this.status = 'end'
    else this.awaitClose()
  }

  connect(): SyncPromise {
    this.observeClose()
    if (this.status !== 'wait' && this.status !== 'end')
      return SyncPromise.reject(new Error('Redis is already connecting/connected'))
    if (this.isTopLevel) getLoop().noteSharedState()
    return new SyncPromise((resolve) => {
      this.onReady = resolve
      this.open()
      this.observe()
    })
  }

  /** Converts a method and its arguments to the strings that `ioredis` would send. */
  translate(method: string, args: readonly unknown[]): Command {
    const { lua, numberOfKeys } = this.scripts.get(method) ?? {}
    const head = numberOfKeys === undefined ? [lua] : [lua, numberOfKeys]
    const [name, ...words] =
      lua === undefined ? buildCommand(method, args) : buildCommand('EVAL', [...head, ...args])
    const { keyPrefix } = this.config
    const keys = keyPrefix ? listRedisKeyIndexes(name, words as string[]) : []
    return [name, ...words.map((word, i) => (keys.includes(i) ? `${keyPrefix}${word}` : word))]
  }

  send(command: Command): SyncPromise {
    const { config } = this
    const isInvariant = getLoop().role === 'invariant'
    if (this.status === 'wait' || (isInvariant && this.name === null)) this.open()
    const used = this.name
    if (used === null) return SyncPromise.reject(new Error(CLOSED))
    if (config.enableOfflineQueue === false) this.observe()
    if (this.status !== 'ready' && config.enableOfflineQueue === false && !isInvariant)
      return SyncPromise.reject(new Error("Stream isn't writeable and enableOfflineQueue options is false"))
    const server = this.findServer()
    claimAddress(server, { host: config.host, port: config.port, db: config.db ?? 0 })
    const onReply = (isLost: boolean, answer: Settlement): string | undefined => {
      if (this.latest === reply) this.latest = null
      this.closers.get(reply)?.()
      this.isAssumedReady = false
      if (isRejection(answer) && !isFaultReply(answer) && config.reconnectOnError?.(readSettlement(answer)))
        warnUnsimulated('reconnectOnError')
      if (this.name !== used) return answer === DISCONNECTED && this.name === null ? CLOSED : undefined
      this.becomeReady()
      if (!isLost) return undefined
      this.emit('error', readSettlement(answer))
      if (this.name !== used) return undefined
      this.reconnect(used)
      const givesUp = !this.reconnects || config.maxRetriesPerRequest === 0
      if (!givesUp || !getLoop().chooseEither()) return undefined
      return this.reconnects ? NO_RETRIES : CLOSED
    }
    const reply = sendCall(server, command, {
      connection: used,
      isRead: isRedisRead(command[0]),
      mayResend:
        this.reconnects &&
        config.autoResendUnfulfilledCommands !== false &&
        config.maxRetriesPerRequest !== 0,
      onReply,
      ...(config.stringNumbers && { convert: quoteNumbers }),
      ...(typeof config.commandTimeout === 'number' && { timeoutMessage: 'Command timed out' }),
    })
    this.latest = reply
    return reply
  }

  /** Automatic pipelining holds a single command back until the next turn, so a batch or a `quit` would overtake it. */
  noteOrder({ isSingle }: { isSingle: boolean }): void {
    const { actor, effects } = getLoop()
    if (isSingle) this.lastSingle = [actor, effects]
    else if (
      this.config.enableAutoPipelining &&
      this.lastSingle?.[0] === actor &&
      this.lastSingle[1] === effects
    )
      warnUnsimulated('enableAutoPipelining')
  }

  /** Closes it after the replies to the earlier commands. A later command fails. */
  quit(): SyncPromise {
    const { name } = this
    this.noteOrder({ isSingle: false })
    if (name === null && this.status !== 'wait') return SyncPromise.reject(new Error(CLOSED))
    this.name = null
    const close = (): SyncPromise =>
      new SyncPromise((resolve) => {
        this.close(name)
        startHandshake({ method: 'quit', findServer: this.findServer }, () => {
          resolve('OK')
          this.beginClose()
        })
      })
    return SyncPromise.resolve(this.latest).then(close, close)
  }

  /** The commands that it has written still get their replies, whereas those of the offline queue fail. */
  disconnect({ reconnects }: { reconnects: boolean }): void {
    const { name, latest } = this
    if (reconnects) this.observeClose()
    if (this.status === 'end') return
    if (latest !== null) this.observe()
    if (latest !== null && this.status === 'ready') this.closers.set(latest, () => this.close(name))
    else this.close(name)
    this.name = null
    if (this.status === 'ready' && !reconnects) this.beginClose()
    else this.announceEnd()
  }

  private beginClose(): void {
    const { role, effects } = getLoop()
    const isPrivate = role === 'application' && !this.isTopLevel && !CLOSE_EVENTS.some(this.isHeard)
    if (isPrivate && this.status === 'ready' && this.name === null) this.closedIn ??= effects
    else this.awaitClose()
  }

  /** The status stays `ready` until the socket has closed, although every command already fails. */
  private awaitClose(): void {
    startHandshake({ method: 'close', findServer: this.findServer }, () => {
      if (this.name === null && this.status !== 'end') this.announceEnd()
    })
  }

  private close(name: string | null): void {
    const loop = getLoop()
    if (this.isTopLevel) loop.noteSharedState()
    if (name !== null && loop.role !== 'loading' && loop.close(this.findServer(), name))
      loop.connections.delete(name)
  }

  /** Listeners hear of it in a later tick, so that one may still be added after `disconnect`. */
  private announceEnd(): void {
    const loop = getLoop()
    this.status = 'end'
    this.closedIn = null
    this.finishConnecting?.()
    this.finishConnecting = null
    loop.ticks.push(...CLOSE_EVENTS.map((event) => loop.makeJob(() => this.emit(event))))
  }

  private shakeHands(finish: () => void): void {
    const options = { method: 'connect', findServer: this.findServer, kind: 'visible' } as const
    this.finishConnecting = startHandshake(options, finish)
  }

  /** Only a listener for `connect` could notice this round trip between the open socket and `ready`. */
  private awaitReadiness(): void {
    if (this.status !== 'connecting') return
    this.status = 'connect'
    this.shakeHands(() => this.becomeReady())
    for (const event of ['connecting', 'connect']) this.emit(event)
  }

  private becomeReady(): void {
    if (this.status !== 'connecting' && this.status !== 'connect') return
    const events = this.status === 'connect' ? ['ready'] : CONNECT_EVENTS
    this.status = 'ready'
    this.finishConnecting?.()
    this.finishConnecting = null
    for (const event of events) this.emit(event)
    this.onReady?.()
  }

  /** Replaces a lost connection, unless `retryStrategy` says to give up. */
  private reconnect(lost: string): void {
    this.name = this.reconnects ? nameReplacement(lost) : null
    if (!this.reconnects) return this.announceEnd()
    this.status = 'connecting'
    for (const event of ['close', 'reconnecting']) this.emit(event)
    if (this.name !== null) this.open()
  }
}

function quoteNumbers(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(quoteNumbers)
  return typeof reply === 'number' ? String(reply) : reply
}

/** Asks `retryStrategy` about the first attempt. Its logs and its jitter are dropped, since no run has made that call. */
function willReconnect({ retryStrategy }: RedisConfig): boolean {
  if (typeof retryStrategy !== 'function') return retryStrategy === undefined
  const loop = getLoop()
  const { effects, site } = loop
  loop.effects = new Effects()
  try {
    return typeof retryStrategy(1) === 'number'
  } finally {
    loop.effects = effects
    loop.site = site
  }
}

/** Converts the arguments to strings, as `ioredis` does. */
export function buildCommand(method: string, args: readonly unknown[]): Command {
  if (method === 'call') return buildCommand(String(args[0]), args.slice(1))
  refuseCallback(args)
  const name = `${method}`.toUpperCase()
  const words = args.flat().flatMap((arg) => {
    if (arg instanceof SyncPromise) refuseUnawaited()
    if (!TAKES_OBJECT.test(name) || !isRecord(arg) || arg instanceof Date) return [arg]
    return (arg instanceof Map ? [...arg] : Object.entries(arg)).flat()
  })
  return [name, ...words.map((word) => String(word ?? ''))]
}
