// isolated: the sandbox locks down the process
/**
 * Compares the simulated clients with the real `pg` and `ioredis`: the simulation must allow every outcome that a random
 * program has on plain Node. `RUNS` and `FIRST_SEED` select the programs.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Emitter } from '../../src/core/app/process/clients/emitter.ts'
import { Pipeline, Redis } from '../../src/core/app/process/clients/ioredis.ts'
import { Pool } from '../../src/core/app/process/clients/pg.ts'
import { Client } from '../../src/core/app/process/clients/pgClient.ts'
import { Result } from '../../src/core/app/process/clients/pgSurface.ts'
import { DATA_COMMANDS } from '../../src/core/app/redis/runCommand.ts'
import { randomStream } from '../../src/core/base/random.ts'
import { startPrivateServer } from '../../src/systems/lab/privateServer.ts'
import { searchOutcomes } from '../core/app/oracle/compareOutcomes.ts'
import { FRAGMENTS, generateProgram, type Program, SCHEMA } from './clients/generateProgram.ts'

const { RUNS = FRAGMENTS.length, FIRST_SEED = 0 } = process.env
const SEEDS = Array.from({ length: Number(RUNS) }, (_, i) => Number(FIRST_SEED) + i)
const DELAYS_MS = [0, 1, 3, 20]
const MAX_STATES = 1000
/** Matches the getter of a member that isn't modeled. */
const REPORTS_ITSELF = /\$\{owner\}\.\$\{name\}/

test('the simulation allows every outcome of the real clients', { timeout: 3_600_000 }, async () => {
  const runOnNode = await startNode()
  const disagreements = []
  for (const seed of SEEDS) {
    const program = generateProgram(seed)
    const { code, simulated } = await simulate(program)
    const random = randomStream(seed, 'delays')
    const real = new Set<string>()
    const drawDelays = (): number[] => [random.choose(DELAYS_MS), random.choose(DELAYS_MS)]
    for (const delays of [[0, 0], drawDelays(), drawDelays()]) real.add(await runOnNode(code, delays))
    const missed = [...real.difference(simulated)]
    if (missed.length > 0)
      disagreements.push({ seed, featured: program.featured, code, missed, simulated: [...simulated] })
  }
  expect(disagreements).toEqual([])
})

test("CI's sample uses each member, command and option that the simulation models", () => {
  // The sample features each fragment once, but may make any of its choices.
  const sample = JSON.stringify(FRAGMENTS.map(([, fragment]) => fragment)).replace(/«.*?»/g, '…')
  const listMembers = (owner, { prototype }) =>
    Object.entries(Object.getOwnPropertyDescriptors(prototype))
      .filter(([name, { get }]) => name !== 'constructor' && !REPORTS_ITSELF.test(String(get)))
      .map(([name]) => `${owner}\\.${name}\\b`)
  // The simulation can read only the options that its type declares.
  const listOptions = (file, type) => {
    const source = readFileSync(join(import.meta.dirname, '../../src/core/app/process/clients', file), 'utf8')
    const [fields] = new RegExp(`interface ${type} {[^]*?\n}`).exec(source)
    return fields.match(/(?<=readonly )\w+(?=\?)/g).map((name) => `\\b${name}:`)
  }
  const uses = [
    ...listMembers('pool', Pool),
    ...listMembers('client', Client),
    ...listMembers('result', Result),
    ...listMembers('redis', Redis),
    ...listMembers('batch', Pipeline),
    ...listMembers('emitter', Emitter),
    ...Object.keys(DATA_COMMANDS).map((name) => `redis\\.${name}\\(`),
    ...listOptions('pgSurface.ts', 'PgConfig'),
    ...listOptions('pgConnection.ts', 'Query'),
    ...listOptions('ioredisSurface.ts', 'RedisConfig'),
  ]
  expect(uses.filter((use) => !new RegExp(use, 'i').test(sample))).toEqual([])
})

/** Returns a function that runs a program once, with each request's delay in milliseconds, and returns its outcome. */
async function startNode(): Promise<(code: string, delays: number[]) => Promise<string>> {
  const [postgres, redis] = [await startPrivateServer('postgres'), await startPrivateServer('redis')]
  const settings = JSON.stringify({ postgres: postgres.address, redis: redis.address, schema: SCHEMA })
  const child = fork(join(import.meta.dirname, 'clients/runOnNode.ts'), [settings], {
    execArgv: ['--experimental-strip-types', '--no-warnings'],
    env: {},
  })
  onTestFinished(() => void child.kill())
  const ended = once(child, 'exit')
  const receive = (code = '') =>
    Promise.race([
      once(child, 'message').then(([outcome]) => outcome),
      ended.then(() => Promise.reject(new Error(`Node has exited while it ran this:\n${code}`))),
    ])
  await receive()
  return (code, delays) => {
    child.send({ code, delays })
    return receive(code)
  }
}

/** Searches the largest version that has few enough states. */
async function simulate({ codes, options }: Program): Promise<{ code: string; simulated: Set<string> }> {
  const [code, ...smaller] = codes
  const limit = smaller.length > 0 ? { maxStates: MAX_STATES } : {}
  const simulated = await searchOutcomes(writeCheck(code, { ...options, ...limit }))
  const hasGivenUp = simulated.values().some((outcome) => outcome.startsWith('{"kind":"limit"'))
  return hasGivenUp && smaller.length > 0 ? simulate({ codes: smaller, options }) : { code, simulated }
}

/** The invariant logs each outcome. */
function writeCheck(code: string, options: object): string {
  return `import pg from 'pg'
import Redis from 'ioredis'
createPostgres(\`${SCHEMA}\`)
createRedis()
const [PG, REDIS, stallRedis, loseReply] = [{}, {}, () => sleep(0), () => {}]
${code}
checkApp('generated', {
  processes: 'one',
  requests: { ann, bob },
  afterwards: { requests: { last } },
  atEnd: { Logged: ({ ann, bob, last }) => !console.log([ann, bob, last].join(' | ')) },
  expect: 'Logged',
  ...${JSON.stringify(options)},
})`
}
