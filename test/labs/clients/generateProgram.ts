/** Generates two requests that share a process and its clients. The same text runs on Node and in the simulation. */
import { randomStream } from '../../../src/core/base/random.ts'
import { POSTGRES, REDIS, SCHEDULING } from './fragments.ts'

export const SCHEMA = `
  CREATE TABLE t (id int PRIMARY KEY, n int NOT NULL CHECK (n >= 0), name text UNIQUE); INSERT INTO t VALUES (1, 0, 'one');
  CREATE TABLE c (t_id int REFERENCES t); INSERT INTO c VALUES (1)`

export const FRAGMENTS = Object.entries({ ...SCHEDULING, ...POSTGRES, ...REDIS })

const PRELUDE = `
const pool = new pg.Pool({ ...PG, max: «1¦2¦10» })
const redis = new Redis(REDIS)
const [memory, order, opened] = [{}, [], [pool, redis]]
const keep = (client) => { opened.push(client); return client }
const openPool = (options) => keep(new pg.Pool({ ...PG, ...options }))
const openClient = async (options) => { const client = keep(new pg.Client({ ...PG, ...options })); await client.connect(); return client }
const show = (_, value) => value instanceof Error
  ? [value.name, value.code, value.message, value.detail, value.table, value.column, value.constraint] : value
async function serve(name, ...steps) {
  const seen = []
  const see = (value) => void seen.push(JSON.stringify(value, show))
  const attempt = (work) => work().catch(see)
  for (const step of steps) await attempt(() => step({ see, attempt, mark: () => void order.push(name) }))
  return seen.join(' ')
}
async function last() {
  return JSON.stringify([order, (await pool.query('SELECT n FROM t WHERE id = 1')).rows, await redis.get('n')])
}`

export interface Program {
  readonly featured: string
  /** Ever smaller versions. In the last, one request runs only the featured fragment. */
  readonly codes: readonly string[]
  readonly options: object
}

/** Consecutive seeds feature each fragment in turn. Both requests usually run it, so that they contend. */
export function generateProgram(seed: number): Program {
  const random = randomStream(seed, 'clients')
  const expand = (template: string): string =>
    template.replace(/«([^«»]*)»/g, (_, options) => random.choose(options.split('¦')))
  const writeStep = (fragment): string =>
    `async ({ see, mark, attempt }) => {\n    ${expand(fragment.code ?? fragment)}\n  }`

  const [featured, fragment] = FRAGMENTS[seed % FRAGMENTS.length]
  const simple = FRAGMENTS.map(([, one]) => one).filter((one) => typeof one === 'string')
  const companion = random.choose(random.chance(0.5) ? Object.values(SCHEDULING) : simple)
  const [main, again, other] = [fragment, fragment, companion].map(writeStep)
  const mixed = [
    random.choose([[main], [main, other], [other, main]]),
    random.choose([[again], [other], [other, again]]),
  ]
  const plans = [...(fragment.options ? [] : [mixed, [[main], [again]]]), [[main], []]]
  const prelude = expand(PRELUDE)
  const codes = plans.map(
    ([ann, bob]) => `${prelude}\nconst ann = () => serve('a', ${ann})\nconst bob = () => serve('b', ${bob})`,
  )
  return { featured, codes, options: fragment.options ?? {} }
}
