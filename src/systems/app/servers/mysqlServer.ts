/** A private MySQL or MariaDB: how it is started, reset, and asked who waits. */
import type { Socket } from 'node:net'
import type { Connection } from 'mysql2/promise'
import { type PrivateServer, startPrivateServer } from '../../lab/privateServer.ts'
import { addBundledDriver } from '../gates/installGates.ts'
import { findDifference, matchAnyName, type SqlServer } from '../gates/sqlServer.ts'
import type { Call, Session } from '../runtime/call.ts'
import { waitAtMost } from '../runtime/realTime.ts'

interface Table {
  /** Its quoted name, with its database. */
  readonly name: string
  /** Its quoted columns, apart from the generated ones. */
  readonly columns: string
  readonly nextId: number | null
}

const SETTINGS = `SET GLOBAL innodb_flush_log_at_trx_commit = 0, GLOBAL innodb_lock_wait_timeout = 3600,
  GLOBAL innodb_file_per_table = OFF, GLOBAL sync_binlog = 0,
  SESSION foreign_key_checks = 0, SESSION lock_wait_timeout = 10, SESSION group_concat_max_len = 1000000,
  SESSION sql_mode = 'NO_AUTO_VALUE_ON_ZERO'`

const isOwn = (column: string): string =>
  `${column} NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'splitbrain')`
const quote = (column: string): string => `CONCAT('\`', REPLACE(${column}, '\`', '\`\`'), '\`')`

const LIST_TABLES = `
  SELECT CONCAT(${quote('t.table_schema')}, '.', ${quote('t.table_name')}) AS name, t.auto_increment AS nextId,
    (SELECT GROUP_CONCAT(${quote('c.column_name')} ORDER BY c.ordinal_position) FROM information_schema.columns c
     WHERE c.table_schema = t.table_schema AND c.table_name = t.table_name
       AND c.extra NOT RLIKE '(VIRTUAL|STORED) GENERATED') AS columns
  FROM information_schema.tables t WHERE t.table_type = 'BASE TABLE' AND ${isOwn('t.table_schema')} ORDER BY 1`
const LIST_TRIGGERS = `
  SELECT ${quote('trigger_schema')} AS home, ${quote('trigger_name')} AS name FROM information_schema.triggers
  WHERE event_manipulation = 'INSERT' AND ${isOwn('trigger_schema')} ORDER BY action_order`
const LIST_WRITERS = `SELECT routine_name AS name FROM information_schema.routines WHERE ${isOwn('routine_schema')}`
const WAITS_FOR_TABLE = /^Waiting for (?:.*metadata|global read|table level) lock$/
const WAITS_IN_INNODB = /^LOCK WAIT[\s\S]*?thread id (\d+)/m
const HAS_INNODB_LOCKS = /[1-9]\d* lock struct[\s\S]*?thread id (\d+)/
/** MySQL looks for deadlocks in the background, whereas MariaDB does before a statement waits. */
const DEADLOCK_SEARCH_MS = 20

/** Imports our own copy of `mysql2`, and registers it with the gates. */
export async function loadMysql(): Promise<typeof import('mysql2')> {
  const { default: mysql } = await import('mysql2')
  // Its types declare these classes as interfaces.
  const { Connection, Pool } = mysql as unknown as Record<'Connection' | 'Pool', { prototype: object }>
  addBundledDriver({ mysqlConnection: Connection, mysqlPool: Pool })
  return mysql
}

export class MysqlServer implements SqlServer {
  readonly choosesVictim = true
  writers: RegExp | null = null
  readonly version: string
  readonly url: string
  private tables: readonly Table[] = []
  private checksums = new Map<string, unknown>()
  /** A refill must not fire the application's triggers, and MySQL can't turn them off. */
  private triggers: { readonly drop: string; readonly create: string }[] = []
  /** The statements since the last reset that may have written. Even a rollback leaves traces, such as a used id. */
  private writes = new Set<string>()

  private constructor(
    readonly name: string,
    readonly address: PrivateServer['address'],
    version: string,
    private readonly client: Connection,
  ) {
    this.version = version
    this.url = `mysql://lab:${address.password}@${address.host}:${address.port}/lab`
  }

  static async start(name: string, isolation: string | undefined): Promise<MysqlServer> {
    const [mysql, { address, version }] = await Promise.all([loadMysql(), startPrivateServer('mysql')])
    const login = { user: 'lab', database: 'lab', multipleStatements: true, allowPublicKeyRetrieval: true }
    const connection = mysql.createConnection({ ...address, ...login }).on('error', () => {})
    const client = connection.promise()
    await client.query(SETTINGS)
    if (version.startsWith('MySQL')) await client.query('SET SESSION information_schema_stats_expiry = 0')
    if (isolation !== undefined) await client.query(`SET GLOBAL TRANSACTION ISOLATION LEVEL ${isolation}`)
    ;(Reflect.get(connection, 'stream') as Socket).unref()
    return new MysqlServer(name, address, version, client)
  }

  noteWrite(sql: string): void {
    this.writes.add(sql.toLowerCase())
  }

  async save(): Promise<void> {
    await this.forget()
    this.tables = await this.select<Table>(LIST_TABLES)
    this.writers = matchAnyName((await this.select<{ name: string }>(LIST_WRITERS)).map(({ name }) => name))
    this.triggers = []
    for (const { home, name } of await this.select<{ home: string; name: string }>(LIST_TRIGGERS)) {
      const [shown] = await this.select<Record<string, string>>(`SHOW CREATE TRIGGER ${home}.${name}`)
      const mode = `SET SESSION sql_mode = '${shown!['sql_mode']}'`
      const create = `USE ${home}; ${mode}; ${shown!['SQL Original Statement']}`
      this.triggers.push({ drop: `DROP TRIGGER ${home}.${name}`, create })
    }
    const copies = this.tables.map(
      ({ name, columns }, i) => `CREATE TABLE splitbrain.seed${i} AS SELECT ${columns} FROM ${name}`,
    )
    await this.client.query(['CREATE DATABASE splitbrain', ...copies].join('; '))
    this.checksums = await this.readChecksums(this.tables)
    await this.refill(this.tables)
  }

  async reset(): Promise<void> {
    const [writes, checksums] = [[...this.writes].join(' '), await this.readChecksums(this.tables)]
    // A trigger or a routine may write to any table.
    const mayWriteAny = writes !== '' && (this.triggers.length > 0 || this.writers?.test(writes) === true)
    const isWritten = ({ name }: Table): boolean =>
      mayWriteAny ||
      checksums.get(name) !== this.checksums.get(name) ||
      writes.includes(name.split('`.`')[1]!.slice(0, -1).toLowerCase())
    await this.refill(this.tables.filter(isWritten))
  }

  async fingerprint(): Promise<string> {
    return [...(await this.readChecksums(this.tables)).values()].join()
  }

  async findUnrestored(): Promise<string | null> {
    const checksums = await this.readChecksums(await this.select<Table>(LIST_TABLES))
    return findDifference(this.checksums, checksums)?.replaceAll('`', '') ?? null
  }

  async forget(): Promise<void> {
    await this.client.query('DROP DATABASE IF EXISTS splitbrain')
  }

  /** The server doesn't say who holds a lock, so the answer names every other session that may. */
  async findBlockers(calls: readonly Call[], sessions: readonly Session[]): Promise<Session[][] | null> {
    const transactions = await this.listTransactions()
    if (!(await this.areWaiting(calls, transactions))) return null
    if (calls.length > 1 && this.version.startsWith('MySQL')) {
      await waitAtMost(DEADLOCK_SEARCH_MS)
      if (!(await this.areWaiting(calls, await this.listTransactions()))) return null
    }
    return calls.map(({ session }) => {
      const others = sessions.filter((other) => other !== session && other.mayHoldLocks)
      if (!isListed(session!, transactions, WAITS_IN_INNODB)) return others
      return others.filter((other) => isListed(other, transactions, HAS_INNODB_LOCKS))
    })
  }

  async cancel(thread: number): Promise<void> {
    await this.client.query(`KILL QUERY ${thread}`)
  }

  /** `information_schema.innodb_trx` is cached for 100 ms, and InnoDB's status report isn't. */
  private async listTransactions(): Promise<string[]> {
    const [report] = await this.select<{ Status: string }>('SHOW ENGINE INNODB STATUS')
    return report!.Status.split('---TRANSACTION').slice(1)
  }

  private async areWaiting(calls: readonly Call[], transactions: readonly string[]): Promise<boolean> {
    for (const call of calls)
      if (!isListed(call.session!, transactions, WAITS_IN_INNODB) && !(await this.waitsOutsideInnodb(call)))
        return false
    return true
  }

  private async waitsOutsideInnodb({ session, described }: Call): Promise<boolean> {
    const { id } = session!
    const [thread] = await this.select<{ state: string }>(
      `SELECT state AS state FROM information_schema.processlist WHERE id = ${id}`,
    )
    if (thread?.state !== 'User lock') return WAITS_FOR_TABLE.test(thread?.state ?? '')
    // A thread keeps that state for a moment after it has got the lock.
    const lock = /get_lock\s*\(\s*('(?:[^'\\]|\\.)*')\s*,/i.exec(described.text)?.[1] ?? 'NULL'
    const [used] = await this.select<{ holder: number | null }>(`SELECT IS_USED_LOCK(${lock}) AS holder`)
    return Number(used!.holder) !== id
  }

  /** Deleted rows would move the gap locks, so the tables are truncated. */
  private async refill(tables: readonly Table[]): Promise<void> {
    this.writes.clear()
    if (tables.length === 0) return
    const statements = tables.flatMap((table) => {
      const { name, columns, nextId } = table
      return [
        `TRUNCATE ${name}`,
        `INSERT INTO ${name} (${columns}) SELECT * FROM splitbrain.seed${this.tables.indexOf(table)}`,
        ...(Number(nextId) > 1 ? [`ALTER TABLE ${name} AUTO_INCREMENT = ${nextId}`] : []),
      ]
    })
    await this.client.query([...this.triggers.map(({ drop }) => drop), ...statements].join('; '))
    for (const { create } of this.triggers) await this.client.query(create)
    if (this.triggers.length > 0) await this.client.query(`SET SESSION sql_mode = 'NO_AUTO_VALUE_ON_ZERO'`)
  }

  private async readChecksums(tables: readonly Table[]): Promise<Map<string, unknown>> {
    if (tables.length === 0) return new Map()
    const rows = await this.select<{ Checksum: unknown }>(`CHECKSUM TABLE ${tables.map(({ name }) => name)}`)
    return new Map(tables.map(({ name }, i) => [name, rows[i]!.Checksum]))
  }

  private async select<Row>(sql: string): Promise<Row[]> {
    return (await this.client.query(sql))[0] as Row[]
  }
}

/** Tells whether the session's transaction matches the pattern, which captures a thread's id. */
function isListed({ id }: Session, transactions: readonly string[], pattern: RegExp): boolean {
  return transactions.some((text) => pattern.exec(text)?.[1] === String(id))
}
