/** The values of Lua 5.1, with their implicit conversions. */
import { data, sentence } from '../../../base/text/localizableText.ts'
import { refuse } from '../../refusal.ts'
import { failCommand, refuseValue } from '../arguments.ts'

/** `null` is nil, which a table never stores. Numbers are always finite. */
export type LuaValue = null | boolean | number | string | LuaTable
export type LuaTable = Map<LuaValue, LuaValue>

export function isTruthy(value: LuaValue): boolean {
  return value !== null && value !== false
}

export function nameType(value: LuaValue): string {
  if (value === null) return 'nil'
  return value instanceof Map ? 'table' : typeof value
}

/** Returns null for a value that isn't numeric. */
export function coerceNumber(value: LuaValue): number | null {
  if (typeof value === 'number') return value
  if (typeof value !== 'string') return null
  if (/^\s*[-+]?(?:0x|inf|nan)|\0/i.test(value)) refuseValue(value)
  const isDecimal = /^[ \t-\r]*[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?[ \t-\r]*$/i.test(value)
  return isDecimal ? requireFinite(Number(value)) : null
}

export function requireFinite(number: number): number {
  return Number.isFinite(number) ? number : refuseValue(String(number))
}

/** Returns the elements before the first nil. */
export function listElements(table: LuaTable): LuaValue[] {
  const elements: LuaValue[] = []
  for (let i = 1; table.has(i); i++) elements.push(table.get(i) ?? null)
  return elements
}

/** The real message also has a line, the name of the variable and the script's digest. */
export function failScript(problem: string): never {
  failCommand(`user_script: ${problem}`)
}

export function refuseLua(construct: string): never {
  refuse(sentence`${data(construct)} in a Lua script`)
}
