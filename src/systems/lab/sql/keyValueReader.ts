/** Translates simple key-value SQL into register reads and writes, without knowing the schema. */
import type { Meaning } from '../serverKind.ts'
import type { Dialect } from './tokens.ts'

const WHERE_KEY = String.raw`WHERE \w+ ?= ?'?(\w+)'?`
const SELECT = new RegExp(String.raw`^SELECT \w+ FROM (\w+) ${WHERE_KEY}(?: FOR (?:UPDATE|SHARE))?$`, 'i')
const UPDATE = new RegExp(
  String.raw`^UPDATE (\w+) SET \w+ ?= ?(-?\d+|'\w*') ${WHERE_KEY}(?: AND \w+ ?= ?'?\w+'?)?$`,
  'i',
)
const PAIR = String.raw`\('?(\w+)'?, ?(-?\d+|'\w*')\)`
const INSERT = new RegExp(String.raw`^INSERT INTO (\w+) VALUES ${PAIR}(?:, ?${PAIR})*$`, 'i')
/** Matches statements that look harmless, but run another statement or change where transactions end. */
const UNSAFE =
  /^(?:SET STATEMENT |SET .*(?:autocommit|completion_type)|(?:SET|CREATE) .*\bSELECT\b|BEGIN NOT ATOMIC)/i
/** MariaDB and MySQL commit the open transaction before they create a table or change an account. */
const COMMITS = /^(?:CREATE|SET (?:PASSWORD|DEFAULT ROLE))\b/i

/** Reads the statements that treat a table as keys and values. */
export class KeyValueReader {
  /** The table in which each key first appeared. In any other table, its register is `KEY of TABLE`. */
  readonly #firstTables = new Map<string, string>()

  /** Returns null for a statement of any other form. */
  read(statement: string, dialect: Dialect, server: string): Meaning | null {
    const text = statement.replace(/\s+/g, ' ').replace(/ ?;$/, '')
    if (text.includes(';') || UNSAFE.test(text)) return null
    if (/^(?:BEGIN|START TRANSACTION)\b/i.test(text)) return { f: 'begin' }
    if (/^COMMIT$/i.test(text)) return { f: 'commit' }
    if (/^ROLLBACK$/i.test(text)) return { f: 'rollback' }
    if (/^(?:CREATE TABLE \w+ ?\(|SHOW |SELECT @@\w+$|SET )/i.test(text))
      return { f: 'none', mayCommit: dialect === 'mysql' && COMMITS.test(text) }
    const [select, update] = [SELECT.exec(text), UPDATE.exec(text)]
    const table = (select ?? update ?? INSERT.exec(text))?.[1]
    if (table === undefined) return null
    const register = (key: string): string => this.#register(key, `${table.toLowerCase()} on ${server}`)
    if (select) return { f: 'read', key: register(select[2]!) }
    const pairs = update ? [['', update[3], update[2]]] : [...text.matchAll(new RegExp(PAIR, 'g'))]
    const entries = pairs.map(([, key, value]) => [register(key!), value!.replaceAll("'", '')])
    return { f: 'write', values: Object.fromEntries(entries) }
  }

  #register(key: string, table: string): string {
    if (!this.#firstTables.has(key)) this.#firstTables.set(key, table)
    return this.#firstTables.get(key) === table ? key : `${key} of ${table}`
  }
}
