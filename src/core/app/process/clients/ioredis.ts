/** Simulates the client of `ioredis` and its pipelines, and declares its server. */
import { isRecord } from '../../../base/collections.ts'
import { requireOptions, requireValid } from '../../requireOptions.ts'
import { declareServer, findOnlyServer, refuseMore } from '../declarations.ts'
import { getLoop } from '../eventLoop.ts'
import type { Command } from '../program.ts'
import { SyncPromise } from '../syncPromise.ts'
import { announce, announceError, Emitter } from './emitter.ts'
import {
  COMMAND_METHODS,
  PIPELINE_MEMBERS,
  REDIS_MEMBERS,
  REDIS_OPTIONS,
  type RedisConfig,
  readConfig,
  type Script,
} from './ioredisSurface.ts'
import { buildCommand, CLOSE_EVENTS, CONNECT_EVENTS, RedisConnection } from './redisConnection.ts'
import { completePrototype, exposeOptions, refuseCallback, refuseUse, warnOfOptions } from './surface.ts'

export interface RedisOptions {
  readonly autoResendUnfulfilledCommands?: boolean
}

/** The connection of each client and of each pipeline. */
const connections = new WeakMap<object, RedisConnection>()

/** The argument with which we construct a client ourselves. */
class Target {
  constructor(
    readonly config: RedisConfig,
    readonly findServer: () => number,
  ) {}
}

export function createRedis(keys: object = {}, options: RedisOptions = {}, ...more: unknown[]): object {
  refuseMore(more)
  getLoop().guard(() => requireRedisArguments(keys, options))
  return declareServer('redis', { setup: buildSetupCommands(keys) }, (server) => {
    const client = new Redis(new Target(options, () => server))
    connections.get(client)!.isAssumedReady = false
    return client
  })
}

export function requireRedisArguments(keys: object, options: RedisOptions): void {
  requireValid(isRecord(keys), 'keys', "{ stock: '1' }")
  requireOptions(options, ['autoResendUnfulfilledCommands'])
}

/** Returns the commands that create the initial keys. */
export function buildSetupCommands(keys: object): Command[] {
  return Object.entries(keys).map(([key, value]) => {
    if (value instanceof Set) return buildCommand('SADD', [key, ...value])
    return buildCommand(Array.isArray(value) ? 'RPUSH' : isRecord(value) ? 'HSET' : 'SET', [key, value])
  })
}

export class Redis extends Emitter {
  readonly #connection: RedisConnection

  /** The arguments may be a URL, a port, a host and options. */
  constructor(...args: unknown[]) {
    super((event) => {
      if (CONNECT_EVENTS.includes(event)) this.#connection.observe()
      if (CLOSE_EVENTS.includes(event)) this.#connection.observeClose()
    })
    const { config, findServer } =
      args[0] instanceof Target
        ? args[0]
        : new Target(readConfig(args), () => findOnlyServer('redis', 'createRedis'))
    const isHeard = (event: string): boolean => this.listenerCount(event) > 0
    // Without a listener, `ioredis` only logs an error.
    const emit = (event: string, error?: unknown): void => {
      if (event !== 'error') announce(this, event)
      else if (isHeard(event)) announceError(this, error)
    }
    const connection = new RedisConnection(config, findServer, emit, isHeard)
    this.#connection = connection
    connections.set(this, connection)
    getLoop().heap.reveal(this, () => connection.describe())
    if (!config.lazyConnect) connection.open()
  }

  static createClient(...args: unknown[]): Redis {
    return new Redis(...args)
  }

  get status(): string {
    getLoop().effects.sharesMemory = true
    this.#connection.observe()
    this.#connection.observeClose()
    return this.#connection.status
  }

  get options(): object {
    const { port = 6379, db = 0, ...others } = this.#connection.config
    return exposeOptions({ host: 'localhost', keyPrefix: '', ...others, port: Number(port), db: Number(db) })
  }

  get isCluster(): boolean {
    return false
  }

  get mode(): string {
    return 'normal'
  }

  connect(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    return this.#connection.connect()
  }

  quit(...more: unknown[]): SyncPromise {
    refuseCallback(more)
    return this.#connection.quit()
  }

  disconnect(reconnect = false): void {
    this.#connection.disconnect({ reconnects: reconnect })
    if (reconnect) this.#connection.open()
  }

  end(): void {
    this.disconnect()
  }

  /** Like the real one, it copies the options, but not the commands that `defineCommand` has added. */
  duplicate(overrides: RedisConfig = {}): Redis {
    const { config, findServer } = this.#connection
    warnOfOptions(overrides ?? {}, REDIS_OPTIONS.unsimulated)
    return new Redis(new Target({ ...config, ...overrides }, findServer))
  }

  defineCommand(name: string, { lua, numberOfKeys }: Script): void {
    this.#connection.scripts.set(name, numberOfKeys === undefined ? { lua } : { lua, numberOfKeys })
  }

  multi(commands: readonly Command[] = []): Pipeline {
    if (!Array.isArray(commands)) refuseUse('multi({ pipeline: false })')
    return new Pipeline(this.#connection, commands, { isTransaction: true })
  }

  pipeline(commands: readonly Command[] = []): Pipeline {
    return new Pipeline(this.#connection, commands, { isTransaction: false })
  }
}

/** The commands that each pipeline has collected. */
const batches = new WeakMap<object, Command[]>()

export class Pipeline {
  readonly #isTransaction: boolean

  constructor(
    connection: RedisConnection,
    given: readonly Command[],
    { isTransaction }: { isTransaction: boolean },
  ) {
    const commands = Array.from(given, ([name, ...args]) => connection.translate(name, args))
    this.#isTransaction = isTransaction
    connections.set(this, connection)
    batches.set(this, commands)
    getLoop().heap.reveal(this, () => commands)
  }

  /** A transaction's MULTI counts too. */
  get length(): number {
    return batches.get(this)!.length + Number(this.#isTransaction)
  }

  exec(callback?: (error: unknown, replies?: unknown) => void): SyncPromise {
    const loop = getLoop()
    const connection = connections.get(this)!
    const commands = batches.get(this)!
    connection.noteOrder({ isSingle: false })
    // Each takes as many promise jobs as the real one, which decides how replies in one packet interleave.
    const replies = this.#isTransaction
      ? connection
          .send(['multi', ...commands])
          .then()
          .then()
      : sendEach(connection, commands)
    if (typeof callback === 'function') replies.then((value) => callback(null, value), callback)
    else if (callback !== undefined) loop.guard(() => requireValid(false, 'callback', '() => ...'))
    return replies
  }
}

/** Never rejects: the reply to each command is `[error]` or `[null, result]`. */
function sendEach(connection: RedisConnection, commands: readonly Command[]): SyncPromise {
  return new SyncPromise((resolve) => {
    const replies: unknown[] = []
    let left = commands.length
    if (left === 0) resolve(replies)
    for (const [i, command] of commands.entries()) {
      const keep = (...reply: unknown[]): void => {
        replies[i] = reply
        if (--left === 0) resolve(replies)
      }
      connection.send(command).then((value) => keep(null, value), keep)
    }
  })
}

completePrototype('redis', Redis.prototype, REDIS_MEMBERS)
addCommands(Redis.prototype, (client, command, method) => {
  const connection = connections.get(client)!
  connection.noteOrder({ isSingle: true })
  const reply = connection.send(command)
  if (connection.scripts.has(method)) return reply.then()
  // `ioredis` turns a hash into an object only if the command is spelled in lower case.
  return command[0] === 'HGETALL' && method !== 'hgetall'
    ? reply.then((hash: object) => Object.entries(hash).flat())
    : reply
})
completePrototype('pipeline', Pipeline.prototype, PIPELINE_MEMBERS)
addCommands(Pipeline.prototype, (pipeline, command) => {
  batches.get(pipeline)!.push(command)
  return pipeline
})

/** Makes a class inherit a method for each command of Redis, and for each script of its connection. */
function addCommands(
  prototype: object,
  run: (owner: object, command: Command, method: string) => unknown,
): void {
  const commands = new Proxy(Object.create(Object.getPrototypeOf(prototype)), {
    get(target, name, receiver) {
      const isCommand =
        typeof name === 'string' &&
        (COMMAND_METHODS.has(name.replace(/Buffer$/, '')) || connections.get(receiver)?.scripts.has(name))
      if (!isCommand) return Reflect.get(target, name, receiver)
      return function (this: object, ...args: unknown[]): unknown {
        const connection = connections.get(this)
        if (connection === undefined) throw new TypeError(`${name} is called without its client`)
        return run(this, connection.translate(name, args), name === 'call' ? String(args[0]) : name)
      }
    },
  })
  Object.setPrototypeOf(prototype, commands)
}
