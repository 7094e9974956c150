// isolated: the sandbox locks down the process
// @module-tag full
/** Bugs that a checker could easily pass, and right code that it could easily fail. Each check says what it expects. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { checkText, openFile, runChecks, summarize } from './checkText.ts'

const FOLDER = join(import.meta.dirname, 'cases')

test.each(readdirSync(FOLDER))('each check in %s has the expected verdict', async (name) => {
  const results = runChecks(await openFile(join(FOLDER, name)))

  expect(results.map((result) => [result.name, summarize(result)])).toEqual(
    results.map((result) => [result.name, result.expect]),
  )
})

test.each([
  ['points = 50', { kind: 'held' }],
  ['points = 200', { kind: 'violated' }],
  ['points = sqrt(40000)', { kind: 'error', isUnsupported: true, place: { line: 4 } }],
  ['pionts = 50', { kind: 'error', isUnsupported: false, place: { line: 4 } }],
  ['points 50', { kind: 'error', isUnsupported: false, place: { line: 4 } }],
])('a lone polling worker that sets %s gets its verdict', async (assignment, verdict) => {
  const [result] =
    await checkText(`const db = createPostgres('CREATE TABLE scores (id int PRIMARY KEY, points int)')
    async function grade() {
      const { rows } = await db.query('SELECT id FROM scores WHERE points = 0')
      for (const { id } of rows) await db.query('UPDATE scores SET ${assignment} WHERE id = $1', [id])
    }
    checkApp('scores', {
      requests: { ann: () => db.query('INSERT INTO scores VALUES (1, 0)') },
      workers: { grade },
      always: { AtMost100: async () => (await db.query('SELECT id FROM scores WHERE points > 100')).rowCount === 0 },
    })`)

  expect(result.verdict).toMatchObject(verdict)
})

test.each([
  ['const ms = Math.random() * 100; await sleep(ms)', false],
  ['await sleep(Math.min(Math.random() * 100, 50)); await sleep(10)', false],
  ['const isLucky = Math.random() < 0.5; await sleep(10)', true],
  ['if (Math.random() < 1e-9) await redis.del("hits")', true],
  ['sleep(1000); await redis.set("shard", Math.floor(Math.random() * 2))', true],
])('Math.random() gets a warning unless it only sets a delay: %s', async (code, isWarned) => {
  const [{ verdict }] = await checkText(`const redis = createRedis()
    async function hit() {
      ${code}
      return redis.incr('hits')
    }
    checkApp('hits', { requests: { ann: hit, bob: hit }, atEnd: { Apart: ({ ann, bob }) => ann !== bob } })`)

  expect(verdict.warnings.map(({ place, text }) => [place.line, text.text])).toEqual(
    isWarned ? [[3, expect.stringContaining('Math.random')]] : [],
  )
})

test.each([
  [500, 0, 'violated', []],
  [5000, 0, 'held', [4]],
  [5000, 1, 'violated', []],
])(
  'a timeout of %i ms beside a TTL and %i pauses is tried, or gets a warning',
  async (ms, pauses, kind, lines) => {
    const [{ verdict }] = await checkText(`const redis = createRedis()
    async function read() {
      await redis.set('lock', '1', 'PX', 1000)
      return Promise.race([redis.get('a'), sleep(${ms}, 'late')])
    }
    checkApp('read', {
      requests: { ann: read, bob: read },
      atEnd: { InTime: ({ ann }) => ann === null },
      faults: { pauses: ${pauses} },
    })`)

    expect([verdict.kind, verdict.warnings?.map(({ place }) => place.line) ?? []]).toEqual([kind, lines])
  },
)

test('an invariant sees what a package has cached in the shared process', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-package-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'node_modules/once'), { recursive: true })
  writeFileSync(
    join(folder, 'node_modules/once/index.js'),
    'export function once(load) { let cached; return async () => (cached ??= await load()) }',
  )
  writeFileSync(
    join(folder, 'app.ts'),
    `import { checkApp, createRedis } from 'splitbrain/app'
    import { once } from 'once'
    const redis = createRedis({ price: '1' })
    const getPrice = once(() => redis.get('price'))
    checkApp('price', {
      requests: { ann: () => getPrice(), bob: () => redis.set('price', '2') },
      atEnd: { Fresh: async () => (await getPrice()) === '2' },
      processes: 'one',
    })`,
  )

  expect(runChecks(await openFile(join(folder, 'app.ts'))).map(summarize)).toEqual(['Fresh'])
})

test("an error in an invariant's parameters is reported at the check", async () => {
  const [{ verdict }] = await checkText(`const redis = createRedis()
    checkApp('hits', { requests: { ann: () => redis.incr('hits') }, atEnd: { One: ({ anne }) => anne === 1 } })`)

  expect(verdict).toMatchObject({ kind: 'error', place: { line: 2 } })
})
