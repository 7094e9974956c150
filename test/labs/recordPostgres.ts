/** Records what a real PostgreSQL does with random statements. The simulation plays no part in it. */
import { randomStream } from '../../src/core/base/random.ts'
import { describeAnswer, describeEnd, describeReplies } from '../core/app/postgres/judge.ts'
import {
  DISCONNECT,
  drawRace,
  drawSchedule,
  EMPTY_TABLES,
  FINAL_READS,
  ROWS,
  SCHEMAS,
} from '../core/app/postgres/randomStatements.ts'
import {
  drawValueStatement,
  EMPTY_VALUES,
  VALUES_ROWS,
  VALUES_SCHEMA,
} from '../core/app/postgres/randomValues.ts'

export const DROP_ALL = 'drop schema public cascade; create schema public;'

const PLANS = [
  '',
  'set enable_seqscan = off',
  'set enable_indexscan = off; set enable_bitmapscan = off',
  'set enable_hashjoin = off; set enable_mergejoin = off',
  'set enable_nestloop = off',
]

/** Makes the writes of the racing connections sleep before and after each row, so that two statements really overlap. */
const SLOW_WRITES = `
  create function dawdle() returns boolean language sql as
    $$ select case current_setting('application_name') when 'racer' then pg_sleep(random() * 0.008) is not null else true end $$;
  create function linger() returns trigger language plpgsql as $$ begin perform dawdle(); return null; end $$;
  ${['t', 'u', 'c']
    .map(
      (table) => `alter table ${table} add check (dawdle());
    create trigger linger after insert or update or delete on ${table} for each row execute function linger();`,
    )
    .join('\n')}`

function configure(real, name, isolation, random) {
  const timeout = `set deadlock_timeout = ${random.choose([5, 20, 60])}`
  return real.run(
    name,
    `${timeout}; set default_transaction_isolation = '${isolation}'; set application_name = racer; ${random.choose(PLANS)}`,
  )
}

/** `create` is set if the tables don't exist yet. */
const RECORDERS = {
  async schedules(real, seed, create) {
    const { schema, isolation, connections } = drawSchedule(seed)
    const random = randomStream(seed, 'order')
    await real.reset((create ? DROP_ALL + schema : EMPTY_TABLES) + ROWS)
    const calls = []
    const call = async (name, command) =>
      calls.push({ name, command, replies: describeReplies(await real.call(name, command)) })
    const listReady = () =>
      connections.filter(({ name, commands }) => commands.length > 0 && !real.pending.has(name))
    for (const { name } of [...connections, { name: 'z' }]) await configure(real, name, isolation, random)
    while (listReady().length > 0) {
      const { name, commands } = random.choose(listReady())
      await call(name, commands[0])
      if (commands.shift().text === DISCONNECT) await configure(real, name, isolation, random)
    }
    for (const command of FINAL_READS) await call('z', command)
    return { schema: schema + ROWS, isolation, calls }
  },

  async races(real, seed, create) {
    const { schema, isolation, connections } = drawRace(seed)
    const random = randomStream(seed, 'order')
    await real.reset(create ? DROP_ALL + schema + SLOW_WRITES : '')
    for (const { name } of connections) await configure(real, name, isolation, random)
    const ends = new Set()
    for (const maxDelayMs of [0, 4, 8]) {
      await real.run('monitor', EMPTY_TABLES + ROWS)
      const race = async ({ name, commands }) => {
        await real.run(name, `select pg_sleep(${random.integer(0, maxDelayMs) / 1000})`)
        return [describeAnswer(await real.ask(name, commands[0]))]
      }
      const answers = await Promise.all(connections.map(race))
      const tables = await real.run('monitor', FINAL_READS.map(({ text }) => text).join(';'))
      ends.add(
        describeEnd(
          answers,
          tables.map(({ rows }) => rows),
        ),
      )
    }
    return { schema: schema + ROWS, isolation, connections, ends: [...ends] }
  },

  async values(real, seed, create) {
    await real.reset((create ? DROP_ALL + VALUES_SCHEMA : EMPTY_VALUES) + VALUES_ROWS)
    const command = drawValueStatement(seed)
    return {
      schema: VALUES_SCHEMA + VALUES_ROWS,
      command,
      answer: describeAnswer(await real.ask('monitor', command)),
    }
  },
}

/** Takes the seeds of one schema together, because creating tables takes longer than a run. */
export async function record(real, kind, firstSeed, count) {
  const runs = []
  for (const lane of SCHEMAS.keys())
    for (let i = 0, seed = firstSeed + lane; seed < firstSeed + count; i++, seed += SCHEMAS.length)
      runs.push({ seed, ...(await RECORDERS[kind](real, seed, i % 40 === 0)) })
  return runs
}
