/** The commands on lists, apart from those that block. */
import { refuse } from '../refusal.ts'
import { failCommand, parseInteger } from './arguments.ts'
import type { CommandTable } from './commandTable.ts'
import type { Keyspace } from './keyspace.ts'

export const LIST_COMMANDS: CommandTable = {
  LPUSH: ['write', 'first', 2, Infinity, (db, key, ...items) => push(db, key, 'LEFT', items)],
  RPUSH: ['write', 'first', 2, Infinity, (db, key, ...items) => push(db, key, 'RIGHT', items)],
  LPOP: ['write', 'first', 1, 2, (db, key, count) => popOne(db, key, 'LEFT', count)],
  RPOP: ['write', 'first', 1, 2, (db, key, count) => popOne(db, key, 'RIGHT', count)],
  LLEN: ['read', 'first', 1, 1, (db, key) => readList(db, key).length],
  LRANGE: ['read', 'first', 3, 3, readRange],
  LREM: ['write', 'first', 3, 3, (db, key, count, item) => removeItems(db, key, parseInteger(count), item)],
  LMOVE: ['write', 'firstTwo', 4, 4, move],
  RPOPLPUSH: ['write', 'firstTwo', 2, 2, (db, source, target) => move(db, source, target, 'RIGHT', 'LEFT')],
}

type Side = 'LEFT' | 'RIGHT'

function parseSide(word: string): Side {
  const side = word.toUpperCase()
  return side === 'LEFT' || side === 'RIGHT' ? side : failCommand('syntax error')
}

function readList(db: Keyspace, key: string): readonly string[] {
  return db.read(key, 'list') ?? []
}

function readRange(db: Keyspace, key: string, start: string, stop: string): string[] {
  const [first, last] = [parseInteger(start), parseInteger(stop)]
  return readList(db, key).slice(first, last === -1 ? undefined : last + 1)
}

function push(db: Keyspace, key: string, side: Side, items: readonly string[]): number {
  const list = readList(db, key)
  const value = side === 'LEFT' ? [...items.toReversed(), ...list] : [...list, ...items]
  db.write(key, { type: 'list', value })
  return value.length
}

function popOne(db: Keyspace, key: string, side: Side, count: string | undefined): string | null {
  return count === undefined ? pop(db, key, side) : refuse(`${side === 'LEFT' ? 'LPOP' : 'RPOP'} key count`)
}

function pop(db: Keyspace, key: string, side: Side): string | null {
  const value = [...readList(db, key)]
  const item = side === 'LEFT' ? value.shift() : value.pop()
  if (item === undefined) return null
  db.write(key, { type: 'list', value })
  return item
}

function move(db: Keyspace, source: string, target: string, fromWord: string, toWord: string): string | null {
  const [from, to] = [parseSide(fromWord), parseSide(toWord)]
  const item = readList(db, source).at(from === 'LEFT' ? 0 : -1)
  if (item === undefined) return null
  // Pushing first loses nothing if the target has the wrong type, and preserves the TTL of a rotated list.
  push(db, target, to, [item])
  return pop(db, source, from)
}

/** A negative count removes from the tail, and zero removes every match. */
function removeItems(db: Keyspace, key: string, count: number, item: string): number {
  const list = readList(db, key)
  const matches = [...list.keys()].filter((i) => list[i] === item)
  const removed = count > 0 ? matches.slice(0, count) : matches.slice(count)
  if (removed.length > 0) db.write(key, { type: 'list', value: list.filter((_, i) => !removed.includes(i)) })
  return removed.length
}
