/** A private PostgreSQL: how it is started, reset, and asked who waits for whom. */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto'
import type { Socket } from 'node:net'
import type { Client } from 'pg'
import { OWN_LOGIN, type PrivateServer, startPrivateServer } from '../../lab/privateServer.ts'
import { addBundledDriver } from '../gates/installGates.ts'
import { findDifference, matchAnyName, type SqlServer } from '../gates/sqlServer.ts'
import type { Call, Session } from '../runtime/call.ts'
import * as seed from './postgresSeed.ts'

const DATABASE_SETTINGS = [
  // We find a deadlock ourselves, so that each of its members can be the victim.
  `deadlock_timeout = '1h'`,
  'synchronous_commit = off',
  'jit = off',
  // A parallel worker returns rows in any order.
  'max_parallel_workers_per_gather = 0',
]

/** The role `replica` turns off triggers and foreign keys. A lock that a request holds must not make us hang. */
const OWN_SETTINGS = `SET session_replication_role = replica; SET lock_timeout = '10s'; SET client_min_messages = error`

const LIST_BLOCKERS =
  'SELECT pg_blocking_pids(pid) || pg_safe_snapshot_blocking_pids(pid) AS pids FROM unnest($1::int[]) pid'

/** Imports our own copy of `pg`, and registers it with the gates. */
export async function loadPg(): Promise<typeof import('pg').default> {
  const { default: pg } = await import('pg')
  addBundledDriver({ pgClient: pg.Client, pgPool: pg.Pool })
  return pg
}

export class PostgresServer implements SqlServer {
  writers: RegExp | null = null
  readonly version: string
  readonly url: string
  /** The initial result of `readContents`, with which `findUnrestored` compares. */
  private contents = new Map<string, string>()

  private constructor(
    readonly name: string,
    readonly address: PrivateServer['address'],
    version: string,
    private readonly client: Client,
  ) {
    this.version = version
    this.url = `postgres://lab:${address.password}@${address.host}:${address.port}/postgres`
  }

  static async start(name: string, isolation: string | undefined): Promise<PostgresServer> {
    const [pg, { address, version }] = await Promise.all([loadPg(), startPrivateServer('postgres')])
    const client = new pg.Client({ ...address, ...OWN_LOGIN })
    await client.on('error', () => {}).connect()
    ;(client.connection.stream as Socket).unref()
    const isolated = isolation === undefined ? [] : [`default_transaction_isolation = '${isolation}'`]
    for (const setting of [...DATABASE_SETTINGS, ...isolated])
      await client.query(`ALTER DATABASE postgres SET ${setting}`)
    await client.query(`ALTER ROLE lab PASSWORD '${hashQuickly(address.password)}'`)
    await client.query(`SET synchronous_commit = off; SET jit = off; ${OWN_SETTINGS}`)
    return new PostgresServer(name, address, version, client)
  }

  async save(): Promise<void> {
    await this.forget()
    const tables = await this.select<seed.Table>(seed.LIST_TABLES)
    const sequences: seed.Sequence[] = []
    for (const { name, kind } of await this.select<Relation>(seed.LIST_RELATIONS))
      if (kind === 'S') sequences.push({ name, ...(await this.readSequence(name)) })
    this.writers = matchAnyName(
      (await this.select<{ name: string }>(seed.LIST_WRITERS)).map(({ name }) => name),
    )
    this.contents = await this.readContents()
    await this.client.query(seed.writeSeed(tables, sequences))
  }

  async reset(): Promise<void> {
    const { rows } = await this.client.query('SELECT splitbrain.empty() AS written')
    const written: string[] = rows[0].written
    // Without this, the order of rows would depend on earlier runs.
    const vacuum = `VACUUM (TRUNCATE false, INDEX_CLEANUP on, PROCESS_TOAST false) ${written.join(', ')}`
    if (written.length > 0) await this.client.query(vacuum)
    await this.client.query('SELECT splitbrain.refill()')
  }

  async fingerprint(): Promise<string> {
    return (await this.client.query('SELECT splitbrain.fingerprint() AS hash')).rows[0].hash
  }

  async findUnrestored(): Promise<string | null> {
    return findDifference(this.contents, await this.readContents())
  }

  async forget(): Promise<void> {
    await this.client.query(seed.DROP_SEED)
  }

  async findBlockers(calls: readonly Call[], sessions: readonly Session[]): Promise<Session[][] | null> {
    const query = { name: 'blockers', text: LIST_BLOCKERS, values: [calls.map(({ session }) => session!.id)] }
    const ask = async (): Promise<number[][]> => (await this.client.query(query)).rows.map(({ pids }) => pids)
    const blockers = await ask()
    if (blockers.some((pids) => pids.length === 0)) return null
    // One answer isn't a snapshot of all locks.
    if (calls.length > 1 && JSON.stringify(await ask()) !== JSON.stringify(blockers)) return null
    return blockers.map((pids) => sessions.filter(({ id }) => pids.includes(id)))
  }

  async cancel(pid: number): Promise<void> {
    await this.client.query('SELECT pg_cancel_backend($1)', [pid])
  }

  private async select<Row>(text: string): Promise<Row[]> {
    return (await this.client.query(text)).rows
  }

  private async readSequence(name: string): Promise<Omit<seed.Sequence, 'name'>> {
    const { rows } = await this.client.query(
      `SELECT last_value AS value, is_called AS "isCalled" FROM ${name}`,
    )
    return rows[0]
  }

  /** Hashes every relation by reading it, so it also sees the changes that the seed's triggers miss. */
  private async readContents(): Promise<Map<string, string>> {
    const contents = new Map<string, string>()
    for (const { name, kind, isPopulated } of await this.select<Relation>(seed.LIST_RELATIONS)) {
      const hasRows = (kind === 'r' || kind === 'm') && isPopulated
      const content = hasRows ? await this.select(`SELECT ${seed.hashRows(name)}`) : kind
      contents.set(name, JSON.stringify(kind === 'S' ? await this.readSequence(name) : content))
    }
    return contents
  }
}

interface Relation {
  readonly name: string
  readonly kind: string
  readonly isPopulated: boolean
}

/**
 * Returns a SCRAM secret with one iteration. A check connects thousands of times, and the password is random anyway.
 */
function hashQuickly(password: string): string {
  const salt = randomBytes(16)
  const salted = pbkdf2Sync(password, salt, 1, 32, 'sha256')
  const sign = (text: string): Buffer => createHmac('sha256', salted).update(text).digest()
  const storedKey = createHash('sha256').update(sign('Client Key')).digest('base64')
  return `SCRAM-SHA-256$1:${salt.toString('base64')}$${storedKey}:${sign('Server Key').toString('base64')}`
}
