/** MariaDB or MySQL, with InnoDB. The servers of a group are independent of each other. */
import { existsSync, realpathSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Connection, ResultSetHeader } from 'mysql2/promise'
import type { Language } from '../labHistory.ts'
import {
  CONNECTION_LOST,
  type Command,
  HOST,
  replyError,
  type Server,
  type ServerKind,
  type Tools,
} from '../serverKind.ts'
import { sourceOf, splitStatements } from '../sql/tokens.ts'
import { HOMEBREW, listBinFolders } from './installFolders.ts'
import { rowsText } from './rowsText.ts'

/** The prefix `--loose-` makes a release that lacks the option ignore it. */
const OPTIONS = {
  MariaDB: [
    '--innodb-log-file-size=4M',
    // Since 11.6.2 this is on by default, and REPEATABLE READ no longer behaves as it does in MySQL.
    '--loose-innodb-snapshot-isolation=OFF',
  ],
  MySQL: [
    '--loose-innodb-redo-log-capacity=8M',
    '--loose-mysqlx=OFF',
    '--performance-schema=OFF',
    // In DEB and RPM builds the default is a system folder, and the server aborts if that is missing.
    '--secure-file-priv=NULL',
    // Since 8.0.29 this is on by default, and a prepared branch no longer stays attached as it does in MariaDB.
    '--loose-xa-detach-on-prepare=OFF',
  ],
}

/** The states of a thread that waits for a lock outside InnoDB. `User lock` is the state of GET_LOCK. */
const LOCK_STATES = '^(Waiting for (.*metadata|global read|backup|commit|table level)|User) lock$'

/** A connection to each server for questions about the other connections. */
const observers = new WeakMap<Server, Connection>()

/** From this number on, MariaDB's errors differ from MySQL's, whose names the driver would give them. */
const FIRST_OWN_ERROR = 4000
const mariaDbServers = new WeakSet<Server>()

/** Homebrew's versioned packages aren't on the PATH, and neither is Oracle's in /usr/local/mysql. */
function programOf({ find }: Tools): string | null {
  const folders = listBinFolders([...HOMEBREW, '/usr/local'], /^(?:mariadb|mysql)(?:@[\d.]+)?$/)
  return find(['mariadbd', 'mysqld'], folders)
}

async function versionOf(tools: Tools): Promise<string | null> {
  const program = programOf(tools)
  if (program === null) return null
  const text = await tools.run({ program, args: ['--no-defaults', '--version'] })
  return `${text.includes('MariaDB') ? 'MariaDB' : 'MySQL'} ${/Ver ([\d.]+)/.exec(text)?.[1]}`
}

export const mysql: ServerKind & Language = {
  install: { apt: 'mariadb-server-core mariadb-client-core', brew: 'mariadb', conda: 'mysql-server' },
  version: versionOf,
  async prepare(servers, tools) {
    const program = programOf(tools)!
    const product = (await versionOf(tools))!.startsWith('MariaDB') ? 'MariaDB' : 'MySQL'
    if (product === 'MariaDB') for (const server of servers) mariaDbServers.add(server)
    // `--no-defaults` must come first. It keeps the system's option files, and with them its data, out of the lab.
    const args = (data: string): string[] => [
      '--no-defaults',
      `--datadir=${data}`,
      '--skip-name-resolve',
      '--innodb-buffer-pool-size=16M',
      ...OPTIONS[product],
    ]
    const create = (data: string): Command => {
      if (product === 'MySQL') return { program, args: [...args(data), '--initialize-insecure'] }
      // The installer must belong to this server, even if another one comes earlier on the PATH.
      const beside = [dirname(realpathSync(program)), dirname(program)]
        .flatMap((folder) => [folder, join(folder, '../bin'), join(folder, '../scripts')])
        .map((folder) => join(folder, 'mariadb-install-db'))
      const installer = beside.find(existsSync) ?? tools.find('mariadb-install-db', ['/usr/bin'])
      if (installer === null) throw new Error('mariadb-install-db is missing; reinstall MariaDB')
      return { program: installer, args: [...args(data), '--skip-test-db'] }
    }
    for (const { folder, password } of servers) {
      await tools.copyData('mysql', join(folder, 'data'), create)
      const statements = [
        'CREATE DATABASE IF NOT EXISTS lab',
        `CREATE USER IF NOT EXISTS lab@'${HOST}' IDENTIFIED BY '${password}'`,
        `GRANT ALL ON *.* TO lab@'${HOST}'`,
        'DROP USER IF EXISTS root@localhost',
      ]
      writeFileSync(join(folder, 'init.sql'), statements.map((one) => `${one};\n`).join(''))
    }
    return servers.map(({ folder, port }) => ({
      program,
      args: [
        ...args(join(folder, 'data')),
        `--bind-address=${HOST}`,
        `--port=${port}`,
        // Relative to the data folder, because the path of a socket may have only about 100 bytes.
        '--socket=socket',
        `--init-file=${join(folder, 'init.sql')}`,
      ],
    }))
  },
  async ready(server) {
    observers.set(server, await open(server))
    return true
  },
  async connect(server) {
    const client = await open(server)
    const finds = async (rows: string): Promise<boolean> =>
      ((await observers.get(server)!.query(`SELECT 1 FROM information_schema.${rows}`))[0] as unknown[])
        .length > 0
    const thread = `processlist WHERE id = ${client.threadId}`
    return {
      async ask(text) {
        try {
          let reply = ''
          for (const statement of statementsOf(text)) reply = await replyTo(client, statement)
          return reply
        } catch (error) {
          const { code, errno, fatal, message } = error as NodeJS.ErrnoException & { fatal?: boolean }
          if (fatal || errno === undefined) throw replyError(CONNECTION_LOST, message)
          const isMisnamed = errno >= FIRST_OWN_ERROR && mariaDbServers.has(server)
          throw replyError(code === undefined || isMisnamed ? String(errno) : code, message)
        }
      },
      close: () => client.destroy(),
      waits: async () =>
        (await finds(
          `innodb_trx WHERE trx_mysql_thread_id = ${client.threadId} AND trx_state = 'LOCK WAIT'`,
        )) || finds(`${thread} AND state RLIKE '${LOCK_STATES}'`),
      isGone: async () => !(await finds(thread)),
    }
  },
  dialect: 'mysql',
  // innodb_trx is a cache that is refreshed only after 100 ms without a reader.
  pollMs: 120,
}

/** Splits a line at its semicolons, as the `mysql` program does, unless they belong to a compound statement. */
function statementsOf(line: string): readonly string[] {
  const statements = splitStatements(line, 'mysql')
  const isCompound = statements.some(([first]) => /^(?:END|UNTIL)$/i.test(first!.text))
  return isCompound || statements.length === 0 ? [line] : statements.map((tokens) => sourceOf(line, tokens))
}

async function replyTo(client: Connection, sql: string): Promise<string> {
  const [result] = await client.query({ sql, rowsAsArray: true })
  if (Array.isArray(result)) return rowsText(result as unknown[][])
  const verb = /^(?:INSERT|UPDATE|DELETE)\b/i.exec(sql)?.[0].toUpperCase()
  return verb === undefined ? 'OK' : `${verb} ${(result as ResultSetHeader).affectedRows}`
}

async function open({ port, password }: Server): Promise<Connection> {
  const { createConnection } = (await import('mysql2/promise')).default
  const values = { dateStrings: true, jsonStrings: true, supportBigNumbers: true }
  const login = { user: 'lab', password, database: 'lab', allowPublicKeyRetrieval: true }
  const client = await createConnection({ host: HOST, port, ...login, ...values })
  return client.on('error', () => {})
}
