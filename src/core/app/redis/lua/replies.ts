/** Converts between the replies of Redis and the values of Lua. */
import { fail } from '../../simulatedServer.ts'
import { requireSafe } from '../arguments.ts'
import type { RawReply } from '../commandTable.ts'
import { enforceLimit } from '../limits.ts'
import { countStep, type Frame } from './frame.ts'
import { type LuaValue, listElements, refuseLua } from './values.ts'

const RESP3_FIELDS = ['double', 'big_number', 'verbatim_string', 'map', 'set']

/** A missing value becomes false, so comparing it with nil is a classic bug. */
export function convertToLua(reply: RawReply): LuaValue {
  if (reply === null) return false
  if (Array.isArray(reply)) return new Map(reply.map((item, i) => [i + 1, convertToLua(item)]))
  return typeof reply === 'object' ? new Map([['ok', reply.status]]) : reply
}

/** Follows Redis: a number is truncated, false becomes nil, an array ends at its first nil, and `{err = ...}` fails. */
export function convertToReply(value: LuaValue, frame: Frame, depth = 0): RawReply {
  // A table may contain itself.
  countStep(frame)
  enforceLimit('nesting', depth)
  if (typeof value === 'boolean') return value ? 1 : null
  if (typeof value === 'number') return requireSafe(Math.trunc(value) || 0)
  if (!(value instanceof Map)) return value

  const [error, status] = [value.get('err'), value.get('ok')]
  if (typeof error === 'string') {
    if (depth > 0) refuseLua('return {{err = ...}}')
    fail(error.replace(/ .*/, ''), requireLine(error))
  }
  if (typeof status === 'string') return { status: requireLine(status) }
  for (const field of RESP3_FIELDS) if (value.has(field)) refuseLua(`return {${field} = ...}`)
  return listElements(value).map((element) => convertToReply(element, frame, depth + 1))
}

/** Redis rewrites a status or an error that doesn't fit on a line of its protocol. */
function requireLine(text: string): string {
  return /^$|^-|[\0\r\n]/.test(text) ? refuseLua(JSON.stringify(text)) : text
}
