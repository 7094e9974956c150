/** Tests `run FILE.ts` as a command: its exit codes, its imports, and stopping it. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { assertApp } from '../../../src/app.ts'
import { runCli } from '../../e2e/runCli.ts'
import { PROGRAM } from '../../e2e/terminal.ts'
import { scratch } from '../../systems/runtime/scratch.ts'

const APP = `import { checkApp, createRedis } from 'splitbrain/app'
const redis = createRedis({ n: 0 })
async function broken() { await redis.set('n', Number(await redis.get('n')) + 1) }
const fixed = () => redis.incr('n')
const race = (run) => ({ requests: { ann: run, bob: run }, atEnd: { Two: async () => (await redis.get('n')) === '2' } })
`
const HOLDS = "checkApp('holds', race(fixed))\n"
const FAILS = "checkApp('fails', race(broken))\n"
const GIVES_UP = "checkApp('large', { ...race(fixed), maxStates: 2 })\n"
const BUG = "checkApp('bug', { ...race(broken), expect: 'Two' })\n"
const WARNS = `${BUG}checkApp('warns', { ...race(fixed), clientRetries: 1 })\n`

function writeFiles(files) {
  const cwd = scratch()
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), text)
  }
  return cwd
}

function run(cwd, ...words) {
  const { status, stdout, stderr } = runCli(['run', ...words], { cwd })
  return { status, output: stdout + stderr }
}

test.each([
  ['a pass', HOLDS, [], 0],
  ['an expected violation', BUG + HOLDS, ['--fail-on-warning'], 0],
  [
    'a broken version of another invariant',
    BUG.replace("expect: 'Two'", "atEnd: { Other: () => false }, expect: 'Other'") + HOLDS,
    ['--fail-on-warning'],
    1,
  ],
  ['a pass without a broken version beside it', HOLDS, ['--fail-on-warning'], 1],
  ['a violation that does not come', "checkApp('bug', { ...race(fixed), expect: 'Two' })", [], 1],
  ['a violation beside a search that gave up', FAILS + GIVES_UP, [], 1],
  ['one check of two', FAILS + HOLDS, ['--only', 'holds'], 0],
  ['an unknown check', HOLDS, ['--only', 'hold'], 2],
  ['no check', '', [], 1],
  ['a warning', WARNS, [], 0],
  ['a warning that counts', WARNS, ['--fail-on-warning'], 1],
  ['a syntax error', 'checkApp(', [], 3],
  ['an unsupported command', "checkApp('sorted', race(() => redis.zadd('z', 1, 'a')))", [], 3],
  ['a search that gave up', HOLDS + GIVES_UP, [], 4],
])('the exit code of %s', (_, checks, flags, status) => {
  expect(run(writeFiles({ 'app.ts': APP + checks }), 'app.ts', ...flags)).toMatchObject({ status })
})

test('a scenario in a .ts file still runs as one', () => {
  const scenario = '# A payment\ncluster deposit shop bank\nrequest ann shop pay id=o1\nrun 1s\n'
  const cwd = writeFiles({ 'a.ts': scenario, 'a.scenario': scenario })
  expect(run(cwd, 'a.ts')).toEqual({ status: 0, output: run(cwd, 'a.scenario').output })
})

test("a handler may come from the project's other files, and use its packages", () => {
  const cwd = writeFiles({
    'package.json': '{}',
    'node_modules/plus/package.json': '{ "main": "index.js" }',
    'node_modules/plus/index.js': 'exports.plus = (a, b) => Number(a) + b',
    'src/step.json': '1',
    'src/count.ts': `import Redis from 'ioredis'
      import { plus } from 'plus'
      import step from './step.json'
      const redis = new Redis(process.env.REDIS_URL)
      export const count = async () => redis.set('n', plus(await redis.get('n'), step))`,
    'test/app.ts': `${APP}import { count } from '../src/count.js'\ncheckApp('count', race(count))`,
  })
  expect(run(cwd, 'test/app.ts')).toEqual({ status: 1, output: expect.stringContaining('count.ts') })
})

test.each(['../secret.json', './link.json', './notes.txt', 'node:fs', 'missing'])(
  'importing %s is an error at its line',
  (path) => {
    const cwd = writeFiles({
      'secret.json': '"hunter2"',
      'project/package.json': '{}',
      'project/notes.txt': 'hunter2',
      'project/app.ts': `${APP}import secret from '${path}'\ncheckApp(secret, race(fixed))`,
    })
    symlinkSync('../secret.json', join(cwd, 'project/link.json'))
    const { status, output } = run(cwd, 'project/app.ts')
    expect({ status, output }).toEqual({ status: 3, output: expect.stringMatching(/^app\.ts:6: /) })
    expect(output).not.toContain('hunter2')
  },
)

test.each(['SIGINT', 'SIGTERM'])('%s stops a search', async (signal) => {
  const endless = `const many = async () => { for (let i = 0; i < 200; i++) await redis.incr('n') }
    checkApp('endless', { requests: { a: many, b: many, c: many }, always: { Any: () => true }, maxStates: 1e12 })`
  const cwd = writeFiles({ 'app.ts': APP + HOLDS + endless })
  const child = spawn(process.execPath, [PROGRAM, 'run', 'app.ts'], { cwd })
  onTestFinished(() => void child.kill('SIGKILL'))
  // The first check's verdict comes just before the second search starts.
  await once(child.stdout, 'data')
  child.kill(signal)
  const [code, endedBy] = await once(child, 'exit')
  expect(endedBy ?? code).toBeOneOf([signal, 130, 143])
})

test('assertApp throws the report unless every verdict is the expected one', () => {
  const file = join(writeFiles({ 'app.ts': APP + HOLDS + FAILS + WARNS }), 'app.ts')
  expect(() => assertApp(file)).toThrow('Two')
  expect(() => assertApp(file, { only: 'holds' })).not.toThrow()
  expect(() => assertApp(file, { only: 'warns', failOnWarning: true })).toThrow('clientRetries')
  expect(() => assertApp(file, { onyl: 'holds' })).toThrow('onyl')
})

test.each(['', '// nothing yet', 'cluster deposit shop bank\nexplore EffectOnce'])(
  'assertApp rejects the file %j, which has no check',
  (text) => {
    expect(() => assertApp(join(writeFiles({ 'app.ts': text }), 'app.ts'))).toThrow()
  },
)
