/** Simulates `pg.Client`, which is also what a pool hands out. */
import { data, sentence } from '../../../base/text/localizableText.ts'
import { findOnlyServer } from '../declarations.ts'
import { getLoop } from '../eventLoop.ts'
import { SyncPromise } from '../syncPromise.ts'
import { readSettlement } from '../values.ts'
import { announce, announceError, Emitter } from './emitter.ts'
import { startHandshake } from './handshake.ts'
import { Connection, readQuery } from './pgConnection.ts'
import { CLIENT_MEMBERS, escapeIdentifier, escapeLiteral, type PgConfig, readConfig } from './pgSurface.ts'
import { TIMED_OUT } from './sendCall.ts'
import { completePrototype, refuseCallback, warnUnsimulated } from './surface.ts'

export class Client extends Emitter {
  readonly #connection: Connection
  readonly #isTopLevel = getLoop().role === 'loading'
  readonly #isPooled: boolean
  #phase: 'new' | 'connecting' | 'connected'
  #finishConnecting: (() => void) | null = null

  /** Only a pool can pass a `Connection`. */
  constructor(options: PgConfig | string | Connection = {}) {
    super(warnOfDrain)
    const loop = getLoop()
    this.#isPooled = options instanceof Connection
    this.#phase = this.#isPooled ? 'connected' : 'new'
    this.#connection =
      options instanceof Connection
        ? options
        : new Connection(
            loop.nameConnection(),
            readConfig(typeof options === 'string' ? { connectionString: options } : options),
            findPostgres,
          )
    this.#connection.onLost = (error) => this.#reportLoss(error)
    loop.heap.reveal(this, () => [this.#phase, ...this.#connection.describe()])
  }

  get host(): string {
    return this.#connection.config.host ?? 'localhost'
  }

  get port(): number {
    return Number(this.#connection.config.port ?? 5432)
  }

  get user(): string {
    return this.#connection.config.user ?? 'postgres'
  }

  get database(): string {
    return this.#connection.config.database ?? this.user
  }

  connect(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    const connection = this.#connection
    getLoop().effects.usesSharedPg ||= this.#isTopLevel
    if (this.#phase !== 'new')
      return SyncPromise.reject(new Error('Client has already been connected. You cannot reuse a client.'))
    this.#phase = 'connecting'
    return new SyncPromise((resolve, reject) => {
      const options = { method: 'connect', findServer: connection.findServer, kind: 'mayFail' } as const
      this.#finishConnecting = startHandshake(options, (hasFailed) => {
        this.#phase = 'connected'
        if (hasFailed) {
          connection.status = 'lost'
          const hasLimit = Boolean(connection.config.connectionTimeoutMillis)
          return reject(hasLimit ? new Error('timeout expired') : readSettlement(TIMED_OUT))
        }
        resolve(this)
        announce(this, 'connect')
      })
    })
  }

  query(...args: unknown[]): SyncPromise {
    const loop = getLoop()
    const connection = this.#connection
    const query = readQuery(args)
    loop.effects.usesSharedPg ||= this.#isTopLevel
    if (loop.role === 'invariant' && connection.status !== 'open' && !this.#isPooled)
      return new Connection(loop.nameConnection(), connection.config, findPostgres).send(query, {
        isQueued: false,
      })
    const reply = connection.send(query, {
      isQueued: this.#phase !== 'connected' || connection.isBusy,
      mayExit: this.listenerCount('error') === 0,
    })
    if (this.#isTopLevel && connection.holdings.isInTransaction) loop.noteSharedState()
    if (this.#phase === 'connected' || loop.role === 'invariant') return reply
    return reply.finally(() => {
      if (this.#phase === 'new')
        loop.warn(
          'unawaited',
          sentence`this query would wait forever, because nothing has called ${data('connect()')} on its client`,
        )
      this.#finishConnecting?.()
    })
  }

  end(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    const loop = getLoop()
    const connection = this.#connection
    if (connection.status === 'ended') return SyncPromise.resolve()
    if (this.#isTopLevel) loop.noteSharedState()
    if (connection.close() === connection.name && !this.#isPooled) loop.connections.delete(connection.name)
    return new SyncPromise((resolve) =>
      startHandshake({ method: 'end', findServer: connection.findServer }, () => {
        resolve()
        announce(this, 'end')
      }),
    )
  }

  escapeIdentifier(text: string): string {
    return escapeIdentifier(text)
  }

  escapeLiteral(text: string): string {
    return escapeLiteral(text)
  }

  ref(): void {}

  unref(): void {}

  /** The socket's error comes first. Its close is a second one, unless the code has ended or released the client by then. */
  #reportLoss(error: unknown): void {
    const loop = getLoop()
    const isHeard = this.listenerCount('error') > 0
    const reportClose = loop.makeJob(() => {
      if (this.#connection.status !== 'lost') return
      if (isHeard) announceError(this, new Error('Connection terminated unexpectedly'))
      announce(this, 'end')
    })
    if (isHeard) announceError(this, error)
    if (isHeard || this.listenerCount('end') > 0)
      loop.jobs.push(loop.makeJob(() => loop.ticks.push(reportClose)))
  }
}

completePrototype('client', Client.prototype, CLIENT_MEMBERS)

export function findPostgres(): number {
  return findOnlyServer('postgres', 'createPostgres')
}

/** `notice` and `notification` are harmless, because nothing that we simulate would emit them. */
function warnOfDrain(event: string): void {
  if (event === 'drain') warnUnsimulated("client.on('drain')")
}
