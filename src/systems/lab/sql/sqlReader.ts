/** Parses the SQL statements whose effect `judge` can compute, and refuses all others. */

import { catchError } from '../../../core/base/errors.ts'
import { Refusal } from '../refusal.ts'
import { type Expression, ExpressionReader } from './expression.ts'
import { type Cell, type Column, readTable, type Table } from './table.ts'
import { Cursor, type Dialect, splitStatements } from './tokens.ts'

export interface Output {
  /** Null for `COUNT(*)`. */
  readonly column: number | null
  readonly aggregate?: string
}

type Assignment = readonly [column: number, value: Expression]

/** A statement that reads or writes rows. */
export type Access = { readonly table: Table; readonly source: string } & (
  | { readonly verb: 'select'; readonly where: Expression | null; readonly outputs: readonly Output[] }
  | { readonly verb: 'update'; readonly where: Expression | null; readonly sets: readonly Assignment[] }
  | { readonly verb: 'delete'; readonly where: Expression | null }
  | { readonly verb: 'insert'; readonly rows: readonly NewRow[] }
)

export interface NewRow {
  /** Identifies the row if the table has no primary key. */
  readonly serial: number
  readonly values: readonly Expression[]
}

/** `none` touches no rows. `mayCommit` marks a statement that implicitly commits an open transaction. */
export type Statement =
  Access | { readonly verb: 'begin' | 'commit' | 'rollback' | 'none'; readonly mayCommit?: boolean }

const FORMS = {
  SELECT: "SELECT * FROM t WHERE k = 'a' OR v % 2 = 0 FOR UPDATE",
  INSERT: "INSERT INTO t (k, v) VALUES ('a', 1), ('b', 2)",
  UPDATE: "UPDATE t SET v = v + 1 WHERE k = 'a'",
  DELETE: 'DELETE FROM t WHERE v > 1',
  CREATE: 'CREATE TABLE t (k varchar(9) PRIMARY KEY, v int)',
  SET: 'SET TRANSACTION ISOLATION LEVEL SERIALIZABLE, and BEGIN to start a transaction',
  ANY: 'BEGIN, COMMIT, ROLLBACK, SET, SHOW, CREATE TABLE, or a SELECT, INSERT, UPDATE or DELETE on one table',
}

/** Settings that run another statement, move the end of a transaction, or change what a statement does. */
const UNSAFE_SETTING =
  /^[`"]?(?:statement|select|autocommit|completion_type|search_path|schema|sql_mode|sql_select_limit|transform_null_equals)[`"]?$/i
/** Matches a SELECT that only asks for settings. */
const SETTINGS_QUERY = /^SELECT(?:[\s,]*(?:@@[\w.]+|current_setting\s*\('[\w.]+'\)|version\(\)|\d+\b))+$/i
const LOCKS = ['FOR UPDATE', 'FOR NO KEY UPDATE', 'FOR SHARE', 'FOR KEY SHARE', 'LOCK IN SHARE MODE']

/** Reads the requests to one server, in order, because `CREATE TABLE` determines what later ones mean. */
export class SqlReader {
  readonly #tables = new Map<string, Table>()
  #rows = 0

  /** `suffix` distinguishes this server's tables from those of others. */
  constructor(
    readonly dialect: Dialect,
    private readonly suffix = '',
  ) {}

  /** Returns the statements of a request. Throws `Refusal` if it can't read one of them. */
  read(line: string): readonly Statement[] {
    return splitStatements(line, this.dialect).map((tokens, i, all) => {
      const sql = new Cursor(line, tokens, this.dialect)
      const statement = this.#statement(sql)
      sql.expectEnd()
      if (i === all.length - 1 || statement.verb === 'begin' || statement.verb === 'none') return statement
      throw new Refusal(
        `the reply to "${sql.source}" is hidden by the statement after it`,
        'send it on a line of its own. Only BEGIN, SET and CREATE may precede another statement',
        tokens[0]!.offset,
      )
    })
  }

  #statement(sql: Cursor): Statement {
    const isPostgres = this.dialect === 'postgres'
    const verb = sql.take('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'CREATE', 'SET') as keyof typeof FORMS
    sql.example = FORMS[verb ?? 'ANY']
    if (verb === 'SELECT') return SETTINGS_QUERY.test(sql.source) ? skipStatement(sql) : this.#select(sql)
    if (verb === 'INSERT') return this.#insert(sql)
    if (verb === 'UPDATE') return this.#update(sql)
    if (verb === 'CREATE') return this.#create(sql)
    if (verb === 'DELETE') {
      sql.expect('FROM')
      const table = this.#table(sql)
      return { verb: 'delete', table, source: sql.source, where: readWhere(sql, table) }
    }
    if (verb === 'SET') {
      const at = sql.tokens.findIndex(({ text }) => UNSAFE_SETTING.test(text))
      if (at >= 0) throw sql.refusal(`"${sql.tokens[at]!.text}" changes what other statements do`, at)
      return skipStatement(sql, !isPostgres && sql.take('PASSWORD', 'DEFAULT ROLE') !== undefined)
    }
    if (sql.take('SHOW') || (isPostgres && sql.take('LOCK'))) return skipStatement(sql)
    if (sql.take('DROP TABLE IF EXISTS')) {
      if (sql.list(() => sql.name('table')).some((name) => this.#tables.has(name))) throw sql.syntaxError(0)
      return { verb: 'none', mayCommit: !isPostgres }
    }
    if (sql.take('BEGIN NOT ATOMIC')) throw sql.syntaxError(0)
    if (sql.take('BEGIN', 'START TRANSACTION')) return { ...skipStatement(sql), verb: 'begin' }
    const end = sql.take('COMMIT', 'ROLLBACK', ...(isPostgres ? ['END', 'ABORT'] : []))
    if (end === undefined) throw sql.syntaxError()
    sql.take('WORK', ...(isPostgres ? ['TRANSACTION'] : []))
    return { verb: end === 'COMMIT' || end === 'END' ? 'commit' : 'rollback' }
  }

  #create(sql: Cursor): Statement {
    const mayCommit = this.dialect === 'mysql'
    if (sql.take('INDEX', 'UNIQUE INDEX')) return skipStatement(sql, mayCommit)
    sql.expect('TABLE')
    const mayExist = sql.take('IF NOT EXISTS')
    const name = sql.name('table')
    const isKnown = this.#tables.has(name)
    if (isKnown && !mayExist) throw sql.refusal(`the table "${name}" is created twice`, sql.at - 1)
    const table = readTable(sql, { name, label: name + this.suffix }, (column) => readDefault(sql, column))
    if (!isKnown) this.#tables.set(name, table)
    return { verb: 'none', mayCommit }
  }

  #table(sql: Cursor): Table {
    const name = sql.name('table')
    const table = this.#tables.get(name)
    if (table !== undefined) return table
    sql.example = `${FORMS.CREATE}, followed by ${sql.example}`
    throw sql.refusal(`this lab has created no table "${name}"`, sql.at - 1)
  }

  #select(sql: Cursor): Access {
    const from = sql.tokens.findIndex(({ text }) => text.toUpperCase() === 'FROM')
    if (from < 0) throw sql.syntaxError()
    sql.at = from + 1
    const table = this.#table(sql)
    const rest = sql.at
    const reader = new ExpressionReader(sql, table)
    sql.at = 1
    const outputs = sql.list(() => readOutputs(sql, table, reader)).flat()
    if (sql.at !== from) throw sql.syntaxError()
    if (new Set(outputs.map(({ aggregate }) => aggregate === undefined)).size > 1)
      throw sql.refusal('it selects both an aggregate and a column', 1)
    sql.at = rest
    const where = readWhere(sql, table)
    // Results are compared regardless of row order, so ORDER BY is skipped.
    if (sql.take('ORDER BY')) sql.list(() => [sql.skip(), sql.take('ASC', 'DESC')])
    if (sql.take(...LOCKS)) sql.take('NOWAIT')
    return { verb: 'select', table, source: sql.source, where, outputs }
  }

  #insert(sql: Cursor): Access {
    sql.expect('INTO')
    const table = this.#table(sql)
    const { columns } = table
    const [names, constants] = [new ExpressionReader(sql, table), new ExpressionReader(sql, null)]
    const listed = sql.peek() === '(' ? sql.bracketed(() => names.column()) : [...columns.keys()]
    sql.expect('VALUES')
    const rows = sql.list((): NewRow => {
      const { at } = sql
      const given = sql.bracketed((i) => {
        if (i >= listed.length) throw sql.refusal(`there is no column for the value ${sql.peek()}`)
        return constants.value(columns[names.checkColumn(listed[i]!, sql.at)]!)
      })
      const values = columns.map(({ name, type, defaultValue }, position): Expression => {
        const value = given[listed.indexOf(position)]
        const isGenerated =
          defaultValue === undefined &&
          (!value || (this.dialect === 'mysql' && !value.constant && type !== 'text'))
        if (isGenerated && (type !== 'other' || table.key.includes(position)))
          throw sql.refusal(`the server chooses the value of "${name}", so give it explicitly`, at)
        return value ?? { type: 'null', evaluate: () => defaultValue ?? null }
      })
      return { serial: ++this.#rows, values }
    })
    return { verb: 'insert', table, source: sql.source, rows }
  }

  #update(sql: Cursor): Access {
    const table = this.#table(sql)
    const reader = new ExpressionReader(sql, table)
    sql.expect('SET')
    const sets = sql.list((): Assignment => {
      const position = reader.column()
      const column = table.columns[position]!
      if (table.key.includes(position))
        throw sql.refusal(`it changes the primary key "${column.name}"`, sql.at - 1)
      sql.expect('=')
      return [position, reader.value(column)]
    })
    return { verb: 'update', table, source: sql.source, sets, where: readWhere(sql, table) }
  }
}

/** Skips the rest of a statement that touches no row. */
function skipStatement(sql: Cursor, mayCommit = false): Statement {
  sql.at = sql.tokens.length
  return { verb: 'none', mayCommit }
}

function readWhere(sql: Cursor, table: Table): Expression | null {
  return sql.take('WHERE') ? new ExpressionReader(sql, table).condition() : null
}

function readOutputs(sql: Cursor, table: Table, reader: ExpressionReader): readonly Output[] {
  const { at } = sql
  if (sql.take('*')) return table.columns.map((_, i) => ({ column: reader.checkColumn(i, at) }))
  const aggregate = sql.take('COUNT (', 'SUM (', 'MIN (', 'MAX (')?.slice(0, -2)
  const column = aggregate === 'COUNT' && sql.take('*', '1') ? null : reader.column()
  if (aggregate !== undefined) sql.expect(')')
  if (aggregate !== undefined && aggregate !== 'COUNT' && table.columns[column!]!.type === 'text')
    throw sql.refusal(`${aggregate} of text depends on the collation`, at)
  if (sql.take('AS')) sql.name('column')
  return [{ column, ...(aggregate !== undefined && { aggregate }) }]
}

/** Reads a column's default. Returns undefined, and consumes nothing, unless it is a plain constant. */
function readDefault(sql: Cursor, column: Column): Cell | undefined {
  const { at } = sql
  const value = catchError(Refusal, () => new ExpressionReader(sql, null).value(column))
  if (!(value instanceof Refusal) && /^[\w,)]/.test(sql.peek())) return value.constant
  sql.at = at
  return undefined
}
