/** The commands that apply to a key of any type, or to none. */
import { refuse } from '../refusal.ts'
import { parseInteger, requireSafe } from './arguments.ts'
import type { CommandTable } from './commandTable.ts'
import type { Keyspace } from './keyspace.ts'

export const KEY_COMMANDS: CommandTable = {
  PING: ['read', 'none', 0, 1, (_, message) => message ?? { status: 'PONG' }],
  DEL: ['write', 'all', 1, Infinity, removeKeys],
  UNLINK: ['write', 'all', 1, Infinity, removeKeys],
  EXISTS: ['read', 'all', 1, Infinity, (db, ...keys) => keys.filter((key) => db.find(key)).length],
  EXPIRE: ['write', 'first', 2, Infinity, (db, key, ttl, ...rest) => expire(db, 'EXPIRE', key, ttl, rest)],
  PEXPIRE: ['write', 'first', 2, Infinity, (db, key, ttl, ...rest) => expire(db, 'PEXPIRE', key, ttl, rest)],
  PERSIST: ['write', 'first', 1, 1, persist],
  TTL: ['read', 'first', 1, 1, (db, key) => readTtl(db, key, 1000)],
  PTTL: ['read', 'first', 1, 1, (db, key) => readTtl(db, key, 1)],
}

function removeKeys(db: Keyspace, ...keys: string[]): number {
  return keys.filter((key) => db.remove(key)).length
}

function expire(db: Keyspace, command: string, key: string, ttl: string, options: string[]): number {
  const condition = options.join(' ').toUpperCase()
  if (options.length > 0 && condition !== 'NX' && condition !== 'XX') refuse(`${command} ... ${condition}`)
  const expiresAt = requireSafe(db.now + parseInteger(ttl) * (command === 'EXPIRE' ? 1000 : 1))
  const entry = db.find(key)
  if (entry === undefined || condition === (entry.expiresAt === null ? 'XX' : 'NX')) return 0
  if (expiresAt > db.now) db.write(key, entry.content, expiresAt)
  else db.remove(key)
  return 1
}

function persist(db: Keyspace, key: string): number {
  const entry = db.find(key)
  if (entry === undefined || entry.expiresAt === null) return 0
  db.write(key, entry.content, null)
  return 1
}

function readTtl(db: Keyspace, key: string, unitMs: number): number {
  const entry = db.find(key)
  if (entry === undefined) return -2
  if (entry.expiresAt === null) return -1
  const ttl = Math.round((entry.expiresAt - db.now) / unitMs)
  db.ttlUnitsMs.add(unitMs)
  // The reply drops by one at this time, which matters to code that expects the TTL that it has just set.
  if (ttl > 0) db.deadlines.add(entry.expiresAt - Math.ceil((ttl - 0.5) * unitMs) + 1)
  return ttl
}
