/** Gates the package `ioredis`. Each command is one step, and so is a MULTI with its commands. */
import type { EventEmitter } from 'node:events'
import { describeConflict } from '../../../core/app/process/clients/surface.ts'
import type { Command as Words } from '../../../core/app/process/program.ts'
import { isRedisRead } from '../../../core/app/redis/commandTraits.ts'
import { describeCommand, describeFailure, quoteValue } from '../../../core/app/replay/describeCall.ts'
import type { CallResult } from '../../../core/base/app/race.ts'
import { attempt, messageOf } from '../../../core/base/errors.ts'
import { data, sentence } from '../../../core/base/text/localizableText.ts'
import { type Activity, submit } from '../runtime/activity.ts'
import { type Call, type Reply, type Server, type Session, type Settled, settle } from '../runtime/call.ts'
import { getCaller, runAsChecker } from '../runtime/caller.ts'
import type { Method } from '../runtime/patches.ts'
import { isCalledByOwnCode } from '../runtime/stack.ts'
import { holdHandshake, noteInstantConnect } from './handshake.ts'
import { SessionTable } from './sessionTable.ts'

/** The members of a client that the gate needs. */
interface Client extends EventEmitter {
  readonly options: {
    readonly host?: string
    readonly port?: number
    readonly path?: string | null
    readonly db?: number
    /** The database of a URL that `importedDrivers.ts` has redirected. */
    readonly namedDb?: string
    readonly autoResendUnfulfilledCommands?: boolean
    readonly commandTimeout?: number
  }
  readonly status: string
  readonly stream?: object
  connect(): Promise<void>
  unwatch(): Promise<unknown>
  disconnect(): void
}

interface RedisServer extends Server {
  readDeadlines(): Promise<void>
}

interface Command {
  readonly name: string
  readonly args: readonly unknown[]
  readonly promise: Promise<unknown>
  resolve(reply: unknown): void
  reject(error: unknown): void
  transformReply(reply: unknown): unknown
}

const HANDSHAKE = /^(?:hello|auth|client|info|readonly)$/i
const ROUTINE = /^(?:hello|auth|client|info|ping|quit|script)$/i
/** These wait for another client, or leave the one database that we reset. */
const UNSUPPORTED = /^(?:b[lrz]\w*(?:pop|move|push)\w*|[ps]?subscribe|monitor|select|move|swapdb)$/i

class RedisSession implements Session {
  readonly id = 0
  readonly mayHoldLocks = false
  user: string | null = null
  isWatching = false
  isTainted = false

  constructor(
    readonly client: Client,
    readonly server: RedisServer,
  ) {}

  get isClosed(): boolean {
    return this.client.status === 'end'
  }

  async release(): Promise<boolean> {
    if (this.isWatching && !this.isClosed) await runAsChecker(() => settle(this.client.unwatch()))
    this.isWatching = false
    return false
  }

  close(): void {
    runAsChecker(() => this.client.on('error', () => {}).disconnect())
  }
}

/** Patches `sendCommand` to submit a call for each command, or one for a whole pipeline from MULTI to EXEC. */
export function gateRedisClient(activity: Activity, prototype: object): void {
  const sessions = new SessionTable<Client, RedisSession>(
    activity,
    ({ options: { host, port, path } }) => ({ host, port, path }),
    (client, server) => new RedisSession(client, server as RedisServer),
  )
  /** The commands already let through, which pass the gate again when the driver flushes its offline queue. */
  const admitted = new WeakSet<Command>()
  /** The commands of each pipeline since its MULTI. */
  const transactions = new WeakMap<object, Command[]>()
  /** The clients whose first command has connected them. That needs no step, because the command is one. */
  const connectedOnDemand = new WeakSet<Client>()
  const databases = new Set<string>()

  activity.patches.replace<Method<Client>>(
    prototype,
    'connect',
    (connect) =>
      function gatedConnect(callback) {
        if (getCaller()?.process?.state === 'dead') return new Promise(() => {})
        sessions.adopt(this)
        const connected = activity.jobs.track(connect.call(this, callback))
        if (isCalledByOwnCode(activity.sources, gatedConnect))
          return holdHandshake(connected, sessions.find(this)?.server)
        if (!connectedOnDemand.has(this)) noteInstantConnect(activity)
        return connected
      },
  )
  activity.patches.replace<Method<Client>>(
    prototype,
    'sendCommand',
    (sendCommand) =>
      function (command: Command, pipeline?: object) {
        const isInternal =
          admitted.has(command) || (this.status === 'connect' && HANDSHAKE.test(command.name))
        if (!isInternal && this.status === 'wait') {
          connectedOnDemand.add(this)
          this.connect().catch(() => {})
        }
        const route = isInternal ? 'direct' : sessions.route(this)
        const refusal = route instanceof RedisSession ? findRefusal(activity, this, command) : route
        if (refusal instanceof Error) {
          command.reject(refusal)
          return command.promise
        }
        if (this.stream !== undefined) activity.gatedSockets.add(this.stream)
        if (!(route instanceof RedisSession)) {
          admitted.add(command)
          return sendCommand.call(this, command, pipeline)
        }

        const isRequest = getCaller()?.role === 'actor'
        if (isRequest && databases.add(this.options.namedDb ?? '0').size > 1)
          activity.warn('addresses', describeConflict('db'))
        const name = command.name.toLowerCase()
        if (pipeline !== undefined && name === 'multi') transactions.set(pipeline, [])
        const batch = (pipeline && transactions.get(pipeline)) ?? []
        batch.push(command)
        if (pipeline !== undefined && name === 'exec') transactions.delete(pipeline)
        if (pipeline === undefined || !transactions.has(pipeline))
          submitBatch(route, batch, pipeline ?? command, (one) => {
            admitted.add(one)
            runAsChecker(() => sendCommand.call(this, one))
          })
        return command.promise
      },
  )
}

function findRefusal(activity: Activity, { options }: Client, { name, args }: Command): Error | null {
  const isBlockingRead = /^xread/i.test(name) && args.some((word) => /^block$/i.test(String(word)))
  if (!UNSUPPORTED.test(name) && !isBlockingRead && !options.db) return null
  const what = data(options.db ? `SELECT ${options.db}` : name.toUpperCase())
  return activity.stop('unsupported', sentence`Redis's ${what} can't be scheduled`)
}

function submitBatch(
  session: RedisSession,
  batch: readonly Command[],
  pipeline: object,
  send: (command: Command) => void,
): void {
  const callbacks = batch.map(({ resolve, reject }) => ({ resolve, reject }))
  void settle(submit({ ...makeCall(session, batch, send), pipeline })).then((settled) => {
    for (const [i, { resolve, reject }] of callbacks.entries()) {
      const own = 'error' in settled ? settled : (settled.value as Settled[])[i]!
      if ('error' in own) reject(own.error)
      else resolve(own.value)
    }
  })
}

/** The reply's value lists the raw reply to each command. */
function makeCall(session: RedisSession, batch: readonly Command[], send: (command: Command) => void): Call {
  const { server, client } = session
  const commands = batch.map(({ name, args }): Words => [name.toUpperCase(), ...args.map(String)])
  const words: Words = batch.length === 1 ? commands[0]! : ['multi', ...commands.slice(1, -1)]
  const isRoutine = ROUTINE.test(words[0])
  const isRead = isRoutine || isRedisRead(words[0])
  return {
    server,
    session,
    described: describeCommand({ kind: 'redis', name: server.name }, words),
    isRead,
    isRoutine,
    mayResend: client.options.autoResendUnfulfilledCommands !== false,
    timeoutMessage: typeof client.options.commandTimeout === 'number' ? 'Command timed out' : undefined,
    isDurable: () => !isRead,
    async send(): Promise<Reply> {
      session.isWatching ||= words[0] === 'WATCH'
      session.isTainted ||= words[0] === 'MULTI'
      const replies = batch.map(
        (command) =>
          new Promise<Settled>((resolve) => {
            command.resolve = (value) => resolve({ value })
            command.reject = (error) => resolve({ error })
            send(command)
          }),
      )
      const value = await Promise.all(replies)
      const last = value.at(-1)!
      const hasFailedToSet =
        words[0] === 'SET' &&
        'value' in last &&
        last.value === null &&
        !words.some((word) => /^get$/i.test(String(word)))
      if (!isRead && !hasFailedToSet) await runAsChecker(() => server.readDeadlines())
      const message = 'error' in last ? messageOf(last.error) : ''
      return {
        settled: { value },
        result: describe(batch.at(-1)!, last),
        isMistake: /^ERR (?:unknown command|wrong number|syntax)/.test(message),
        isColdStart: message.startsWith('NOSCRIPT'),
      }
    },
  }
}

function describe(command: Command, settled: Settled): CallResult {
  if ('error' in settled) return describeFailure(settled.error)
  if (command.name === 'exec' && settled.value === null) return { kind: 'aborted' }
  return { kind: 'value', text: quoteValue(attempt(() => command.transformReply(settled.value), null)) }
}
