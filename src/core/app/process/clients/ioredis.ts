/** Simulates the package `ioredis`. */
import { isRecord } from '../../../base/collections.ts'
import { isRedisRead } from '../../redis/commandTraits.ts'
import { refuse } from '../../refusal.ts'
import { requireOptions, requireValid } from '../../requireOptions.ts'
import { declareServer, findOnlyServer, refuseMore } from '../declarations.ts'
import { getLoop } from '../eventLoop.ts'
import type { Command } from '../program.ts'
import { refuseUnawaited, SyncPromise } from '../syncPromise.ts'
import { refuseCallback } from './pg.ts'
import { isProbed, sendCall } from './sendCall.ts'

export interface RedisOptions {
  readonly autoResendUnfulfilledCommands?: boolean
}

/** Only the first makes a difference here. */
const OPTIONS =
  `autoResendUnfulfilledCommands host port username password tls family connectionName lazyConnect
  connectTimeout commandTimeout retryStrategy maxRetriesPerRequest enableReadyCheck enableOfflineQueue`.split(
    /\s+/,
  )
const TAKES_OBJECT = /^(?:HM?SET|MSET|MSETNX)$/

export function createRedis(keys: object = {}, options: RedisOptions = {}, ...more: unknown[]): object {
  refuseMore(more)
  getLoop().guard(() => requireRedisArguments(keys, options))
  const mayResend = options.autoResendUnfulfilledCommands !== false
  return declareServer('redis', { setup: buildSetupCommands(keys) }, (server) =>
    connect(() => server, mayResend),
  )
}

export function requireRedisArguments(keys: object, options: RedisOptions): void {
  requireValid(isRecord(keys), 'keys', "{ stock: '1' }")
  requireOptions(options, OPTIONS.slice(0, 1))
}

/** Returns the commands that create the initial keys. */
export function buildSetupCommands(keys: object): Command[] {
  return Object.entries(keys).map(([key, value]) => {
    if (value instanceof Set) return buildCommand('SADD', [key, ...value])
    return buildCommand(Array.isArray(value) ? 'RPUSH' : isRecord(value) ? 'HSET' : 'SET', [key, value])
  })
}

/** A constructor, whose arguments may be a URL, a port, a host and options. */
export function Redis(...args: unknown[]): object {
  const options: RedisOptions = args.find(isRecord) ?? {}
  getLoop().guard(() => requireOptions(options, OPTIONS))
  return connect(
    () => findOnlyServer('redis', 'createRedis'),
    options.autoResendUnfulfilledCommands !== false,
  )
}

function connect(findServer: () => number, mayResend: boolean): object {
  const loop = getLoop()
  /** Null once the application has closed it. */
  let connection: string | null = loop.nameConnection()
  let latest: SyncPromise | null = null
  /** The first arguments of `EVAL` for each command that `defineCommand` has added. */
  const scripts = new Map<string, unknown[]>()

  const translate = (name: string, args: readonly unknown[]): Command =>
    scripts.has(name) ? buildCommand('EVAL', [...scripts.get(name)!, ...args]) : buildCommand(name, args)
  function send(command: Command): SyncPromise {
    const used = connection
    if (used === null) return SyncPromise.reject(new Error('Connection is closed.'))
    const onReply = (isLost: boolean): void => {
      if (isLost && connection === used) connection = `${used}'`
      if (latest === reply) latest = null
    }
    const reply = sendCall(findServer(), command, {
      connection: used,
      isRead: isRedisRead(command[0]),
      mayResend,
      onReply,
    })
    latest = reply
    return reply
  }
  function disconnect(): string {
    if (connection !== null && loop.close(findServer(), connection)) loop.connections.delete(connection)
    connection = null
    return 'OK'
  }
  function startBatch(given: readonly Command[] = [], run: (commands: Command[]) => SyncPromise): object {
    if (!Array.isArray(given)) loop.guard(() => refuse('multi({ pipeline: false })'))
    const commands = Array.from(given, ([name, ...args]) => translate(name, args))
    const batch = addCommands({ exec: () => run(commands) }, (name, args) => {
      commands.push(translate(name, args))
      return batch
    })
    loop.heap.reveal(batch, () => commands)
    return batch
  }
  const sendInPipeline = (command: Command): SyncPromise =>
    send(command).then(
      (value) => [null, value],
      (error) => [error],
    )

  const methods = {
    status: 'ready',
    on: () => client,
    connect: () => SyncPromise.resolve(),
    duplicate: () => connect(findServer, mayResend),
    disconnect,
    quit: () => SyncPromise.resolve(latest).then(disconnect, disconnect),
    defineCommand(name: string, { lua, numberOfKeys }: { lua: string; numberOfKeys?: number }): void {
      scripts.set(name, numberOfKeys === undefined ? [lua] : [lua, numberOfKeys])
    },
    multi: (given?: Command[]) => startBatch(given, (commands) => send(['multi', ...commands])),
    pipeline: (given?: Command[]) =>
      startBatch(given, (commands) => SyncPromise.all(commands.map(sendInPipeline))),
  }
  const client: object = addCommands(methods, (name, args) => send(translate(name, args)))
  loop.heap.revealClient(client, () => [connection, scripts])
  return client
}

/** Any other name is a command, which the server may refuse. */
function addCommands(methods: object, send: (name: string, args: unknown[]) => unknown): object {
  return new Proxy(methods, {
    get: (target, name) =>
      name in target || isProbed(name) ? Reflect.get(target, name) : (...args: unknown[]) => send(name, args),
  })
}

/** Converts the arguments to strings, as `ioredis` does. */
function buildCommand(method: string, args: readonly unknown[]): Command {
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
