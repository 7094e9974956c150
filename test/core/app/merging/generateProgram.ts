/** Generates small applications with leases, workers and faults. Each looks at some details of its data, and not at others. */
import { randomStream } from '../../../../src/core/base/random.ts'

const SCHEMA = `
  CREATE TABLE jobs (
    id serial PRIMARY KEY, name text UNIQUE, done boolean NOT NULL DEFAULT false, tries int NOT NULL DEFAULT 0, note text,
    held_at timestamptz, due_at timestamptz NOT NULL DEFAULT now(), updated_at timestamptz NOT NULL DEFAULT now());
  CREATE TABLE audit (id serial PRIMARY KEY, who text, at timestamptz DEFAULT now());`

const SEEDS = [
  "INSERT INTO jobs (name) VALUES ('old')",
  "INSERT INTO jobs (name, due_at) VALUES ('old', now() + interval '10 seconds')",
  "INSERT INTO jobs (name, held_at) VALUES ('old', now() - interval '10 seconds')",
]

/** `me` is the actor's name, and `x` is what a request returns. */
const WRITES = [
  "await q('INSERT INTO jobs (name) VALUES ($1)', me)",
  "x = (await q('INSERT INTO jobs (name) VALUES ($1) RETURNING *', me))[0].name",
  "await q('INSERT INTO jobs (name, updated_at) VALUES ($1, $2)', me, new Date())",
  "await q('INSERT INTO jobs (name, due_at) VALUES ($1, now() + $2::interval)', me, INTERVAL)",
  `await q("INSERT INTO jobs (name) VALUES ('old') ON CONFLICT (name) DO UPDATE SET note = $1, updated_at = now()", me)`,
  "await q('INSERT INTO audit (who) VALUES ($1)', me)",
  "await inTransaction((q) => q('INSERT INTO audit (who) VALUES ($1)', me))",
  `await q("UPDATE jobs SET note = $1, updated_at = now() WHERE name = 'old'", me)`,
  `await q("UPDATE jobs SET tries = tries + 1, due_at = now() + $1::interval WHERE name = 'old'", INTERVAL)`,
  `x = await inTransaction(async (q) => (await q("UPDATE jobs SET held_at = now() WHERE due_at < now() RETURNING *")).length)`,
  "await q('DELETE FROM jobs WHERE done')",
  "x = await redis.set('lock', me, 'PX', TTL, 'NX')",
  'await sleep(TTL)',
]

const READS = [
  "x = (await q('SELECT * FROM jobs ORDER BY COLUMN, name')).map((row) => row.name).join()",
  "x = (await q('SELECT * FROM jobs ORDER BY name')).map((row) => row.FIELD).join()",
  "x = (await q('SELECT * FROM audit ORDER BY id')).map((row) => row.who).join()",
  "x = (await q('SELECT * FROM audit ORDER BY at')).map((row) => row.who).join()",
  "x = (await q('SELECT * FROM jobs WHERE TIME < now() - $1::interval', INTERVAL)).length",
  "x = (await q('SELECT * FROM jobs WHERE due_at < updated_at')).length",
  "x = (await q('SELECT * FROM jobs')).some((row) => row.TIME < new Date(Date.now() - 5000))",
  "x = (await q('SELECT * FROM jobs ORDER BY name')).map((row) => row.TIME === null).join()",
  "x = await redis.get('lock')",
  "x = (await redis.pttl('lock')) > 5000",
]

/** Each leases some jobs. */
const CLAIMS = [
  `rows = await q("UPDATE jobs SET due_at = now() + interval '30 seconds', tries = tries + 1 WHERE NOT done AND due_at <= now() RETURNING *")`,
  `rows = await q("UPDATE jobs SET held_at = now(), note = $1 WHERE id = (SELECT id FROM jobs WHERE NOT done AND (held_at IS NULL OR held_at < now() - interval '20 seconds') ORDER BY COLUMN, name LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *", me)`,
  `rows = await q("SELECT * FROM jobs WHERE NOT done AND due_at <= now() ORDER BY name")`,
  `rows = await q("SELECT * FROM jobs WHERE NOT done ORDER BY id")
   if (rows.length > 0 && !(await redis.set('lock', me, 'PX', TTL, 'NX'))) return`,
  `const token = randomUUID()
   if (!(await redis.set('lock', token, 'PX', TTL, 'NX'))) return
   rows = await q("SELECT * FROM jobs WHERE NOT done ORDER BY id")
   if ((await redis.get('lock')) === token) await redis.del('lock')`,
]

const EFFECTS = ['await api.add(row.name)', 'await api.add(row.name + row.FIELD)', 'await api.add(me)', '']

const FINISHES = [
  "await q('UPDATE jobs SET done = true, updated_at = now() WHERE name = $1', row.name)",
  "await q('UPDATE jobs SET done = true, updated_at = $2 WHERE id = $1', row.id, new Date())",
  "await q('UPDATE jobs SET done = true WHERE name = $1 AND tries = $2', row.name, row.tries)",
  "await q('DELETE FROM jobs WHERE name = $1', row.name)",
]

const FAULTS = [
  '{}',
  '{}',
  '{ crashes: 1 }',
  '{ crashes: 1 }',
  '{ timeouts: 1 }',
  '{ timeouts: 1 }',
  '{ pauses: 1 }',
  '{ crashes: 1, timeouts: 1 }',
]

const BLANKS = {
  INTERVAL: ["'10 seconds'", "'10 seconds'", "'1 minute'", "'-10 seconds'", "'0 seconds'", "'2 ms'"],
  TTL: ['10_000', '30_000'],
  COLUMN: ['id', 'due_at', 'updated_at', 'tries'],
  FIELD: ['id', 'tries', 'note', 'done'],
  TIME: ['held_at', 'due_at', 'updated_at'],
}

/** The parts of a program that vary. `observe` is an invariant's code, which sets `x`. */
export interface Program {
  readonly schema: string
  readonly requests: readonly string[]
  readonly workers?: readonly string[]
  readonly observe?: string
  readonly options?: string
}

export function generateProgram(seed: number): Program {
  const random = randomStream(seed, 'merging')
  const pick = (options) => random.choose(options)
  const fill = (code) => code.replace(/INTERVAL(?=\))|TTL|COLUMN|FIELD|TIME/g, (name) => pick(BLANKS[name]))
  const workerCount = pick([0, 0, 1, 1, 1, 2])
  const makeRequest = () =>
    fill(
      pick([[WRITES], [WRITES], [WRITES, READS], [WRITES, WRITES]])
        .map(pick)
        .join('\n'),
    )
  const steps = pick([
    [EFFECTS, FINISHES],
    [EFFECTS, FINISHES],
    [FINISHES, EFFECTS],
  ])
  const worker = fill(`let rows\n${pick(CLAIMS)}\nfor (const row of rows) { ${steps.map(pick).join('\n')} }`)
  return {
    schema: SCHEMA + pick([...SEEDS, '']),
    requests: Array.from({ length: workerCount === 0 ? 2 : 1 }, makeRequest),
    workers: Array.from({ length: workerCount }, () => worker),
    observe: fill(
      pick([pick(READS), "x = (await q('SELECT who FROM audit')).map((row) => row.who).join()", '']),
    ),

    options: `faults: ${pick(FAULTS)}`,
  }
}

/** Returns the code of a check. Its invariant logs each outcome, and fails only at the `forbidden` one. */
export function writeProgram(
  { schema, requests, workers = [], observe = '', options = '' }: Program,
  forbidden = '',
): string {
  const declare = (prefix, bodies) =>
    bodies.map(
      (body, i) => `${prefix}${i}: async () => { const me = '${prefix}${i}'; let x = 0\n${body}\nreturn x }`,
    )
  return `
    import { randomUUID } from 'node:crypto'
    import { setTimeout as sleep } from 'node:timers/promises'
    const db = createPostgres(${JSON.stringify(schema)})
    const redis = createRedis()
    const api = fakeApi({ seen: [], coin: () => oneOf(false, true), add(one) { this.seen = [...this.seen, one].slice(0, 3) } })
    const bind = (client) => async (text, ...values) => (await client.query(text, values)).rows
    const q = bind(db)
    async function inTransaction(work, begin = 'BEGIN') {
      const client = await db.connect()
      try {
        await client.query(begin)
        const result = await work(bind(client))
        await client.query('COMMIT')
        return result
      } finally {
        client.release(true)
      }
    }
    checkApp('test', {
      requests: { ${declare('r', requests)} },
      ${workers.length > 0 ? `workers: { ${declare('w', workers)} },` : ''}
      atEnd: {
        async Allowed(results) {
          let x = 0
          ${observe}
          const outcome = JSON.stringify([Object.values(results).map(String), api.seen, x])
          console.log(outcome)
          return outcome !== ${JSON.stringify(forbidden)}
        },
      },
      ${options}
    })`
}
