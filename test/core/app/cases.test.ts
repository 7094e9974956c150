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
  [500, 0],
  [5000, 0],
  [5000, 1],
])('a timeout of %i ms fires beside an unrelated TTL, with %i pauses', async (ms, pauses) => {
  const [result] = await checkText(`const redis = createRedis()
    async function read() {
      await redis.set('lock', '1', 'PX', 1000)
      return Promise.race([redis.get('a'), sleep(${ms}, 'late')])
    }
    checkApp('read', {
      requests: { ann: read, bob: read },
      atEnd: { InTime: ({ ann }) => ann === null },
      faults: { pauses: ${pauses} },
    })`)

  expect(summarize(result)).toBe('InTime')
})

test.each([
  ["await Promise.race([redis.get('a'), sleep(200)])", false],
  ["await Promise.race([redis.get('a').then(() => redis.get('b')), sleep(200)])", false],
  ["await Promise.any([redis.get('a'), redis.duplicate().get('a')])", false],
  ["await new Promise((done) => { setTimeout(done, 200); redis.get('a').then(done) })", false],
  ["redis.set('a', 1)", true],
  ["redis.set('a', 1); await sleep(200)", true],
  ["Promise.race([redis.get('a'), sleep(200)])", true],
  ["await Promise.race([redis.get('a'), sleep(200)]); redis.set('a', 1)", true],
])('an unfinished call gets a warning unless it has lost a race: %s', async (code, isWarned) => {
  const [{ verdict }] = await checkText(`const redis = createRedis()
    async function hit() { const hits = await redis.incr('hits'); ${code}; return hits }
    checkApp('hits', { requests: { ann: hit, bob: hit }, atEnd: { Apart: ({ ann, bob }) => ann !== bob } })`)

  expect(verdict.warnings.some(({ text }) => text.text.includes('await missing'))).toBe(isWarned)
})

test.each([
  ['a cache', 'const kept = new Map()', "if (!kept.has(1)) kept.set(1, await redis.get('role'))", true],
  ['a cached promise', 'let kept', "await (kept ??= redis.get('role'))", true],
  [
    'a cache with a TTL',
    'let kept = 0',
    "if (Date.now() > kept) { await redis.get('role'); kept = Date.now() + 60e3 }",
    true,
  ],
  [
    'a private cache',
    "const kept = new (class { #role; async get() { this.#role ??= await redis.get('role') } })()",
    'await kept.get()',
    true,
  ],
  [
    'a session',
    'const kept = new Set()',
    "if (name === 'ann') kept.add('ann'); else if (kept.has('ann')) return 'known'",
    true,
  ],
  ['a counter', 'let kept = 0', "await redis.set('last', ++kept)", false],
  ['a log', 'const kept = []', "kept.push([name, await redis.get('role')])", false],
  ['metrics', 'const kept = new Map()', 'kept.set(name, (kept.get(name) ?? 0) + 1)', false],
  [
    'a lazily made client',
    'let kept',
    "if (!kept) { kept = new (require('pg').Client)(); await kept.connect() } await kept.query('SELECT 1')",
    false,
  ],
  ['a lazily made pool', 'let kept', "await (kept ??= new (require('pg').Pool)()).query('SELECT 1')", false],
  [
    'a lazily made Redis client',
    'let kept',
    "await (kept ??= new (require('ioredis'))()).get('role')",
    false,
  ],
])(
  "under processes: 'many', memory gets a warning if a later request depends on it: %s",
  async (_, memory, code, isWarned) => {
    const [{ verdict }] = await checkText(`const redis = createRedis({ role: 'admin' }); createPostgres()
    ${memory}
    async function hit(name) { const hits = await redis.incr('hits'); ${code}; return hits }
    checkApp('hits', {
      requests: { ann: () => hit('ann'), bob: () => hit('bob') },
      atEnd: { Apart: ({ ann, bob }) => ann !== bob },
      processes: 'many',
    })`)

    const warnings = verdict.warnings
      .map(({ text }) => text.text)
      .filter((text) => !text.includes('never ran'))
    expect(warnings).toEqual(isWarned ? [expect.stringContaining('"kept"')] : [])
  },
)

test.each([
  ["new URL('http://shop')", true],
  ["Buffer.from('a')", true],
  ['AbortSignal.timeout(1)', true],
  ['new Intl.NumberFormat()', true],
  ['Temporal.Now.instant()', true],
  ['new URLs()', false],
])("%s is refused as unsupported only if it is Node's, wherever it runs", async (code, isUnsupported) => {
  const check = (body) =>
    `checkApp('a', { requests: { async ann() { ${body} } }, atEnd: { Any: () => true } })`
  for (const text of [check(code), check(`try { ${code} } catch {}`), `${code}; ${check('')}`])
    expect((await checkText(text))[0].verdict).toMatchObject({
      kind: 'error',
      isUnsupported,
      place: { line: 1 },
    })
})

test.each([
  ['', 'held'],
  ['CREATE INDEX ON users (name)', 'held'],
  ['CREATE INDEX ON users (name, email)', 'violated'],
  ['CREATE UNIQUE INDEX ON users (email, name)', 'violated'],
])(
  'looking first under SERIALIZABLE avoids a 23505, unless another index may serve the read: %s',
  async (index, kind) => {
    const [{ verdict }] = await checkText(`const db = createPostgres(
      'CREATE TABLE users (id serial PRIMARY KEY, email text UNIQUE, name text); ${index}', { isolation: 'serializable' })
    async function signUp() {
      const tx = await db.connect()
      await tx.query('BEGIN')
      const { rowCount } = await tx.query("SELECT id, name FROM users WHERE email = 'a'")
      if (rowCount === 0) await tx.query("INSERT INTO users (email) VALUES ('a')")
      await tx.query('COMMIT')
    }
    checkApp('look first', {
      requests: { ann: signUp, bob: signUp },
      atEnd: { NoDuplicate: ({ ann, bob }) => ![ann?.code, bob?.code].includes('23505') },
    })`)

    expect(verdict.kind).toBe(kind)
  },
)

test('a tag gets the text of its template as written', async () => {
  const [{ verdict }] =
    await checkText(`const tags = { name: 'tags', list(parts, ...values) { return [this.name, parts, parts.raw, values] } }
    const ann = () => JSON.stringify([String.raw\`a --> \\d \${(1, 2) > 1} import(\`, tags.list\`<!--\\n\${\`-->\`}\\u\`])
    const written = ${JSON.stringify(JSON.stringify(['a --> \\d true import(', ['tags', ['<!--\n', null], ['<!--\\n', '\\u'], ['-->']]]))}
    checkApp('raw', { requests: { ann }, atEnd: { AsWritten: ({ ann }) => ann === written } })`)

  expect(verdict.kind).toBe('held')
})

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
