/** The commands on hashes. */
import { countBytes, parseInteger, parsePairs, requireSafe } from './arguments.ts'
import { type CommandTable, OK, type RawReply } from './commandTable.ts'
import { type Keyspace, sortByName } from './keyspace.ts'
import type { Hash } from './state.ts'

export const HASH_COMMANDS: CommandTable = {
  HGET: ['read', 'first', 2, 2, readField],
  HMGET: ['read', 'first', 2, Infinity, (db, key, ...names) => names.map((name) => readField(db, key, name))],
  HGETALL: ['read', 'first', 1, 1, listFields],
  HEXISTS: ['read', 'first', 2, 2, (db, key, name) => Number(readField(db, key, name) !== null)],
  HLEN: ['read', 'first', 1, 1, (db, key) => readHash(db, key).fields.length],
  HSET: ['write', 'first', 3, Infinity, (db, key, ...args) => setFields(db, key, parsePairs('HSET', args))],
  HMSET: ['write', 'first', 3, Infinity, setMany],
  HSETNX: ['write', 'first', 3, 3, setIfAbsent],
  HINCRBY: ['write', 'first', 3, 3, incrementField],
  HDEL: ['write', 'first', 2, Infinity, removeFields],
}

/** The default of `hash-max-listpack-value`. */
const MAX_LISTPACK_BYTES = 64

function readHash(db: Keyspace, key: string): Hash {
  return db.read(key, 'hash') ?? { fields: [], isListpack: true }
}

function readField(db: Keyspace, key: string, name: string): string | null {
  return readHash(db, key).fields.find(([other]) => other === name)?.[1] ?? null
}

function listFields(db: Keyspace, key: string): string[] {
  const { fields, isListpack } = readHash(db, key)
  return (isListpack ? fields : db.chooseOrder(fields)).flat()
}

/** Returns the number of new fields. */
function setFields(db: Keyspace, key: string, changes: Hash['fields']): number {
  const old = readHash(db, key)
  const isListpack = old.isListpack && changes.flat().every((text) => countBytes(text) <= MAX_LISTPACK_BYTES)
  const merged = new Map([...old.fields, ...changes])
  const fields = isListpack ? [...merged] : sortByName(merged)
  db.write(key, { type: 'hash', value: { fields, isListpack } })
  return fields.length - old.fields.length
}

function setMany(db: Keyspace, key: string, ...args: string[]): RawReply {
  setFields(db, key, parsePairs('HMSET', args))
  return OK
}

function setIfAbsent(db: Keyspace, key: string, name: string, value: string): number {
  return readField(db, key, name) === null ? setFields(db, key, [[name, value]]) : 0
}

function incrementField(db: Keyspace, key: string, name: string, amount: string): number {
  const added = parseInteger(amount)
  const sum = requireSafe(
    added + parseInteger(readField(db, key, name) ?? '0', 'hash value is not an integer'),
  )
  setFields(db, key, [[name, String(sum)]])
  return sum
}

function removeFields(db: Keyspace, key: string, ...names: string[]): number {
  const old = readHash(db, key)
  const fields = old.fields.filter(([name]) => !names.includes(name))
  const removed = old.fields.length - fields.length
  if (removed > 0) db.write(key, { type: 'hash', value: { ...old, fields } })
  return removed
}
