/** Splits a schema into statements, and quotes them in errors. */
import type { Node } from '@pgsql/types'
import { data, sentence } from '../../../base/text/localizableText.ts'
import { exceedLimit, Refusal, reject } from '../../refusal.ts'
import { ServerError } from '../../simulatedServer.ts'
import { MAX_SCHEMA_LENGTH } from '../limits.ts'
import type { ParseSql } from '../parseTree.ts'

export interface SchemaStatement {
  readonly node: Node
  /** Returns its text, or the part between two of the parser's locations. */
  read(from?: number, to?: number): string
}

const MAX_QUOTE_LENGTH = 200

/** Commands for psql, a setting that only new servers have, and one that would hide the tables from appended INSERTs. */
const DUMP_LINES =
  /^(?:\\(?:un)?restrict \w+|SET transaction_timeout = 0;|SELECT pg_catalog\.set_config\('search_path', '', false\);)$/gm

/** Returns SQL that a driver can send, even if `pg_dump` has written it for psql. */
export function adaptDump(schema: string): string {
  if (/^COPY .* FROM stdin;$/m.test(schema))
    reject(sentence`a schema can't contain COPY; run pg_dump with --schema-only, and add rows with INSERT`)
  return schema.replace(DUMP_LINES, '')
}

export function splitSchema(parse: ParseSql, schema: string): SchemaStatement[] {
  if (schema.length > MAX_SCHEMA_LENGTH) exceedLimit(sentence`${MAX_SCHEMA_LENGTH} characters of SQL`)
  const text = adaptDump(schema)
  const parsed = parse(text)
  if ('syntaxError' in parsed)
    throw addQuote(new Refusal('invalid', data(parsed.syntaxError)), findLine(text, parsed.position))
  return parsed.statements.map((node, i) => ({ node, read: (from, to) => parsed.read(i, from, to) }))
}

/** `position` counts code points from 0. */
export function findLine(text: string, position: number): string {
  const before = [...text.trimEnd()].slice(0, position).join('')
  return text.slice(before.lastIndexOf('\n') + 1).split('\n')[0]!
}

export function quoteSql(sql: string): string {
  const line = sql.replace(/\s+/g, ' ').trim()
  return line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH)}…` : line
}

function addQuote({ kind, localizable }: Refusal, sql: string): Refusal {
  return new Refusal(kind, sentence`${localizable}, in: ${data(quoteSql(sql))}`)
}

/** Adds the statement to any error of `work`. */
export function quoteErrors(statement: SchemaStatement, work: () => void): void {
  try {
    work()
  } catch (error) {
    const cause = error instanceof ServerError ? new Refusal('invalid', data(error.failure.message)) : error
    throw cause instanceof Refusal ? addQuote(cause, statement.read()) : cause
  }
}

/** Returns the refusal for a definition, which is thrown once a statement depends on that definition. */
export function describeUnsupported(sql: string): Refusal {
  const text = sentence`the simulation doesn't support this part of the schema: ${data(quoteSql(sql))}`
  return new Refusal('unsupported', text)
}

/** Returns null if `define` needs something that we don't simulate. Its other errors are thrown. */
export function tryDefining<Result>(define: () => Result): Result | null {
  try {
    return define()
  } catch (error) {
    if (error instanceof Refusal && error.kind === 'unsupported') return null
    throw error
  }
}
