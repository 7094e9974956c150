/** Maps the field names used by other tools to Jepsen's. */
import type { Json } from '../../base/canonical.ts'

export type Fields = { readonly [name: string]: Json }

/** The aliases of each field, in lowercase and without spaces, hyphens or underscores. */
const ALIASES = {
  type: ['type'],
  process: ['process', 'processid', 'client', 'clientid', 'thread', 'threadid', 'worker', 'session'],
  f: ['f', 'op', 'operation', 'action', 'method', 'function'],
  key: ['key'],
  value: ['value', 'val', 'arg', 'input'],
  time: ['time', 'timestamp', 'ts'],
  start: ['start', 'starttime', 'begin', 'call', 'calltime', 'invoke'],
  end: ['end', 'endtime', 'finish', 'return', 'returntime', 'complete'],
  result: ['result', 'output', 'response'],
  outcome: ['outcome', 'status'],
} as const
const FIELDS = Object.keys(ALIASES) as (keyof typeof ALIASES)[]

/**
 * Returns whether a column name denotes a process or a start time, which identifies a table of operations.
 */
export function isColumn(name: string): boolean {
  return [...ALIASES.process, ...ALIASES.start].some((one) => one === normalizeName(name))
}

function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[\s_-]/g, '')
}

/** Returns the record with each aliased field copied to its standard name. The first matching alias wins. */
export function withNames(record: Fields): Fields {
  if ('type' in record && 'process' in record && 'f' in record) return record
  const given = new Map(Object.entries(record).map(([name, value]) => [normalizeName(name), value]))
  const others = FIELDS.flatMap((field) => {
    const name = field in record ? undefined : ALIASES[field].find((one) => given.has(one))
    return name === undefined ? [] : [[field, given.get(name)!] as const]
  })
  return { ...record, ...Object.fromEntries(others) }
}

/** Normalizes a keyword, which some tools write as `":invoke"` and others capitalize. */
export function normalizeKeyword(given: Json | undefined): Json | undefined {
  return typeof given === 'string' ? given.trim().replace(/^:/, '').toLowerCase() : given
}
