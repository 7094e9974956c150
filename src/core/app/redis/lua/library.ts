/** The functions that a script may call. Each returns exactly one value. */
import { ServerError } from '../../simulatedServer.ts'
import { failCommand, requireSafe } from '../arguments.ts'
import { formatNumber, formatShortest } from './formatNumber.ts'
import type { ScriptHost } from './frame.ts'
import { convertToLua } from './replies.ts'
import { coerceNumber, failScript, type LuaValue, nameType, refuseLua } from './values.ts'

type Builtin = readonly [
  maxArguments: number,
  call: (args: readonly LuaValue[], host: ScriptHost) => LuaValue,
]

export const LIBRARY: { readonly [name: string]: Builtin } = {
  'redis.call': [Infinity, callRedis],
  'redis.pcall': [Infinity, callProtected],
  'redis.error_reply': [1, ([text = null]) => makeError(text)],
  'redis.status_reply': [1, ([text = null]) => makeStatus(text)],
  tonumber: [1, ([value = null]) => coerceNumber(value)],
  tostring: [1, ([value = null]) => formatValue(value)],
  type: [1, ([value = null]) => nameType(value)],
  'math.min': defineMath('min', Infinity, Math.min),
  'math.max': defineMath('max', Infinity, Math.max),
  'math.floor': defineMath('floor', 1, Math.floor),
  'math.ceil': defineMath('ceil', 1, Math.ceil),
}

/** `index` counts from 0, although the message counts from 1. */
export function failArgument(name: string, index: number, expected: string, value: LuaValue): never {
  failScript(`bad argument #${index + 1} to '${name}' (${expected} expected, got ${nameType(value)})`)
}

function callRedis(args: readonly LuaValue[], host: ScriptHost): LuaValue {
  return convertToLua(host.call(args.map((value) => formatArgument(value, host))))
}

/** Catches only the errors of the real server, so a refusal still stops the check. */
function callProtected(args: readonly LuaValue[], host: ScriptHost): LuaValue {
  try {
    return callRedis(args, host)
  } catch (thrown) {
    if (thrown instanceof ServerError) return new Map([['err', thrown.failure.message]])
    throw thrown
  }
}

function formatArgument(value: LuaValue, host: ScriptHost): string {
  if (typeof value === 'string') return value
  if (typeof value !== 'number') failCommand('Lua redis lib command arguments must be strings or integers')
  if (Number.isInteger(value)) return formatNumber(requireSafe(value), 17)
  return host.chooseByVersion(formatShortest(value), formatNumber(value, 17))
}

function formatValue(value: LuaValue): string {
  if (value instanceof Map) refuseLua('tostring({...})')
  return typeof value === 'number' ? formatNumber(value) : String(value ?? 'nil')
}

/** The first of several words is the error's code, and a single word gets the default code. */
function makeError(text: LuaValue): LuaValue {
  if (typeof text !== 'string') refuseLua(`redis.error_reply(${nameType(text)})`)
  const message = text.replace(/^-/, '')
  return new Map([['err', message.includes(' ') ? message : `ERR ${message}`]])
}

function makeStatus(text: LuaValue): LuaValue {
  return typeof text === 'string'
    ? new Map([['ok', text]])
    : refuseLua(`redis.status_reply(${nameType(text)})`)
}

function defineMath(name: string, maxArguments: number, compute: (...numbers: number[]) => number): Builtin {
  const requireNumber = (value: LuaValue, i: number) =>
    coerceNumber(value) ?? failArgument(name, i, 'number', value)
  return [maxArguments, (args) => compute(...args.map(requireNumber))]
}
