/** PostgreSQL. The servers of a group are independent of each other. */
import { realpathSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import type { Client } from 'pg'
import type { Language } from '../labHistory.ts'
import { HOST, replyError, type Server, type ServerKind, type Tools } from '../serverKind.ts'
import { HOMEBREW, listBinFolders } from './installFolders.ts'
import { rowsText } from './rowsText.ts'

const SETTINGS = [
  `listen_addresses=${HOST}`,
  'unix_socket_directories=',
  // The default of 0 disables PREPARE TRANSACTION.
  'max_prepared_transactions=10',
  'shared_buffers=16MB',
  // Keeps the segments in the data folder, which is removed even after a crash.
  'dynamic_shared_memory_type=mmap',
  // Labs kill processes, not the machine, so the page cache is durable enough.
  'fsync=off',
  'autovacuum=off',
]

/** The condition names of the SQLSTATE codes that concurrency causes (manual, appendix A). */
const CONDITIONS: { readonly [code: string]: string } = {
  '23505': 'unique_violation',
  '25P02': 'in_failed_sql_transaction',
  '40001': 'serialization_failure',
  '40P01': 'deadlock_detected',
  '55P03': 'lock_not_available',
}

/** A backend in a deadlock doesn't count as waiting, because the server is about to abort one of them. */
const WAITS = `WITH RECURSIVE blockers(pid) AS (
    SELECT unnest(pg_blocking_pids($1) || pg_safe_snapshot_blocking_pids($1))
    UNION SELECT unnest(pg_blocking_pids(pid)) FROM blockers)
  SELECT 1 FROM blockers HAVING count(*) > 0 AND NOT bool_or(pid = $1)`

/** `pg` would take `ssl` and `options` from `PG*` variables, which are meant for the user's own database. */
export const OWN_LOGIN = {
  user: 'lab',
  database: 'postgres',
  ssl: false,
  sslnegotiation: 'postgres',
  options: '-c application_name=splitbrain',
} as const

/** A connection to each server for questions about the other connections. */
const observers = new WeakMap<Server, Client>()

export const postgres: ServerKind & Language = {
  install: { apt: 'postgresql', brew: 'postgresql@18', conda: 'postgresql' },
  async version(tools) {
    const folder = programFolder(tools)
    if (folder === null) return null
    const text = await tools.run({ program: join(folder, 'postgres'), args: ['--version'] })
    return `PostgreSQL ${/\) (\S+)/.exec(text)?.[1]}`
  },
  async prepare(servers, tools) {
    const programs = programFolder(tools)!
    for (const { folder, password } of servers)
      await tools.copyData('postgres', join(folder, 'data'), (data) => {
        const file = join(dirname(data), 'password')
        writeFileSync(file, password)
        const login = ['--username=lab', '--auth=scram-sha-256', `--pwfile=${file}`]
        const args = ['-D', data, ...login, '--no-sync', '--no-locale', '--encoding=UTF8']
        return { program: join(programs, 'initdb'), args }
      })
    return servers.map(({ folder, port }) => ({
      program: join(programs, 'postgres'),
      args: ['-D', join(folder, 'data'), '-p', String(port), ...SETTINGS.flatMap((one) => ['-c', one])],
    }))
  },
  async ready(server) {
    observers.set(server, await open(server))
    return true
  },
  async connect(server) {
    const client = await open(server)
    const { pid } = (await client.query('SELECT pg_backend_pid() AS pid')).rows[0]
    const count = async (query: string) => (await observers.get(server)!.query(query, [pid])).rowCount
    return {
      async ask(text) {
        try {
          const { command, fields, rows, rowCount } = [await client.query({ text, rowMode: 'array' })]
            .flat()
            .at(-1)!
          return fields.length > 0 ? rowsText(rows) : `${command ?? ''} ${rowCount ?? ''}`
        } catch (error) {
          const { code = '', message } = error as NodeJS.ErrnoException
          throw code in CONDITIONS ? replyError(`${code} ${CONDITIONS[code]}`, message) : error
        }
      },
      close: () => void client.connection.stream.destroy(),
      waits: async () => (await count(WAITS)) === 1,
      isGone: async () => (await count('SELECT 1 FROM pg_stat_activity WHERE pid = $1')) === 0,
    }
  },
  dialect: 'postgres',
  // An immediate shutdown. Unlike SIGKILL, it releases the System V shared memory segment.
  stopSignal: 'SIGQUIT',
}

/** The packages of Debian, Red Hat and Homebrew, Postgres.app and EDB's installer all have one folder per version. */
function programFolder({ find }: Tools): string | null {
  const apps = ['/', homedir()].map((root) => join(root, 'Applications/Postgres.app/Contents/Versions'))
  const parents = ['/usr/lib/postgresql', '/usr', ...HOMEBREW, ...apps, '/Library/PostgreSQL']
  const folders = listBinFolders(parents, /^(?:postgresql@|pgsql-)?\d+$/)
  const program = find('postgres', folders)
  return program === null ? null : dirname(realpathSync(program))
}

async function open({ port, password }: Server): Promise<Client> {
  const { default: pg } = await import('pg')
  // Show values as the server sends them, so that dates don't depend on the local time zone.
  const types = { getTypeParser: () => (text: string) => text }
  const client = new pg.Client({ ...OWN_LOGIN, host: HOST, port, password, types })
  await client.on('error', () => {}).connect()
  return client
}
