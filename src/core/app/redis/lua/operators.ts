/** The operators of Lua, including indexing. */
import { byText } from '../../../base/canonical.ts'
import { countBytes } from '../arguments.ts'
import { enforceLimit } from '../limits.ts'
import { formatNumber } from './formatNumber.ts'
import {
  coerceNumber,
  failScript,
  isTruthy,
  type LuaValue,
  listElements,
  nameType,
  refuseLua,
  requireFinite,
} from './values.ts'

type Binary = (left: LuaValue, right: LuaValue) => LuaValue

export const UNARY_OPERATORS: { readonly [operator: string]: (value: LuaValue) => LuaValue } = {
  not: (value) => !isTruthy(value),
  '-': (value) => -requireNumber(value),
  '#': measureLength,
}

export const BINARY_OPERATORS: { readonly [operator: string]: Binary } = {
  '+': defineArithmetic((a, b) => a + b),
  '-': defineArithmetic((a, b) => a - b),
  '*': defineArithmetic((a, b) => a * b),
  '/': defineArithmetic((a, b) => a / b),
  '%': defineArithmetic((a, b) => a - Math.floor(a / b) * b),
  '..': concatenate,
  '==': (a, b) => a === b,
  '~=': (a, b) => a !== b,
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(b, a) < 0,
  '>=': (a, b) => compare(b, a) <= 0,
}

export function readIndex(table: LuaValue, key: LuaValue): LuaValue {
  if (table instanceof Map) return table.get(key) ?? null
  if (typeof table !== 'string') failOperation('index', table)
  // Indexing a string looks in the string library, which has no fields with these names.
  return typeof key !== 'string' || key === 'err' || key === 'ok' ? null : refuseLua(`string.${key}`)
}

export function writeIndex(table: LuaValue, key: LuaValue, value: LuaValue): void {
  if (!(table instanceof Map)) failOperation('index', table)
  if (key === null) failScript('table index is nil')
  if (value === null) table.delete(key)
  else table.set(key, value)
}

function defineArithmetic(operate: (a: number, b: number) => number): Binary {
  return (a, b) => requireFinite(operate(requireNumber(a), requireNumber(b)))
}

function requireNumber(value: LuaValue): number {
  return coerceNumber(value) ?? failOperation('perform arithmetic on', value)
}

function concatenate(left: LuaValue, right: LuaValue): string {
  const text = requireText(left) + requireText(right)
  enforceLimit('characters', text.length)
  return text
}

function requireText(value: LuaValue): string {
  if (typeof value === 'number') return formatNumber(value)
  return typeof value === 'string' ? value : failOperation('concatenate', value)
}

function compare(a: LuaValue, b: LuaValue): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b
  // Strings follow the server's locale, so only the order of digits is predictable.
  if (typeof a === 'string' && typeof b === 'string')
    return a === b || /^\d*$/.test(a + b) ? byText(a, b) : refuseLua(`"${a}" < "${b}"`)
  const [left, right] = [nameType(a), nameType(b)]
  failScript(`attempt to compare ${left === right ? `two ${left} values` : `${left} with ${right}`}`)
}

function measureLength(value: LuaValue): number {
  if (typeof value === 'string') return countBytes(value)
  if (!(value instanceof Map)) failOperation('get length of', value)
  const { length } = listElements(value)
  const hasHole = [...value.keys()].some((key) => typeof key === 'number' && key > length)
  return hasHole ? refuseLua('#{..., nil, ...}') : length
}

function failOperation(operation: string, value: LuaValue): never {
  failScript(`attempt to ${operation} a ${nameType(value)} value`)
}
