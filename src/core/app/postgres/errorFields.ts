/** Builds the fields that PostgreSQL adds to the error of a violated constraint. */
import type { Failure } from '../simulatedServer.ts'
import type { Table } from '../sql/plan.ts'
import { formatTime } from '../sql/values/times.ts'
import type { SqlType, Tuple } from '../sql/values/types.ts'

type Fields = Omit<Failure, 'code' | 'message'>

export function describeViolation({ name }: Table, detail: string, subject: Fields): Fields {
  return { ...subject, schema: 'public', table: name, detail }
}

/** Returns text such as `Key (email)=(ann@example.com)`. */
export function describeKey(
  columns: readonly { readonly name: string; readonly type: SqlType }[],
  key: Tuple,
): string {
  return `Key (${columns.map(({ name }) => name).join(', ')})=(${formatValues(columns, key)})`
}

export function describeFailingRow({ columns }: Table, tuple: Tuple): string {
  return `Failing row contains (${formatValues(columns, tuple)}).`
}

function formatValues(columns: readonly { readonly type: SqlType }[], values: Tuple): string {
  const format = (value: Tuple[number], i: number): string => {
    if (typeof value === 'boolean') return value ? 't' : 'f'
    return value !== null && columns[i]!.type.category === 'time' ? formatTime(Number(value)) : String(value)
  }
  return values.map(format).join(', ')
}
