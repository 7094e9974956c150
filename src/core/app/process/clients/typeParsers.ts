/** Simulates `pg.types`, with which an application chooses how a `bigint` or a `numeric` becomes a value. */
import type { QueryResult } from '../../postgres/workingCopy.ts'
import { type EventLoop, getLoop } from '../eventLoop.ts'
import { refuseUse } from './surface.ts'

type Parser = (text: string) => unknown

/** The types whose parser can be replaced, because the simulated server returns their text. */
const DECIMALS = { INT8: 20, NUMERIC: 1700 }
/** No simulated query returns one of these, so their parsers never run. */
const ABSENT = {
  BYTEA: 17,
  JSON: 114,
  FLOAT4: 700,
  FLOAT8: 701,
  MONEY: 790,
  DATE: 1082,
  TIME: 1083,
  INTERVAL: 1186,
}

export const BUILTINS = { ...DECIMALS, ...ABSENT }

const parsers = new WeakMap<EventLoop, Map<number, Parser>>()

/** The arguments after `oid` are a parser, or a format and a parser. */
export function setTypeParser(oid: number, ...args: unknown[]): void {
  const loop = getLoop()
  const parser = args.at(-1)
  if (args[0] === 'binary') return
  if (!Object.values(BUILTINS).includes(Number(oid)) || typeof parser !== 'function')
    refuseUse(`pg.types.setTypeParser(${oid})`)
  if (loop.role !== 'loading') loop.noteSharedState()
  parsers.set(loop, (parsers.get(loop) ?? new Map()).set(Number(oid), parser))
}

/** Returns the rows after the process's parsers. As in `pg`, none of them sees a NULL. */
export function parseRows({ rows, decimals = {} }: QueryResult): readonly object[] {
  const own = parsers.get(getLoop())
  if (own === undefined) return rows
  const parse = ([column, value]: [string, unknown]): [string, unknown] => {
    const parser = own.get(DECIMALS[decimals[column] === 'bigint' ? 'INT8' : 'NUMERIC'])
    return [
      column,
      parser && value !== null && Object.hasOwn(decimals, column) ? parser(String(value)) : value,
    ]
  }
  return rows.map((row) => Object.fromEntries(Object.entries(row).map(parse)))
}
