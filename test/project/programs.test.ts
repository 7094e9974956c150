/** Checks stores in other languages: the references, and programs that misbehave in every way. */
// @module-tag long

import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { step } from '../../src/core/node/step.ts'
import { Checker, type CheckOptions, checkExercise } from '../../src/exercises/check/checker.ts'
import { handlerAt } from '../../src/exercises/check/report/shownHandler.ts'
import { storeEntry, type Template, wordedFor } from '../../src/exercises/format/programStore.ts'
import { type ProgramChoice, startProgram } from '../../src/learner/workspace/startProgram.ts'
import { resetAnswer } from '../../src/learner/workspace/workspace.ts'
import { compileProgramStore } from '../../src/systems/lockstep/compileProgramStore.ts'
import { LockstepStore } from '../../src/systems/lockstep/lockstepStore.ts'
import { sourceFiles } from '../../src/systems/runtime/standalone/lockstep/settings.ts'
import { readText } from '../house/source.ts'
import { stage, storeSource } from './stores.ts'

const LONG = { timeout: 900_000 }
const ONE_SERVER = readText('test/project/designs/oneServer.py')

let home: string
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'splitbrain-program-'))
})
afterEach(() => rmSync(home, { recursive: true, force: true }))

const inStore = (name = ''): string => join(home, 'project', name)
const start = (choice: ProgramChoice): boolean => startProgram({ folder: home }, choice)
const check = (n: number, options: CheckOptions = {}) =>
  checkExercise(stage(n), storeEntry(inStore()), { stopAtFirst: true, ...options })
const firstFailure = async (n = 1, options: CheckOptions = {}) =>
  (await check(n, options)).checks.find(({ verdict }) => verdict === 'failed')!

/** Starts a template, and puts `code` in place of the comment in its handler. Returns the place of that line. */
function withHandler(template: Template, code: string): string {
  start({ template, code: 'start' })
  const file = storeEntry(inStore())
  const lines = readFileSync(file, 'utf8').split('\n')
  const at = lines.findIndex((line) => line.includes('run the request'))
  writeFileSync(file, lines.with(at, lines[at]!.replace(/\S.*/, code)).join('\n'))
  return `${file.slice(inStore().length + 1)}:${at + 1}:1`
}

function withPython(text: string): void {
  start({ template: 'python', code: 'start' })
  writeFileSync(inStore('store.py'), text)
}

describe('the reference stores', () => {
  // `test/slow/programStores.slow.ts` takes them through the last stage.
  test.each(['python', 'go'] as const)('the one in %s fails over', LONG, async (template) => {
    start({ template, code: 'raft' })
    const only = 'lets a new server take over'
    const { checks } = await check(4, { only })
    expect(checks.find(({ name }) => name === only)!.verdict).toBe('passed')
  })
})

describe('a failure', () => {
  test('is shrunk, shows the state and the code, and replays in another process', {
    ...LONG,
    tags: 'ci',
  }, async () => {
    withPython(ONE_SERVER.replace('self.ctx.disk.sync()', 'print("not synced")'))
    const failed = await firstFailure()
    expect(failed.name).toBe('keeps acknowledged writes through power cuts')
    expect(failed.trace!.steps).toBeLessThan(12)
    expect(JSON.stringify(failed.trace!.picture)).toContain('not synced')
    expect(failed.scene!.steps.flatMap(({ changes }) => changes.map(({ name }) => name))).toContain('data.x')
    expect(JSON.stringify(failed.scene)).not.toContain('$history')
    expect(handlerAt(failed, failed.trace!.wrongStep!)!.code.functions[0]!.name).toBe('on_request')

    const checker = new Checker(stage(1), undefined, false)
    const replay = await checker
      .replayTrace(inStore('store.py'), failed.trace!.token)
      .finally(() => checker.close())
    expect(replay).toMatchObject({ kind: 'walked', walked: { stopped: null, changed: null } })
  })

  test.each([
    ['python', 'self.data["missing"]', "KeyError: 'missing'"],
    ['python', 'loop = []; loop.append(loop); self.ctx.disk.write("x", loop)', 'Circular reference'],
    ['go', '_ = *s.data["missing"] + ""', 'nil pointer dereference'],
  ] as const)('in %s names the line that threw', LONG, async (template, code, message) => {
    const place = withHandler(template, code)
    const failed = await firstFailure()
    expect(failed).toMatchObject({ happened: expect.stringContaining(message), place })
    expect(handlerAt(failed, failed.trace!.wrongStep!)!.culprit).toMatchObject({ did: 'failed' })
  })
})

test('Go finds the type of a message wherever that field is', { ...LONG, tags: 'ci' }, async () => {
  start({ template: 'go', code: 'start' })
  const source = `package main
    type Echo struct{ ctx *Context }
    func main() { Run(func(ctx *Context) Echo { return Echo{ctx} }) }
    func (e Echo) OnMessage(message Message) { e.ctx.Logf("%s", message.Type) }
    func (e Echo) OnTimer(_, _ string) {}`
  writeFileSync(inStore('store.go'), source)
  const { built } = await compileProgramStore(inStore())
  const bodies = [
    { a: 'x'.repeat(100_000), type: 'last' },
    { a: 1, type: 'middle', value: 'x' },
    { type: 'outer', value: { a: 1, type: 'inner' } },
    { a: ',"type":"text"', type: '"引号"' },
  ]
  const events = [{ event: 'start' }, ...bodies.map((body) => ({ event: 'message', body }))]
  const input = events.map((event) => `${JSON.stringify(event)}\n`).join('')
  const output = execFileSync(inStore(built.program), { input, env: built.environment, encoding: 'utf8' })
  const answers = output.trim().split('\n')
  expect(answers.flatMap((line) => JSON.parse(line).effects)).toEqual(bodies.map(({ type }) => ['log', type]))
})

describe('a program gets a clear message', () => {
  test.each([
    ['python', 'if True print()', 'SyntaxError'],
    ['go', 'missing()', 'undefined: missing'],
  ] as const)('if it does not compile as %s', LONG, async (template, code, message) => {
    const place = withHandler(template, code)
    expect((await check(1)).problem).toMatchObject({ message: expect.stringContaining(message), place })
  })

  test('if it hangs, and none of its processes is left', LONG, async () => {
    const place = withHandler(
      'python',
      'import os, time; os.system("sleep 900 & echo $! > .pid"); time.sleep(900)',
    )
    expect(await firstFailure()).toMatchObject({
      happened: expect.stringContaining("didn't answer within 5 s"),
      place,
    })
    const pid = readFileSync(inStore('.pid'), 'utf8').trim()
    const state = (): string =>
      execFileSync('sh', ['-c', `ps -o stat= -p ${pid} || true`], { encoding: 'utf8' })
    await expect.poll(state, { timeout: 60_000 }).toMatch(/^\s*(?:Z.*)?$/s)
  })

  test('if it loops forever in Go', LONG, async () => {
    const place = withHandler(
      'go',
      'for { request.Seq += int64(len(s.data)); if request.Seq < -1 { break } }',
    )
    expect(await firstFailure()).toMatchObject({ happened: expect.stringContaining("didn't answer"), place })
  })

  test.each([
    ['crashes', 'import os; os._exit(7)', 'the program ended with exit code 7'],
    [
      'prints to standard output',
      'import os; os.write(1, b"hello\\n")',
      'printed "hello" to standard output',
    ],
    ['is not deterministic', 'import random; self.ctx.log(random.random())', 'is not deterministic'],
    [
      'asks for an invalid effect',
      'self.ctx.send("n1", {"kind": "ping"})',
      'send takes a string, then an object',
    ],
  ])('if it %s', LONG, async (_, code, message) => {
    withHandler('python', code)
    expect((await firstFailure()).happened).toContain(message)
  })

  test('if a global variable survives a crash', LONG, async () => {
    withPython(
      ONE_SERVER.replace('self.data = {}', 'self.data = Store.kept').replace(
        'class Store:',
        '$&\n    kept = {}',
      ),
    )
    const only = 'stays linearizable on one server that crashes'
    expect((await firstFailure(1, { only })).why).toContain('a global variable that survives a restart')
  })

  test('if its command does not exist', LONG, async () => {
    start({ program: './missing' })
    expect(await firstFailure()).toMatchObject({
      happened: expect.stringContaining('exit code 127'),
      why: expect.stringContaining('correct "program" in project.json'),
    })
  })
})

test('a TypeScript answer never runs the program that the settings beside it name', LONG, async () => {
  start({ program: 'touch ran', build: 'touch ran' })
  for (const { name, text } of storeSource('start')) writeFileSync(inStore(name), text)
  await checkExercise(stage(1), inStore('start.ts'), { types: false, stopAtFirst: true })
  expect(sourceFiles(inStore())).not.toContain('ran')
})

test(
  'a live cluster continues from any earlier state, even one that another thread reached',
  LONG,
  async () => {
    withPython(ONE_SERVER)
    const { built } = await compileProgramStore(inStore())
    const [first, second] = [0, 1].map(() => new LockstepStore(built, { purpose: 'live', print() {} }))
    const config = { heartbeatMs: 1, electionMs: 1, batch: 1, snapshotEvery: 1 }
    const input = {
      identity: { self: 'n1', peers: [], config },
      disk: { keys: {}, logs: {} },
      nowMs: 0,
      picks: [],
    }
    const incr = ({ node }: LockstepStore, state: unknown, seq: number) => {
      const body = { type: 'incr', key: 'x', client: 'ann', seq }
      return step({ ...input, node, state, event: { kind: 'receive', from: 'ann', op: null, body } }).state
    }
    try {
      const booted = step({
        ...input,
        node: first.node,
        state: null,
        event: { kind: 'start', boot: 'first' },
      }).state
      const twice = incr(first, incr(first, booted, 1), 2)
      expect(incr(first, booted, 3).data).toEqual({ x: '1' })
      expect(incr(second, twice, 3).data).toEqual({ x: '3' })
    } finally {
      for (const store of [first, second]) store.close()
    }
  },
)

describe('the workspace', { tags: 'ci' }, () => {
  test('changes its language only while the starter is unedited', () => {
    start({ template: 'go', code: 'start' })
    withPython(ONE_SERVER)
    expect(sourceFiles(inStore())).toEqual([
      'GUIDE.md',
      'contract.py',
      'lockstep.py',
      'project.json',
      'store.py',
    ])
    expect(start({ template: 'python', code: 'start' })).toBe(false)
    expect(() => start({ template: 'python', code: 'raft' })).toThrow('store.py has work of yours')
    expect(() => start({ template: 'go', code: 'start' })).toThrow('store.py has work of yours')
    expect(readFileSync(inStore('store.py'), 'utf8')).toBe(ONE_SERVER)
  })

  test('is backed up outside the folder by a reset, where the compiler does not find it', () => {
    start({ template: 'go', code: 'raft' })
    const before = sourceFiles(inStore())
    expect(sourceFiles(resetAnswer({ folder: home }, stage(1), new Date())!)).toEqual(before)
    expect(sourceFiles(inStore()).filter((name) => name.endsWith('.go'))).toEqual([
      'contract.go',
      'lockstep.go',
      'store.go',
    ])
  })
})

test.each([
  [{ template: 'python', code: 'start' }, /ctx\.disk\.drop_prefix/, /ctx\.self|ctx[.a-z]+[A-Z]/],
  [{ template: 'go', code: 'start' }, /ctx\.Disk\.DropPrefix/, /ctx\.[a-z]/],
  [{ program: './store' }, /PROTOCOL\.md/, /\bctx\b|GUIDE/],
] as const)('the briefs and hints for %j use its own names', (choice, wanted, unwanted) => {
  start(choice)
  const stages = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => wordedFor(storeEntry(inStore()), stage(n)))
  const text = stages
    .flatMap(({ task, checks }) => [task, ...checks.flatMap(({ hints }) => hints)])
    .join('\n')
  expect(text).toMatch(wanted)
  expect(text).not.toMatch(unwanted)
  expect(text).not.toMatch(/\.ts\b|\{ type: '/)
})
