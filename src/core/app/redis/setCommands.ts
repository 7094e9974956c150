/** The commands on sets. */
import type { CommandTable } from './commandTable.ts'
import type { Keyspace } from './keyspace.ts'

export const SET_COMMANDS: CommandTable = {
  SADD: ['write', 'first', 2, Infinity, addMembers],
  SREM: ['write', 'first', 2, Infinity, removeMembers],
  SISMEMBER: ['read', 'first', 2, 2, (db, key, member) => Number(readSet(db, key).includes(member))],
  SCARD: ['read', 'first', 1, 1, (db, key) => readSet(db, key).length],
  SMEMBERS: ['read', 'first', 1, 1, (db, key) => [...db.chooseOrder(readSet(db, key))]],
}

function readSet(db: Keyspace, key: string): readonly string[] {
  return db.read(key, 'set') ?? []
}

function addMembers(db: Keyspace, key: string, ...members: string[]): number {
  return resize(db, key, [...readSet(db, key), ...members])
}

function removeMembers(db: Keyspace, key: string, ...members: string[]): number {
  const rest = readSet(db, key).filter((member) => !members.includes(member))
  return resize(db, key, rest)
}

/** Returns the change in size. A command that changes nothing doesn't count as a write for `WATCH`. */
function resize(db: Keyspace, key: string, members: readonly string[]): number {
  const value = [...new Set(members)].sort()
  const change = Math.abs(value.length - readSet(db, key).length)
  if (change > 0) db.write(key, { type: 'set', value })
  return change
}
