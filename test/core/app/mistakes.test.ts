// isolated: the sandbox locks down the process
// @module-tag full
/** Mistakes that could make broken code pass. Each must end in a violation, an error, or a warning that names it. */
import { expect, test } from 'vitest'
import { checkText, summarize } from './checkText.ts'

const BROKEN = `
const db = createPostgres('CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)')
const redis = createRedis({ n: 0 })
async function race(between = async () => {}) {
  if (await redis.get('owner')) return 'lost'
  await between()
  await redis.set('owner', 1)
  return 'won'
}
const OneWins = ({ ann, bob }) => !(ann === 'won' && bob === 'won')
const check = (run, more = {}) => checkApp('mistake', { requests: { ann: run, bob: run }, atEnd: { OneWins }, ...more })
`

const VIOLATIONS = {
  'a rare random branch': `check(async () => (Math.random() < 0.001 ? race() : 'lost'))`,
  'an async generator': `async function* pages() { yield await redis.get('n') }
    check(() => race(async () => { for await (const _ of pages()); }))`,
  'a heartbeat that a pause interrupts': `check(async () => {
      if (!(await redis.set('lock', 1, 'PX', 3000, 'NX'))) return 'lost'
      const beat = setInterval(() => redis.pexpire('lock', 3000), 1000)
      try { return await race() } finally { clearInterval(beat); await redis.del('lock') }
    }, { faults: { pauses: 1 } })`,
  'a loop that gives up after 20 tries': `check(async () => {
      let tries = 0
      const mayRetry = () => ++tries < 20
      while (!(await redis.set('lock', 1, 'NX')) && mayRetry()) await sleep(10)
      return 'won'
    })`,
  'the global Promise': 'check(() => race(() => globalThis.Promise.resolve()))',
  'a write that nobody awaits': `check(async () => {
      if (await redis.get('owner')) return 'lost'
      redis.set('owner', 1)
      return 'won'
    })`,
  'a sleep made from a timer': 'check(() => race(() => new Promise((done) => setTimeout(done, 10))))',
  'a timestamp as a unique token': `check(async () => {
      const me = String(Date.now())
      await redis.set('owner', me, 'NX')
      return (await redis.get('owner')) === me ? 'won' : 'lost'
    })`,
  'a long sleep in place of a lock':
    'check(null, { requests: { ann: () => race(), bob: () => sleep(5000).then(() => race()) } })',
}

const COUNT_WINS = (count) => `check(async () => { if ((await race()) === 'won') ${count} }`

const ERRORS = {
  'every request throws': `check(async () => { await db.query('INSERT INTO t VALUES (1, 0)'); return race() })`,
  'a counter in a module': `let wins = 0
    ${COUNT_WINS('wins++')}, { atEnd: { One: () => wins <= 1 } })`,
  'a counter in each of many processes': `let wins = 0
    ${COUNT_WINS('wins++')}, { processes: 'many', atEnd: { One: () => wins <= 1 } })`,
  'a counter in a closure': `const wins = (() => { let k = 0; return { add: () => k++, get: () => k } })()
    ${COUNT_WINS('wins.add()')}, { atEnd: { One: () => wins.get() <= 1 } })`,
  'a counter in a loop variable': `for (const seen of [[]])
    ${COUNT_WINS('seen.push(1)')}, { atEnd: { One: () => seen.length <= 1 } })`,
  'a counter in an unnamed object': `new (class { k = 0; declare() {
    ${COUNT_WINS('this.k++')}, { atEnd: { One: () => this.k <= 1 } }) } })().declare()`,
  'a counter in a service': 'const tally = ownService({ k: 0, async add() { this.k++ } })',
  'an invariant without a return':
    'check(() => race(), { atEnd: { One: ({ ann, bob }) => { ann !== bob } } })',
  'a misspelled column of a row': `check(() => db.query('UPDATE t SET n = n + 1'),
    { atEnd: { NotTwo: async () => (await db.query('SELECT n FROM t')).rows[0].m !== 2 } })`,
  'a misspelled request': 'check(() => race(), { atEnd: { One: ({ anne, bob }) => anne !== bob } })',
  'a promise as a condition': `check(async () => { if (redis.get('owner')) return 'lost'; return race() })`,
  'a promise in an invariant': `check(() => redis.incr('n'), { atEnd: { NotTwo: () => redis.get('n') !== '2' } })`,
  'a transaction on the pool': `check(async () => { await db.query('BEGIN'); return race() })`,
  'a caught misspelled column': `check(() => db.query('SELECT m FROM t').then(() => race(), () => 'lost'))`,
  'a caught fetch': `check(async () => { try { await fetch('/pay'); return race() } catch { return 'lost' } })`,
  'a caught TypeError': `check(async () => {
    try { (await db.query('SELECT n FROM t')).row[0]; return race() } catch { return 'lost' } })`,
  'caught SQL that is not supported': `check(() =>
    db.query('SELECT rank() OVER (ORDER BY n) FROM t').then(() => race(), () => 'lost'))`,
  'a loop without an await': `check(async () => { await redis.get('n'); for (;;); })`,
  'a loop that awaits only itself': `check(async () => { await redis.get('n'); for (;;) await null })`,
  'a misspelled fault': 'check(() => race(), { faults: { crashs: 1 } })',
  'a fault outside its group': 'check(() => race(), { crashes: 1 })',
  'a misspelled option of the pool': `createPostgres('', { maxx: 1 })`,
  'a misspelled option of the queue': 'createQueue({ atempts: 5 })',
  'a repeated invariant': 'check(() => race(), { atEnd: { One: OneWins, One: () => true } })',
  'a check without an invariant': 'check(() => race(), { atEnd: {} })',
  'an await at the top level': `await redis.set('n', 1)`,
}

const WARNINGS = {
  'a misspelled result': `check(() => race(), { atEnd: { One: ({ ann, bob }) => !(ann === 'win' && bob === 'win') } })`,
  'a misspelled key': `check(() => race(), { atEnd: { Unowned: async () => (await redis.get('onwer')) === null } })`,
  'requests without a return': 'check(async () => { await race() })',
  'a count that is compared with a number': `check(() => db.query('INSERT INTO t VALUES (2, 0) ON CONFLICT DO NOTHING'),
    { atEnd: { NotTwo: async () => (await db.query('SELECT count(*) FROM t')).rows[0].count !== 2 } })`,
  'a queue without a worker': `const jobs = createQueue()
    check(async () => { await jobs.publish(1); return 'lost' })`,
  'a promise in a variable as a condition': `check(async () => {
      const owner = redis.get('owner')
      if (owner) return 'lost'
      await redis.set('owner', 1)
      return 'won'
    })`,
  'a random key at the top level': `const key = crypto.randomUUID()
    check(async () => { await redis.incr(key) }, { atEnd: { One: async () => Number(await redis.get(key)) <= 1 } })`,
  'a worker that always throws': `check(() => redis.incr('n').then(() => 'lost'),
    { workers: { insert: () => db.query('INSERT INTO t VALUES (1, 0)') } })`,
  'a comparison with NULL': `check(async () => { await race(); await db.query('UPDATE t SET n = NULL') },
    { atEnd: { NoNulls: async () => (await db.query('SELECT 1 FROM t WHERE n = NULL')).rowCount === 0 } })`,
  'a cache that is written under another key': `check(async () => {
      await redis.set('lists:a', 1)
      return (await redis.get('list:a')) ? 'won' : 'lost'
    })`,
  'a constraint that nothing catches': `check(async () => { await db.query('INSERT INTO t VALUES (2, 0)'); return race() })`,
  'a single request': `check(null, { requests: { ann: () => race() }, atEnd: { Won: ({ ann }) => ann === 'won' } })`,
}

async function checkMistake(code) {
  const [result] = await checkText(BROKEN + code)
  return result
}

const locate = ({ place, text }) => `${place.line - BROKEN.split('\n').length + 1}: ${text.text}`

test.each(Object.entries(VIOLATIONS))('the race is found despite %s', async (_, code) => {
  expect(summarize(await checkMistake(code))).toBe('OneWins')
})

test.each(Object.entries(ERRORS))('it is an error: %s', async (_, code) => {
  const { verdict } = await checkMistake(code)
  expect(verdict.kind).toBe('error')
  expect(locate(verdict)).toMatchSnapshot()
})

test.each(Object.entries(WARNINGS))('the pass has a warning: %s', async (_, code) => {
  const { verdict } = await checkMistake(code)
  expect(verdict.warnings.length).toBeGreaterThan(0)
  expect(verdict.warnings.map(locate)).toMatchSnapshot()
})

test('an invariant that reads nothing that changes gets no warning if another check violates it', async () => {
  const fix = `const Unset = async () => (await redis.get('n')) === '0'
    check(() => redis.incr('other'), { atEnd: { Unset } })`
  const bug = `checkApp('bug', { requests: { ann: () => redis.incr('n') }, atEnd: { Unset }, expect: 'Unset' })`
  expect((await checkMistake(fix)).verdict.warnings).toHaveLength(1)
  expect((await checkMistake(`${fix}\n${bug}`)).verdict.warnings).toEqual([])
})

test('a loop that never repeats a state makes the search give up', async () => {
  const result = await checkMistake(
    `check(null, { requests: { async ann() { for (let i = 0; ; i++) await redis.set('n', i) }, bob() {} } })`,
  )
  expect(summarize(result)).toBe('gaveUp')
})

test('a request that is busy forever is stuck', async () => {
  const result = await checkMistake(
    `check(async () => { for (;;) { await redis.set('n', 1); await redis.set('n', 0) } })`,
  )
  expect(summarize(result)).toBe('NeverStuck')
})
