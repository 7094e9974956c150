/** The commands on strings, which also serve as counters. */
import { refuse } from '../refusal.ts'
import { failCommand, parseInteger, parsePairs, requireSafe } from './arguments.ts'
import { type CommandTable, OK, type RawReply } from './commandTable.ts'
import type { Keyspace } from './keyspace.ts'

export const STRING_COMMANDS: CommandTable = {
  GET: ['read', 'first', 1, 1, (db, key) => db.read(key, 'string')],
  MGET: ['read', 'all', 1, Infinity, (db, ...keys) => keys.map((key) => readIfString(db, key))],
  SET: ['write', 'first', 2, Infinity, (db, key, value, ...options) => set(db, key, value, options)],
  MSET: ['write', 'pairs', 2, Infinity, setMany],
  SETNX: ['write', 'first', 2, 2, (db, key, value) => Number(set(db, key, value, ['NX']) !== null)],
  SETEX: ['write', 'first', 3, 3, (db, key, ttl, value) => set(db, key, value, ['EX', ttl], 'setex')],
  PSETEX: ['write', 'first', 3, 3, (db, key, ttl, value) => set(db, key, value, ['PX', ttl], 'psetex')],
  GETSET: ['write', 'first', 2, 2, (db, key, value) => set(db, key, value, ['GET'])],
  GETDEL: ['write', 'first', 1, 1, take],
  INCR: ['write', 'first', 1, 1, (db, key) => increment(db, key, 1)],
  DECR: ['write', 'first', 1, 1, (db, key) => increment(db, key, -1)],
  INCRBY: ['write', 'first', 2, 2, (db, key, amount) => increment(db, key, parseInteger(amount))],
  DECRBY: ['write', 'first', 2, 2, (db, key, amount) => increment(db, key, -parseInteger(amount))],
}

const EXCLUSIVE_OPTIONS = [['NX', 'XX'], ['EX', 'PX', 'KEEPTTL'], ['GET']]

function set(db: Keyspace, key: string, value: string, options: string[], command = 'set'): RawReply {
  const { flags, ttlMs } = parseSetOptions(options)
  if (ttlMs !== null && ttlMs <= 0) failCommand(`invalid expire time in '${command}' command`)
  const expiresAt = ttlMs === null ? null : requireSafe(db.now + ttlMs)
  const previous = flags.has('GET') ? db.read(key, 'string') : null
  if (flags.has(db.find(key) === undefined ? 'XX' : 'NX')) return previous
  db.write(key, { type: 'string', value }, flags.has('KEEPTTL') ? undefined : expiresAt)
  return flags.has('GET') ? previous : OK
}

function parseSetOptions(options: readonly string[]): { flags: Set<string>; ttlMs: number | null } {
  const flags = new Set<string>()
  let ttl: string | null = null
  const words = options.values()
  for (const word of words) {
    const flag = word.toUpperCase()
    const group = EXCLUSIVE_OPTIONS.find((names) => names.includes(flag)) ?? refuse(`SET ... ${word}`)
    if (group.some((other) => other !== flag && flags.has(other))) failCommand('syntax error')
    if (flag === 'EX' || flag === 'PX') ttl = words.next().value ?? failCommand('syntax error')
    flags.add(flag)
  }
  const unitMs = flags.has('EX') ? 1000 : 1
  return { flags, ttlMs: ttl === null ? null : parseInteger(ttl) * unitMs }
}

function setMany(db: Keyspace, ...args: string[]): RawReply {
  for (const [key, value] of parsePairs('MSET', args)) set(db, key, value, [])
  return OK
}

function readIfString(db: Keyspace, key: string): string | null {
  const content = db.find(key)?.content
  return content?.type === 'string' ? content.value : null
}

function take(db: Keyspace, key: string): string | null {
  const value = db.read(key, 'string')
  db.remove(key)
  return value
}

function increment(db: Keyspace, key: string, amount: number): number {
  const sum = requireSafe(parseInteger(db.read(key, 'string') ?? '0') + amount)
  db.write(key, { type: 'string', value: String(sum) })
  return sum
}
