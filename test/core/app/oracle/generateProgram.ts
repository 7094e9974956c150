/** Generates small random applications, whose code runs unchanged in the checker and on native promises. */
import { type RandomStream, randomStream } from '../../../../src/core/base/random.ts'

export const FAMILIES = ['promises', 'sleeps', 'polling', 'fastCalls', 'deadlines'] as const
export type Family = (typeof FAMILIES)[number]

export interface Program {
  readonly family: Family
  /** Declares the functions `ann` and `bob`, and `worker` if there is one. */
  readonly code: string
  readonly hasWorker: boolean
  readonly isShared: boolean
  /** Whether the states between the ends are compared too, which makes the checker merge fewer steps. */
  readonly isWatched: boolean
  readonly faults: { readonly crashes: number; readonly timeouts: number; readonly pauses: number }
  readonly clientRetries: number
}

/** Sleeps are multiples of this. Deadlines fall halfway between two multiples, so that no result hangs on a tie. */
export const TICK_MS = 200
export const LONGEST_DEADLINE_MS = 500

/** `x` is a request's own variable, and `m` the module's. The capitals are filled in at random. */
const PLAIN = ['x = x * 3 + await CALL', 'x += await CALL', 'if (x > 0) x += await CALL; else await CALL']
const PROMISES = [
  'm = await CALL',
  'm += await CALL',
  'x += m++; await CALL',
  'try { x += await CALL } catch { x = 50 } finally { m++ }',
  'try { x += await CALL } finally { await CALL }',
  'CALL.then((v) => { x += v; m += v }, () => {})',
  'x = (await Promise.all([CALL, CALL])).reduce((a, b) => a * 3 + b)',
  'x = await Promise.race([CALL, CALL])',
  'x = await Promise.any([CALL, CALL]).catch(() => 9)',
  'x = (await Promise.allSettled([CALL, CALL])).reduce((a, b) => a * 3 + (b.value ?? 7), 0)',
  'for (let i = 0; i < 2; i++) { if ((await CALL) > 1) break; x++ }',
  '{ const seen = []; while (seen.length < 2) seen.push(await CALL); x += seen[0] }',
  'await Promise.all([(async () => { await CALL; await null; x *= 2 })(), CALL.then(() => Promise.resolve()).then(() => x++)])',
  'await Promise.all([(async () => { await null; await null; x *= 2 })(), Promise.resolve().then(() => Promise.resolve()).then(() => x++)])',
]
const SLEEPS = [
  'await SLEEP; x += await CALL',
  'x += await CALL; await SLEEP',
  'm++; await SLEEP; x += m; m *= 2',
  'x += await Promise.race([CALL, SLEEP.then(() => 7)])',
  'await Promise.race([CALL.then(() => { x++; return SLEEP }).then(() => { x += 10 }), SLEEP])',
  'SLEEP.then(() => CALL).catch(() => {})',
  'await Promise.all([SLEEP.then(() => { x *= 2 }), SLEEP.then(() => { x++ })])',
]
const POLLS = [
  'while (!(await kv.hasReached(GOAL))) await SLEEP',
  'while (!(await kv.hasReached(GOAL)));',
  'for (let i = 0; i < 3 && (await kv.get()) < GOAL; i++) { x++; await SLEEP }',
  'for (let i = 0; i < 3; i++) { const v = await kv.get(); if (await kv.swap(v, v + 1)) break; x++ }',
]
const DEADLINES = [
  'x = x * 2 + Number(await LOCK !== null)',
  'x = x * 2 + await redis.exists("lock")',
  'x = x * 2 + await redis.exists("lock"); await SLEEP; x = x * 2 + await redis.exists("lock")',
  'await SLEEP; x = x * 2 + await redis.exists("lock")',
  'if (await LOCK) { x = await kv.get(); await kv.put(x + 1) }',
  'if (await LOCK) { await SLEEP; x += await redis.del("lock") }',
  'while (!(await LOCK)) await SLEEP; x += await CALL',
  '{ const began = Date.now(); await CALL; x = x * 2 + Number(Date.now() - began > LIMIT) }',
  '{ const began = Date.now(); await SLEEP; await CALL; const ms = Date.now() - began; if (ms > 300 && ms < 500) x += 5 }',
  'await kv.lease(Date.now() + LIMIT)',
  'if ((await kv.getLease()) < Date.now()) { await kv.lease(Date.now() + LIMIT); x += await CALL }',
]

const STATEMENTS: { readonly [family in Family]: readonly string[] } = {
  promises: [...PLAIN, ...PROMISES],
  sleeps: [...PLAIN, ...SLEEPS],
  polling: [...PLAIN, ...PLAIN, ...POLLS],
  fastCalls: [...PLAIN, ...SLEEPS],
  deadlines: [PLAIN[0]!, ...DEADLINES],
}

/** Each makes the counter even, and then has nothing to do. None remembers anything from one round to the next. */
const WORKERS = [
  'const v = await kv.get(); if (v % 2) await kv.put(v + 1)',
  'if ((await kv.get()) % 2) await kv.add(1)',
  'const v = await kv.get(); if (v % 2) await kv.swap(v, v + 3); else await SLEEP',
  'await SLEEP; if ((await kv.get()) % 2) { await kv.add(2); await kv.put(4) }',
]
const REAPER = 'const v = await kv.get(); if (v % 2 && !(await redis.exists("lock"))) await kv.put(v + 1)'

const BLANKS: { readonly [blank: string]: readonly string[] } = {
  CALL: ['kv.get()', 'kv.add(1)', 'kv.put(x + 2)', 'kv.add(m + 1)'],
  SLEEP: ['sleep(200)', 'sleep(400)'],
  LOCK: ['redis.set("lock", "1", "PX", 300, "NX")', 'redis.set("lock", "1", "PX", 500, "NX")'],
  LIMIT: ['300', '500'],
  GOAL: ['1', '2'],
}

/** Later attempts give other programs of the same family. */
export function generateProgram(seed: number, attempt: number): Program {
  const random = randomStream(seed, `program ${attempt}`)
  const family = FAMILIES[seed % FAMILIES.length]!
  const hasDeadlines = family === 'deadlines'
  const hasWorker = random.chance(family === 'polling' ? 0.6 : hasDeadlines ? 0.15 : 0)
  const lines = [
    'let m = 0',
    writeRequest(random, 'ann', STATEMENTS[family]),
    writeRequest(random, 'bob', STATEMENTS[family]),
    hasWorker ? `async function worker() { ${hasDeadlines ? REAPER : random.choose(WORKERS)} }` : '',
  ]
  // The checker gives up on two endless loops in one process.
  const isEachPolling = lines.filter((line) => line.includes('hasReached')).length > 1
  const faults = {
    crashes: Number(random.chance(0.35)),
    timeouts: Number(random.chance(0.35)),
    pauses: Number(hasDeadlines && random.chance(0.5)),
  }
  // Under `fastCalls` we check with `startWithinMs: 0`, which promises nothing about a retry that starts later.
  const mayRetry = faults.crashes + faults.timeouts > 0 && family !== 'fastCalls'
  return {
    family,
    code: lines.join('\n').replace(/CALL|SLEEP|LOCK|LIMIT|GOAL/g, (blank) => random.choose(BLANKS[blank]!)),
    hasWorker,
    isShared: !hasDeadlines && !isEachPolling && random.chance(0.4),
    isWatched: random.chance(0.3),
    faults,
    clientRetries: Number(mayRetry && random.chance(0.5)),
  }
}

function writeRequest(random: RandomStream, name: string, statements: readonly string[]): string {
  const body = Array.from({ length: random.integer(1, 2) }, () => `  ${random.choose(statements)};`)
  return [`async function ${name}() {`, '  let x = 0;', ...body, '  return x * 100 + m', '}'].join('\n')
}
