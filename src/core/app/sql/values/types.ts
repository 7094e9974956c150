/** The SQL types, and the JavaScript values that stand for theirs. */
import type { Refusal } from '../../refusal.ts'

/**
 * `bigint` and `numeric` are decimal strings, and `jsonb` is its canonical text. Timestamps and intervals are numbers
 * of milliseconds.
 */
export type Value = string | number | boolean | null
export type Present = Exclude<Value, null>

/** One version of a row. It is never changed in place. */
export type Tuple = readonly Value[]

export interface SqlType {
  readonly name: string
  readonly category:
    | 'number'
    | 'string'
    | 'boolean'
    | 'time'
    | 'interval'
    | 'uuid'
    | 'jsonb'
    | 'enum'
    | 'unknown'
  /** Within a category, a mixed expression gets the type with the higher rank. */
  readonly rank?: number
  /** The width of an integer. */
  readonly bits?: number
  /** The labels of an enum, in their order. */
  readonly labels?: readonly string[]
  /** Set for a type that we don't simulate. A statement that reads or assigns such a column throws it. */
  readonly refusal?: Refusal
}

/** A type as a column or a cast states it, such as `numeric(6, 2)`. */
export interface SizedType {
  readonly type: SqlType
  readonly modifiers: readonly number[]
}

export const SMALLINT: SqlType = { name: 'smallint', category: 'number', rank: 1, bits: 16 }
export const INTEGER: SqlType = { name: 'integer', category: 'number', rank: 2, bits: 32 }
export const BIGINT: SqlType = { name: 'bigint', category: 'number', rank: 3, bits: 64 }
export const NUMERIC: SqlType = { name: 'numeric', category: 'number', rank: 4 }
/** Only a function or an operator yields this type. Its values are JavaScript's numbers. */
export const DOUBLE: SqlType = { name: 'double precision', category: 'number', rank: 5 }
export const VARCHAR: SqlType = { name: 'character varying', category: 'string' }
export const TEXT: SqlType = { name: 'text', category: 'string' }
export const BOOLEAN: SqlType = { name: 'boolean', category: 'boolean' }
export const TIMESTAMP: SqlType = { name: 'timestamp without time zone', category: 'time', rank: 1 }
export const TIMESTAMPTZ: SqlType = { name: 'timestamp with time zone', category: 'time', rank: 2 }
export const INTERVAL: SqlType = { name: 'interval', category: 'interval' }
export const UUID: SqlType = { name: 'uuid', category: 'uuid' }
export const JSONB: SqlType = { name: 'jsonb', category: 'jsonb' }
/** A quoted literal, NULL or a parameter has this type until its context gives it another. */
export const UNKNOWN: SqlType = { name: 'unknown', category: 'unknown' }

/** Keyed by the names that the parser reports. */
export const BUILT_IN_TYPES: ReadonlyMap<string, SqlType> = new Map(
  Object.entries({
    int2: SMALLINT,
    int4: INTEGER,
    int8: BIGINT,
    numeric: NUMERIC,
    varchar: VARCHAR,
    text: TEXT,
    bool: BOOLEAN,
    timestamp: TIMESTAMP,
    timestamptz: TIMESTAMPTZ,
    interval: INTERVAL,
    uuid: UUID,
    jsonb: JSONB,
  }),
)

/** Returns the type to which both convert implicitly, or null. */
export function findCommonType(a: SqlType, b: SqlType): SqlType | null {
  if (a === b) return a
  if (a.category !== b.category || a.category === 'enum') return null
  return (b.rank ?? 0) > (a.rank ?? 0) ? b : a
}
