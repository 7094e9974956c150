// @module-tag long
/** Takes a design in one file through the real program: testing, reloading, tokens, and what must not run. */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { tokenOf } from '../../src/core/run/trace/token.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { scratch } from '../systems/runtime/scratch.ts'
import { KEYS, PROGRAM, Terminal } from './terminal.ts'

const SLOW = { timeout: 120_000 }
const IN_CI = { ...SLOW, tags: 'ci' }
const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n`

/** Its name hides a built-in protocol. */
const CODE = `const server = defineNode({
  start: () => ({ seats: 1 }),
  on: {
    book(state, _, ctx) {
      if (ctx.config.checks && state.seats === 0) return
      state.seats -= 1
    },
  },
})
export default defineProtocol({
  name: 'leases',
  roles: { server },
  params: { checks: false },
  requests: { book: { to: 'server' } },
  invariants: { NeverOversold: ({ server }) => server.seats >= 0 },
})`
const REQUESTS = 'request ann server book\nrequest bob server book'
const SEARCH = fence('scenario', `cluster leases checks=true\n${REQUESTS}\nexplore`)
const NOTE = `# Seats\n\n${fence('ts protocol', CODE)}\n${SEARCH}`
const regressed = (text: string) => text.replace('seats === 0', 'seats === 9')

function newHome(files: Record<string, string> = {}) {
  const home = scratch()
  const workspace = join(home, 'workspace')
  const options = { cwd: home, env: { ...process.env, SPLITBRAIN_WORKSPACE: workspace } }
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(home, name)), { recursive: true })
    writeFileSync(join(home, name), text)
  }
  for (const [name, text] of Object.entries(files)) write(name, text)
  return {
    home,
    write,
    run: (words: string, input = '') =>
      spawnSync(process.execPath, [PROGRAM, ...words.split(' ')], { ...options, input, encoding: 'utf8' }),
    start: (...words: string[]) => spawn(process.execPath, [PROGRAM, ...words], options),
    open(...words: string[]): Terminal {
      const terminal = new Terminal({ columns: 100, rows: 60, words, workspace })
      onTestFinished(() => terminal.close())
      return terminal
    },
  }
}

describe('run NOTE.md', () => {
  test.each([
    ['a design that holds', NOTE, 0, /✓ note.md:22: NeverOversold held.*\n +! nothing shows/],
    ['a regression', regressed(NOTE), 1, /✗ note.md:22: expected held, but NeverOversold violated/],
    [
      'an exception, although a violation is expected',
      NOTE.replace('state.seats -= 1', 'state.seats -= state.setas').replace(
        'cluster',
        '# Expect: violated\ncluster',
      ),
      1,
      /✗ .*"setas"; did you mean "seats".*note.md:9/,
    ],
    [
      'a property that no cell checks',
      NOTE.replace('  invariants:', '  eventually: { Empty: ({ server }) => server.seats === 0 }, $&'),
      0,
      /No cell checks Empty/,
    ],
    [
      'a cell without a verdict',
      `${NOTE}\n${fence('scenario', 'cluster leases')}`,
      0,
      /note.md:29: no verdict/,
    ],
    ['may-crash without a budget', NOTE.replace('explore', 'explore may-crash=server'), 0, /add crashes=1/],
    ['a clock that is not called', NOTE.replace('-= 1', '-= ctx.now'), 1, /write ctx.now\(\)/],
    ['an assignment in an invariant', NOTE.replace('>= 0', '= 0'), 3, /can only read the state/],
    [
      'random runs without crashes',
      NOTE.replace('explore', 'fuzz NeverOversold crashes=0'),
      0,
      /held in(?!.*crash)/,
    ],
    ['a syntax error', NOTE.replace('-= 1', '-= )'), 3, /note.md:9: /],
    ['a search that gives up', NOTE.replace('explore', 'explore states=2'), 4, /gave up/],
    ['a file that checks nothing', '# Notes\n\nOnly prose.\n', 1, /checks nothing/],
    [
      'a TypeScript cell that throws',
      `${NOTE}\n${fence('ts id=t', 'missing()')}`,
      2,
      /missing is not defined/,
    ],
    ['a plain scenario', '# A comment\ncluster two-phase-commit\ncrash tm\nshow state\n', 0, /down/],
  ])('%s', SLOW, (_, text, status, output) => {
    const result = newHome({ 'note.md': text }).run('run note.md')
    expect([result.status, result.stdout + result.stderr]).toEqual([status, expect.stringMatching(output)])
  })
})

test("a token replays only on its own side of a name that a notebook's protocol hides", IN_CI, () => {
  const { run } = newHome({ 'note.md': NOTE, 'seats.ts': CODE })
  const [, token] = /^replay (\S+)$/m.exec(run('repl note.md', `${REQUESTS}\nexplore\n`).stdout)!
  expect(run('repl seats.ts', `replay ${token}\nnodes.server.seats\n`).stdout).toMatch(/^-1$/m)
  expect(run(`replay ${token}`)).toMatchObject({ status: 2, stderr: expect.stringContaining('repl FILE') })
  expect(run('repl', `replay ${token}\n`)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/of a\s+notebook/),
  })

  const other = tokenOf({
    program: 'leases',
    rules: [],
    names: ['server'],
    params: {},
    options: {},
    trace: [],
  })
  expect(run('repl note.md', `replay ${other}\n`).stderr).toContain('hides')
})

test('a prompt reloads its file, keeps its requests, and refuses to run old code', IN_CI, async () => {
  const { start, write } = newHome({ 'note.md': NOTE })
  const prompt = start('repl', 'note.md')
  onTestFinished(() => void prompt.kill())
  let printed = ''
  const printedMore = new EventTarget()
  for (const stream of [prompt.stdout, prompt.stderr])
    stream.on('data', (text) => {
      printed += text
      printedMore.dispatchEvent(new Event('text'))
    })
  const answers = async (lines: string, ...expected: RegExp[]) => {
    printed = ''
    prompt.stdin.write(`${lines}\n`)
    while (!expected.every((one) => one.test(printed))) await once(printedMore, 'text')
  }
  await answers(`cluster leases checks=true\n${REQUESTS}\nexplore`, /held in all/)
  write('note.md', NOTE.replace('-= 1', '-= )'))
  await answers('explore', /note.md:9: /)
  write('note.md', regressed(NOTE))
  await answers('explore', /Reloaded note.md/, /violated/)
  prompt.stdin.end()
  expect(await once(prompt, 'exit')).toEqual([3, null])
})

test('an open notebook runs nothing until asked, and then follows every save', IN_CI, async () => {
  const { home, open, write } = newHome({ 'note.md': NOTE.replace('const server', 'boom(); const server') })
  const notebook = open('notebook', join(home, 'note.md'))
  await notebook.sees('no current result')
  write('note.md', NOTE.replace('const server', 'bang(); const server'))
  await notebook.sees('bang()')
  expect(notebook.text()).not.toContain('not defined')
  notebook.type('a')
  await notebook.sees(/ 4 {2}bang\(\).*\n.*✗ {2}bang is not defined/)

  write('note.md', NOTE)
  await notebook.sees('Holds in all')
  expect(notebook.text()).not.toContain('not defined')
  write('note.md', NOTE.replace('-= 1', '-= )'))
  await notebook.sees(/✗ {2}Unexpected/)
  expect(notebook.text()).not.toMatch(/hold|held/i)

  // This search would take minutes.
  const endless = "state.seats += 1; ctx.send('server', { type: 'book' })"
  write('note.md', NOTE.replace('state.seats -= 1', endless).replace('explore', 'explore states=1000000000'))
  await notebook.sees(/\d states.*stops/)
  write('note.md', regressed(NOTE))
  await notebook.sees('Violated in 2 steps')
})

test('the full-screen prompt says that it has reloaded as soon as the file is saved', SLOW, async () => {
  const { home, open, write } = newHome({ 'note.md': NOTE })
  const prompt = open('repl', join(home, 'note.md'))
  await prompt.sees('leases: server')
  write('note.md', regressed(NOTE))
  await prompt.sees('Reloaded note.md')
})

test(
  'a figure warns of a verdict that its cell does not expect, and of a search that never failed',
  SLOW,
  () => {
    const expecting = SEARCH.replace('cluster', '# Expect: violated\ncluster')
    const { stdout } = newHome({ 'note.md': `${NOTE}\n${expecting}` }).run('notebook note.md --plain')
    expect(stdout).toMatch(/Figure 1.*! nothing shows.*Figure 2.*! "# Expect:" says violated/s)
  },
)

test('export warns of a broken fix, which its page shows only behind the switch', SLOW, () => {
  const switched = NOTE.replace(
    'cluster leases checks=true',
    '# Controls: checks\n# Expect: violated|held\ncluster leases checks=false',
  )
  const { run } = newHome({ 'good.md': switched, 'bad.md': regressed(switched) })
  expect(run('export good.md').stderr).toBe('')
  expect(run('export bad.md').stderr).toMatch(/^bad.md:22: "# Expect:" says held/)
})

test("saving a course's protocol reruns an open notebook", SLOW, async () => {
  const file = `import { defineNode, defineProtocol } from 'splitbrain'\n${CODE.replace('leases', 'seats')}`
  const { home, open, write } = newHome({
    'course/course.yaml': 'title: Own\n',
    'course/protocols/seats.ts': file,
    'note.md': SEARCH.replace('leases', 'seats'),
  })
  const notebook = open('--course', join(home, 'course'), 'notebook', join(home, 'note.md'))
  await notebook.sees('no current result')
  notebook.type('a')
  await notebook.sees('Holds in all')
  write('course/protocols/seats.ts', regressed(file))
  await notebook.sees('Violated in 2 steps')
})

test('a protocol is added and edited in the program', SLOW, async () => {
  const { home, open } = newHome({ 'note.md': '# Seats\n' })
  const notebook = open('notebook', join(home, 'note.md'))
  await notebook.sees('? more')
  notebook.type('?')
  await notebook.sees('protocol of your own')
  notebook.type('/protocol of your\r')
  await notebook.sees('NeverOversold')
  notebook.type(') ')
  await notebook.sees(') const server')
  notebook.type(KEYS.esc)
  await notebook.sees(/ 4 {2}\) const server.*\n.*✗ {2}Unexpected/)
  expect(readFileSync(join(home, 'note.md'), 'utf8')).toContain('```ts protocol\n) const server')
  notebook.type(`e${KEYS.home}\u001b[3~`)
  await notebook.sees('editing')
  notebook.type(KEYS.esc)
  await notebook.sees('? more')
  notebook.type(':')
  await notebook.sees('select cells')
  notebook.type(`cluster seats\r${REQUESTS.replace('\n', '\r')}\rexplore\r`)
  await notebook.sees('Violated in 2 steps: NeverOversold')
})

describe('the examples', () => {
  const folder = join(packageRoot(), 'lessons', 'notebooks')
  const names = readdirSync(folder).filter((name) => name.endsWith('.md'))

  test.each(names)('%s is copied by its name, runs, and has the same code in Chinese', SLOW, (name) => {
    const { run } = newHome()
    expect(run(`notebook ${name.replace('.md', '')} --plain`)).toMatchObject({ status: 0, stderr: '' })
    const hasVerdicts = name !== 'example-experiment.md'
    if (hasVerdicts) expect(run(`run workspace/notebooks/${name}`)).toMatchObject({ status: 0, stderr: '' })
    const codeOf = (file: string) =>
      readFileSync(file, 'utf8')
        .match(/^```.*?^```$/gms)!
        .map((block) => block.replace(/(?<=Figure: ).*|(?<=Controls: \S+ ).*|(?<=labels: ).*/g, ''))
    expect(codeOf(join(folder, 'zh-CN', name))).toEqual(codeOf(join(folder, name)))
  })
})

test("a node that is named after no role is the protocol's mistake", SLOW, () => {
  const protocol = `const idle = defineNode({ on: {} })
export default defineProtocol({ name: 'p', roles: { db: idle, shop: idle }, cluster: ['kiosk'], invariants: { Ok: () => true } })`
  const { run } = newHome({
    'p.md': fence('ts protocol', protocol) + fence('scenario', 'cluster p\nexplore'),
  })
  expect(run('run p.md')).toMatchObject({
    status: 3,
    stdout: expect.stringContaining('"kiosk" is named after none'),
  })
})

test(
  'notebooks that use the same name keep their own protocols, and an example is copied',
  SLOW,
  async () => {
    const { home, open } = newHome({
      'workspace/notebooks/a.md': NOTE.replace('Seats', 'Alpha'),
      'workspace/notebooks/b.md': regressed(NOTE).replace('Seats', 'Beta'),
      'workspace/notebooks/c.md': `# Gamma\n\n${fence('scenario', 'cluster leases\nrun 10ms')}`,
    })
    const list = open('notebook')
    const visits = {
      Alpha: 'Figure 1: held',
      Beta: 'Figure 1: violated',
      Gamma: 'Every cell',
      'five-minute': 'Every cell',
    }
    for (const [title, result] of Object.entries(visits)) {
      await list.sees('New notebook')
      list.type(`${title}\r`)
      await list.sees('no current result')
      list.type('a')
      await list.sees(result)
      list.type(KEYS.esc)
    }
    expect(readdirSync(join(home, 'workspace', 'notebooks'))).toContain('example-tour.md')
  },
)
