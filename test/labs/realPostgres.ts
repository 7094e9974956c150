/** Drives a real PostgreSQL one call at a time, and notes the replies once everyone has either finished or waits for a lock. */
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { DISCONNECT } from '../core/app/postgres/randomStatements.ts'

const TIMESTAMP = 1114

/** The simulation assumes that the application runs in UTC. */
const types = {
  getTypeParser: (id) => (id === TIMESTAMP ? (text) => new Date(`${text}Z`) : pg.types.getTypeParser(id)),
}

export class RealPostgres {
  pending = new Map()
  #clients = new Map()
  #replies = []

  constructor(private readonly address) {}

  async connect(name) {
    if (!this.#clients.has(name)) {
      const client = new pg.Client({
        ...this.address,
        user: 'lab',
        database: 'postgres',
        options: '-c timezone=UTC -c jit=off',
        types,
      })
      this.#clients.set(name, client)
      await client.on('error', () => {}).connect()
    }
    return this.#clients.get(name)
  }

  async run(name, text, values) {
    return (await this.connect(name)).query(text, values)
  }

  /** PostgreSQL sends an error before it releases the locks, so an empty query follows each one. */
  async ask(name, { text, values }) {
    try {
      return { ok: await this.run(name, text, values) }
    } catch (error) {
      await this.run(name, '')
      return { error }
    }
  }

  async call(name, command) {
    await this.connect(name)
    if (command.text === DISCONNECT) await this.#disconnect(name)
    else {
      const asked = this.ask(name, command).then((answer) => {
        this.#replies.push({ to: name, ...answer })
        this.pending.delete(name)
      })
      this.pending.set(name, asked)
    }
    // The lock table may change while it is being read, so one look isn't enough.
    for (let looks = 0; this.pending.size > 0 && looks < 2;) {
      await Promise.race([...this.pending.values(), sleep(2)])
      looks = this.pending.size > 0 && (await this.#areAllBlocked()) ? looks + 1 : 0
    }
    return this.#replies.splice(0)
  }

  /** Ends every transaction, and then runs `sql`. */
  async reset(sql) {
    const end = async (name) => {
      await this.pending.get(name)
      await this.run(name, 'rollback; select pg_advisory_unlock_all(); reset all')
    }
    await Promise.all([...this.#clients.keys()].map(end))
    this.#replies = []
    await this.run('monitor', sql)
  }

  async close() {
    await Promise.all([...this.#clients.values()].map((client) => client.end()))
  }

  async #disconnect(name) {
    const { connection, processID } = this.#clients.get(name)
    connection.stream.destroy()
    this.#clients.delete(name)
    // Predicate locks outlive their connection, and block nobody.
    const remains = `select from pg_stat_activity where pid = $1
      union all select from pg_locks where pid = $1 and mode <> 'SIReadLock'`
    while ((await this.run('monitor', remains, [processID])).rowCount > 0) await sleep(1)
  }

  /** A deadlock doesn't count, because the server is about to break it. */
  async #areAllBlocked() {
    const pids = [...this.pending.keys()].map((name) => this.#clients.get(name).processID)
    let { rows } = await this.run(
      'monitor',
      'select pid, pg_blocking_pids(pid) blockers from unnest($1::int[]) pid',
      [pids],
    )
    if (rows.some(({ blockers }) => blockers.length === 0) || pids.length !== this.pending.size) return false
    for (const _ of pids)
      rows = rows.filter(({ blockers }, _, all) => all.some(({ pid }) => blockers.includes(pid)))
    return rows.length === 0
  }
}
