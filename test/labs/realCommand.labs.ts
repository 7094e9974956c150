/** Tests `run --real`: what it accepts, what it refuses, and that it leaves no server behind. */
import { existsSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { checkPage } from '../manual/checkPage.ts'
import { descendantsOf, eventually, labFolders, newFolder, processes, start } from './startProgram.ts'

vi.setConfig({ testTimeout: 300_000 })

function write(name: string, text: string): string {
  const file = join(newFolder(), name)
  writeFileSync(file, text)
  return file
}

const withRedis = (request: string, more = '') => `
  const redis = createRedis()
  checkApp('test', { requests: { ann: async () => { await redis.get('a'); ${request} } }, atEnd: { Any: () => true }, ${more} })`

test("the manual's page works as written", () => {
  checkPage('cli/manual/app/real-servers.md')
})

test('SQL that the simulation refuses runs, through an imported driver', async () => {
  const file = write(
    'window.ts',
    `import { Pool } from 'pg'
     const pool = new Pool({ connectionString: process.env.DATABASE_URL })
     createPostgres('CREATE TABLE t (n int); INSERT INTO t VALUES (5)')
     const ann = async () => (await pool.query('SELECT rank() OVER (ORDER BY n) FROM t')).rows[0].rank
     checkApp('test', { requests: { ann }, atEnd: { First: ({ ann }) => ann === '1' } })`,
  )
  expect(await start(['run', file]).ended).toEqual({ code: 3, output: expect.stringContaining('--real') })
  expect(await start(['run', file, '--real']).ended).toEqual({ code: 0, output: expect.stringMatching(/^✓/) })
})

test.each([
  ["console.assert((await redis.get('a')) !== null)", '', 1, 'console.assert is violated'],
  ["await new Redis('redis://localhost/1').get('a')", '', 4, "accept: ['addresses']"],
  ["if (Math.random() < 1e-9) await redis.get('b')", '', 4, "accept: ['random']"],
  ["if (Math.random() < 1e-9) await redis.get('b')", "accept: ['random']", 0, 'accepted'],
  ['await sleep(Math.random() * 100)', '', 0, 'held'],
])('on real servers, %s with {%s} exits with %i', async (request, options, code, words) => {
  const file = write('gap.ts', `import Redis from 'ioredis'${withRedis(request, options)}`)
  expect(await start(['run', file, '--real']).ended).toEqual({ code, output: expect.stringContaining(words) })
})

test('a call at the top level runs when a copy loads', async () => {
  const file = write('top.ts', `${withRedis("return redis.get('a')")}\nredis.set('a', 'set')`)
  expect(await start(['run', file, '--real']).ended).toEqual({
    code: 0,
    output: expect.stringContaining("ann: 'set'"),
  })
})

test('a notebook needs --trust, and its errors have the lines of its file', async () => {
  const marker = join(newFolder(), 'ran')
  const code = `require('node:fs').writeFileSync('${marker}', '')${withRedis("await redis.blpop('a', 0)")}`
  const file = write('note.md', `# Note\n\n\`\`\`ts app id=block\n${code}\n\`\`\`\n`)
  expect([(await start(['run', file, '--real']).ended).code, existsSync(marker)]).toEqual([2, false])
  expect(await start(['run', file, '--real', '--trust']).ended).toEqual({
    code: 3,
    output: expect.stringMatching(/note.md:6: .*BLPOP/),
  })
})

test.each([
  ['without an id', 'ts app', ['--fail-on-warning'], 1],
  ['without an id', 'ts app', [], 4],
  ['that is malformed', 'ts id=second app', [], 2],
])('a block %s is reported as in the simulation', async (_, fence, flags, code) => {
  const good = `const redis = createRedis()
    const check = (ann) => ({ requests: { ann, bob: () => redis.incr('n') }, atEnd: { Two: async () => (await redis.get('n')) === '2' } })
    checkApp('bug', { ...check(() => redis.set('n', 1)), expect: 'Two' })
    checkApp('fix', check(() => redis.incr('n')))`
  const file = write('note.md', `\`\`\`ts app id=first\n${good}\n\`\`\`\n\n\`\`\`${fence}\n${good}\n\`\`\`\n`)
  const simulated = await start(['run', file, ...flags]).ended
  const [note] = /^\S*note\.md.*$/m.exec(simulated.output)
  expect(simulated.code).toBe(code)
  expect(await start(['run', file, '--real', '--trust', ...flags]).ended).toEqual({
    code,
    output: expect.stringContaining(note),
  })
})

test("a closed pipe doesn't hide a later violation", async () => {
  const file = write(
    'two.ts',
    `${withRedis('')}\ncheckApp('bad', { requests: { ann: () => redis.get('a') }, atEnd: { No: () => false } })`,
  )
  const { child, ended, temporary } = start(['run', file, '--real'])
  child.stdout.destroy()
  expect([await ended, labFolders(temporary)]).toEqual([{ code: 1, output: '' }, []])
})

test("a counterexample that doesn't reproduce is no pass", async () => {
  const file = write(
    'order.ts',
    `const db = createPostgres('CREATE TABLE t (n int); INSERT INTO t VALUES (1), (2)')
     const ann = async () => (await db.query('SELECT n FROM t')).rows[0].n
     checkApp('test', { requests: { ann }, atEnd: { InOrder: ({ ann }) => ann === 1 } })`,
  )
  expect(await start(['run', file, '--real']).ended).toEqual({
    code: 4,
    output: expect.stringMatching(/^\?[\s\S]*reproduce/),
  })
})

test.each([
  ['an unhandled rejection', withRedis("Promise.reject(new Error('boom'))"), /boom/],
  ['a misspelled server', withRedis('', "faults: { timeouts: 1, mayTimeOut: ['redi'] }"), /"redis"/],
  ['a mistake in the schema', `createPostgres('CREATE TABEL t ()')${withRedis('')}`, /:1: .*CREATE TABEL t/],
  ['an endless loop', withRedis('for (;;) console.log(1)'), /"test" was stopped/],
  ['an exit', withRedis('process.exit(7)'), /exit\(7\)/],
])('%s is an error', async (_, text, reason) => {
  const { ended, temporary } = start(['run', write('slip.ts', text), '--real'])
  expect(await ended).toEqual({ code: 3, output: expect.stringMatching(reason) })
  expect(labFolders(temporary)).toEqual([])
})

test("a missing server gets the labs' advice", async () => {
  const bin = newFolder()
  symlinkSync(process.execPath, join(bin, 'node'))
  const { ended } = start(['run', write('redis.ts', withRedis('')), '--real'], { env: { PATH: bin } })
  expect(await ended).toEqual({ code: 3, output: expect.stringContaining('doctor') })
})

test("an unusable temporary folder is the machine's problem", async () => {
  const env = { TMPDIR: join(newFolder(), 'missing') }
  const { ended } = start(['run', write('seats.TS', withRedis('')), '--real'], { env })
  expect(await ended).toEqual({ code: 2, output: expect.stringContaining('set TMPDIR') })
})

test.each([
  ['is too old', '13.23', /14 or later.*13\.23/],
  ['finds the disk full', '14.0', /full disk/],
])("a PostgreSQL that %s is the machine's problem", async (_, version, reason) => {
  const bin = newFolder()
  const script = (name, line) => writeFileSync(join(bin, name), `#!/bin/sh\n${line}`, { mode: 0o755 })
  script('postgres', `echo 'postgres (PostgreSQL) ${version}'`)
  script('initdb', 'echo No space left on device; exit 1')
  const file = write('old.ts', `createPostgres()${withRedis('')}`)
  const { ended, temporary } = start(['run', file, '--real'], {
    env: { PATH: `${bin}:${process.env['PATH']}` },
  })
  expect(await ended).toEqual({ code: 2, output: expect.stringMatching(reason) })
  expect(labFolders(temporary)).toEqual([])
})

test.each(['SIGINT', 'SIGKILL'])(
  '%s leaves no server, even a suspended one under code that spins',
  async (signal) => {
    const marker = join(newFolder(), 'spins')
    const file = write(
      'spin.ts',
      `import { writeFileSync } from 'node:fs'
     const db = createPostgres()
     async function ann() {
       const { rows } = await db.query('SELECT pg_backend_pid() AS pid')
       process.kill(rows[0].pid, 'SIGSTOP')
       writeFileSync('${marker}', '')
       for (;;);
     }
     checkApp('test', { requests: { ann }, atEnd: { Any: () => true } })`,
    )
    const { child, temporary } = start(['run', file, '--real'])
    await eventually(() => expect(existsSync(marker)).toBe(true))
    const family = descendantsOf(child.pid)
    expect(family.some(({ args }) => args.includes('postgres'))).toBe(true)
    child.kill(signal)
    await eventually(() => {
      expect(processes().filter(({ pid }) => family.some((one) => one.pid === pid))).toEqual([])
      expect(labFolders(temporary)).toEqual([])
    })
  },
)
