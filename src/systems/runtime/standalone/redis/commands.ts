/** The Redis commands: those that become operations of the store, and those that clients send to get started. */
import { GIVE_UP_MS, MIB, QUOTA_BYTES, SMALL_WRITE_BYTES } from '../limits.ts'
import type { Operation, Outcome } from '../network/storeClient.ts'
import type { Json } from '../splitbrain.ts'
import { bulk, error, integer, map, nil, OK, type Protocol } from './replies.ts'

export interface Backend {
  request(operation: Operation): Promise<Outcome>
  /** Whether the store's disk holds more than `QUOTA_BYTES`. */
  isOverQuota(): boolean
  /** The fields that `INFO` reports. */
  info(): { readonly [field: string]: string | number }
}

export interface Connection {
  readonly id: number
  readonly backend: Backend
  protocol: Protocol
  isClosing: boolean
}

type Reply = string | Promise<string>
type Command = readonly [minArguments: number, maxArguments: number, run: Run]
type Run = (args: readonly string[], connection: Connection) => Reply

/** The first release of Redis with `SET … IFEQ`. Clients choose their features by this number. */
const VERSION = '8.4.0'
const INHERITED = new Set(Object.getOwnPropertyNames(Object.prototype))
const ANY = Number.POSITIVE_INFINITY

const COMMANDS = new Map<string, Command>([
  ['get', [1, 1, get]],
  ['set', [2, ANY, set]],
  ['del', [1, ANY, del]],
  ['incr', [1, 1, incr]],
  ['ping', [0, 1, ([text]) => (text === undefined ? '+PONG\r\n' : bulk(text))]],
  ['echo', [1, 1, ([text]) => bulk(text!)]],
  ['select', [1, 1, ([index]) => (index === '0' ? OK : error('ERR DB index is out of range'))]],
  ['hello', [0, ANY, hello]],
  ['client', [1, ANY, client]],
  ['config', [1, ANY, config]],
  ['info', [0, ANY, info]],
  ['quit', [0, ANY, quit]],
])

/** Returns the encoded reply. */
export function runCommand([word = '', ...args]: readonly string[], connection: Connection): Reply {
  const name = word.toLowerCase()
  const command = COMMANDS.get(name)
  if (command === undefined) {
    // A web page can make a browser post to a local port, and the lines of the body would run as commands.
    if (name === 'post' || name === 'host:') connection.isClosing = true
    const quoted = args.slice(0, 8).map((arg) => `'${arg.slice(0, 32)}' `)
    return error(`ERR unknown command '${word.slice(0, 128)}', with args beginning with: ${quoted.join('')}`)
  }
  const [min, max, run] = command
  if (args.length < min || args.length > max)
    return error(`ERR wrong number of arguments for '${name}' command`)
  return run(args, connection)
}

function get([key]: readonly string[], connection: Connection): Reply {
  return ask(connection, { type: 'get', key: storeKey(key!) }, (result) => {
    if (result === null) return nil(connection.protocol)
    return typeof result === 'string' ? bulk(result) : null
  })
}

function set([name, value = '', option, ...rest]: readonly string[], connection: Connection): Reply {
  const key = storeKey(name!)
  if (option === undefined)
    return ask(connection, { type: 'set', key, value }, (result) => (result === 'OK' ? OK : null))
  const form = `${option.toLowerCase()} ${rest.length}`
  if (form !== 'ifeq 1' && form !== 'nx 0')
    return error('ERR syntax error: the options of SET in this store are NX and IFEQ value')
  return ask(connection, { type: 'cas', key, from: rest[0] ?? null, to: value }, (result) => {
    if (typeof result !== 'boolean') return null
    return result ? OK : nil(connection.protocol)
  })
}

/** The store has no operation on several keys, so each is deleted on its own. */
async function del(keys: readonly string[], connection: Connection): Promise<string> {
  let deleted = 0
  let reply = ''
  for (const key of keys) {
    reply = await ask(connection, { type: 'del', key: storeKey(key) }, (result) => {
      if (result !== 0 && result !== 1) return null
      deleted += result
      return integer(deleted)
    })
    if (reply.startsWith('-')) break
  }
  return reply
}

function incr([key]: readonly string[], connection: Connection): Reply {
  return ask(connection, { type: 'incr', key: storeKey(key!) }, (result) => {
    if (result === null) return error('ERR value is not an integer or out of range')
    return Number.isSafeInteger(result) ? integer(result as number) : null
  })
}

/** `encode` returns null for a result that the store's contract doesn't allow. */
async function ask(
  { backend }: Connection,
  operation: Operation,
  encode: (result: Json | undefined) => string | null,
): Promise<string> {
  if (
    operation.type !== 'get' &&
    backend.isOverQuota() &&
    JSON.stringify(operation).length > SMALL_WRITE_BYTES
  )
    return error(`OOM the store holds more than ${QUOTA_BYTES / MIB} MiB, so it accepts only small writes`)
  const outcome = await backend.request(operation)
  if (outcome.kind === 'unknown') {
    const doubt = operation.type === 'get' ? '' : '; the write may still take effect'
    return error(`TIMEOUT the store gave no result within ${GIVE_UP_MS / 1000} s${doubt}`)
  }
  const { result } = outcome
  return (
    encode(result) ??
    error(`ERR the store's result for ${operation.type} is invalid: ${JSON.stringify(result)?.slice(0, 80)}`)
  )
}

/**
 * A store may keep its data in a plain object, where `__proto__` and `constructor` are special. Such keys get a
 * prefix that isn't a byte, so they can't collide with another key.
 */
function storeKey(key: string): string {
  return INHERITED.has(key) ? `\u0100${key}` : key
}

function hello([version, ...options]: readonly string[], connection: Connection): Reply {
  if (version !== undefined && !/^-?\d+$/.test(version))
    return error('ERR Protocol version is not an integer or out of range')
  if (version !== undefined && version !== '2' && version !== '3')
    return error('NOPROTO unsupported protocol version')
  if (options.length > 0 && !(options.length === 2 && options[0]!.toLowerCase() === 'setname'))
    return error(`ERR Syntax error in HELLO option '${options[0]!.slice(0, 32)}'`)
  if (version !== undefined) connection.protocol = version === '3' ? 3 : 2
  return map(connection.protocol, [
    ['server', bulk('redis')],
    ['version', bulk(VERSION)],
    ['proto', integer(connection.protocol)],
    ['id', integer(connection.id)],
    ['mode', bulk('standalone')],
    // Every server accepts writes.
    ['role', bulk('master')],
    ['modules', '*0\r\n'],
  ])
}

function client([action = '']: readonly string[]): Reply {
  return ['setname', 'setinfo'].includes(action.toLowerCase()) ? OK : unknownSubcommand(action)
}

/** `redis-benchmark` asks for the settings of persistence. */
function config([action = '', ...names]: readonly string[], { protocol }: Connection): Reply {
  if (action.toLowerCase() !== 'get') return unknownSubcommand(action)
  const settings = Object.entries({ save: '', appendonly: 'yes', appendfsync: 'always' })
  const asked = settings.filter(([setting]) =>
    names.some((name) => [setting, '*'].includes(name.toLowerCase())),
  )
  return map(
    protocol,
    asked.map(([setting, value]) => [setting, bulk(value)]),
  )
}

function info(_: readonly string[], { backend }: Connection): Reply {
  const fields = Object.entries({ redis_version: VERSION, loading: 0, ...backend.info() })
  return bulk(`# Server\r\n${fields.map(([field, value]) => `${field}:${value}\r\n`).join('')}`)
}

function quit(_: readonly string[], connection: Connection): Reply {
  connection.isClosing = true
  return OK
}

function unknownSubcommand(action: string): string {
  return error(`ERR unknown subcommand '${action.slice(0, 128)}'`)
}
