/** Tests the messages for answers that hang, throw, exit, flood the log, exhaust memory or don't compile. */
// @module-tag long
import { spawn } from 'node:child_process'
import { existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, onTestFinished, test } from 'vitest'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { until } from '../systems/runtime/scratch.ts'
import { AnswerFolder, answerThat, CheckedAnswers, firstFailure } from './answers.ts'
import { commandOf, descendants } from './processes.ts'

const answers = new CheckedAnswers('09-two-phase-commit')
const LAUNCHER = `${packageRoot()}/cli/splitbrain.cjs`
const HUNG_IN = 'votes yes if configured to'

test('an infinite loop is reported with its check and handler, and later checks are skipped', {
  tags: ['full', 'ci'],
}, async () => {
  const report = await answers.check(answerThat('while (true) state.n++'))
  expect(report.verdict).toBe('failed')
  expect(firstFailure(report)).toMatchObject({ name: HUNG_IN, verdict: 'failed' })
  expect(firstFailure(report).happened).toBe(
    'participant: on.prepare was stopped: it had not returned after 1,000,000 loop iterations and calls',
  )
  expect(firstFailure(report).place).toBe('start.ts:11:7')
  const after = report.checks.slice(report.checks.indexOf(firstFailure(report)) + 1)
  expect(after.every((one) => one.verdict === 'skipped')).toBe(true)
})

test('an infinite loop outside any handler gets a distinct message', { tags: 'full' }, async () => {
  const report = await answers.check(answerThat('', 'while (true);'))
  expect(firstFailure(report).happened).toMatch(
    /^the code outside any handler was stopped: it had not returned/,
  )
})

test('infinite recursion is reported with its line', { tags: ['full', 'ci'] }, async () => {
  const report = await answers.check(
    answerThat('again(1)', 'function again(n: number): number { return again(n + 1) + 1 }'),
  )
  expect(firstFailure(report).happened).toBe(
    'participant: on.prepare was stopped: functions had called each other 1,000 deep and none had returned',
  )
  expect(firstFailure(report).place).toBe('start.ts:2:1')
})

test('a throw is reported with its line, and the other checks still run', { tags: 'full' }, async () => {
  const report = await answers.check(answerThat("\n      throw new Error('not written yet')"))
  expect(firstFailure(report)).toMatchObject({
    happened: 'on.prepare threw: not written yet',
    place: 'start.ts:12:13',
  })
  expect(report.checks.some((one) => one.verdict === 'skipped')).toBe(false)
})

test('process.exit is not available', { tags: ['full', 'ci'] }, async () => {
  const report = await answers.check(
    answerThat('process.exit(0)', 'declare const process: { exit(code: number): never }'),
  )
  expect(firstFailure(report).happened).toBe(
    'on.prepare threw: process is not available here: a node has no process: it sees its state, its messages and ctx',
  )
})

test('unbounded memory growth is stopped', { tags: ['full', 'ci'] }, async () => {
  const report = await answers.check(
    answerThat('const all: unknown[] = []; while (true) all.push(new Array(1e4).fill(state.n))'),
    // Raise the time limits, or the machine's speed would decide which limit is reached first.
    { enteredMs: 30_000, checkMs: 30_000 },
  )
  expect(report.verdict).toBe('failed')
  expect(firstFailure(report)).toMatchObject({ name: HUNG_IN, verdict: 'failed' })
  expect(firstFailure(report).happened).toMatch(/used up its memory/)
})

test('copies of a typed array count toward the memory of the process', { tags: ['full', 'ci'] }, async () => {
  const report = await answers.check(
    answerThat(
      'const all = [new Uint8Array(1e7).fill(1)]; for (let i = 0; i < 150; i++) all.push(all[0].slice())',
    ),
    { enteredMs: 30_000, checkMs: 30_000, rssMb: 400 },
  )
  expect(firstFailure(report).happened).toMatch(/used up its memory in participant: on\.prepare/)
})

test('a class instance in the state is refused, but not as a throw', { tags: 'full' }, async () => {
  const report = await answers.check(answerThat('state.n = new Bucket()', 'class Bucket {}'))
  expect(firstFailure(report)).toMatchObject({
    happened: expect.stringContaining('state.n is a Bucket'),
    why: expect.stringMatching(/^the state is copied between handlers/),
  })
})

test('a million lines of output are capped', { tags: ['full', 'ci'] }, async () => {
  const report = await answers.check(
    answerThat(
      "for (let i = 0; i < 1e6; i++) console.log('line', i)",
      'declare const console: { log(...parts: unknown[]): void }',
    ),
  )
  const flooded = report.checks.find((one) => one.name === HUNG_IN)!
  expect(flooded.verdict).toBe('failed')
  expect(flooded.happened).toBe(
    'on.prepare threw: console.log was called more than 10000 times in one check: log less',
  )
  expect(flooded.log).toHaveLength(201)
  expect(flooded.log.at(-1)).toMatch(/^\.\.\. and 10,0\d\d lines more$/)
  expect(flooded.log[0]).toBe('line 0')
})

test('clocks, random numbers and asynchronous code are not available', { tags: ['full', 'ci'] }, async () => {
  const cases = [
    ['Date.now()', 'Date is not available here: read the time with ctx.now()'],
    ['Math.random()', 'Math.random is not available here: choose at random with ctx.pick(list)'],
    ['setTimeout(() => {}, 1)', 'setTimeout is not available here: arm a timer'],
    ["Function('return 1')()", 'Function is not available here'],
  ] as const
  for (const [use, advice] of cases) {
    const report = await answers.check(
      answerThat(use, 'declare const setTimeout: (f: () => void, ms: number) => void'),
    )
    expect(firstFailure(report).happened, use).toContain(advice)
  }
})

/** A helper that mutates an object through a parameter, so that no assignment names the object itself. */
const INCREMENT = 'const ZERO = 0; function increment(box: { n: number }) { return box.n++ }'

test.each([
  ['a variable', 'let calls = 0; const next = () => calls++'],
  ['an object', `${INCREMENT}; const calls = { n: ZERO }; const next = () => increment(calls)`],
  [
    'a closure',
    `${INCREMENT}; function counter() { const calls = { n: ZERO }; return () => increment(calls) }; const next = counter()`,
  ],
])('state outside the node is detected in %s', { tags: ['full', 'ci'] }, async (_where, top) => {
  const report = await answers.check(
    answerThat("ctx.send(from, { type: 'vote', tx: body.tx, yes: next() % 2 === 0 })", top),
  )
  expect(firstFailure(report).happened).toContain('is not deterministic')
})

test.each([
  { hang: 'for (;;);', place: 'start.ts:5:21', happened: /1,000,000 loop iterations and calls/ },
  { hang: 'let n = 7n; for (;;) n = n ** 9n', place: 'start.ts:5:9', happened: /by the clock/ },
])(
  'after a hang in the fifth check ($hang), the first four are reported and the rest are skipped',
  { tags: 'full' },
  async ({ hang, place, happened }) => {
    const source = answerThat('').replace('on: { begin', `on: { inquire() { ${hang} }, begin`)
    const { checks } = await answers.check(source.replace("{ type: 'begin'; tx: string }>", 'never>'))
    expect(checks.slice(0, 5).map(({ name, verdict }) => `${verdict} ${name}`)).toEqual([
      'passed sends prepare to every participant',
      'failed votes yes if configured to',
      'failed votes no if configured to',
      'failed votes as ctx.pick chooses',
      'failed presumes abort for an unknown transaction',
    ])
    expect(checks[4]).toMatchObject({ place, happened: expect.stringMatching(happened) })
    expect(checks[4]!.why).toMatch(/The checks after this one were not run$/)
    expect(checks.slice(5).every(({ verdict }) => verdict === 'skipped')).toBe(true)
  },
)

test('a command that is killed midway leaves no process or file behind', {
  tags: ['full', 'ci'],
}, async () => {
  const course = new AnswerFolder()
  onTestFinished(() => course.remove())
  const marker = join(course.folder, 'started')
  // The check blocks its thread without using the processor, so no time limit ends it before the kill does.
  const checks = `import { writeFileSync } from 'node:fs'
import { test } from 'vitest'
test('blocks', { meta: { rung: 1, points: 1, expected: 'an end', why: 'it waits', hints: ['None.'] } }, () => {
  writeFileSync(${JSON.stringify(marker)}, '')
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
})`
  course.write('course.yaml', 'title: A course\n')
  course.write('exercises/01-blocked/task.md', '# Blocked\n')
  course.write('exercises/01-blocked/start.ts', '')
  course.write('exercises/01-blocked/hidden/checks.test.ts', checks)
  const file = answers.write('start.ts', answerThat(''))
  const files = readdirSync(answers.folder)
  const command = spawn(process.execPath, [LAUNCHER, '--course', course.folder, 'check', 'blocked', file], {
    env: { ...process.env, SPLITBRAIN_WORKSPACE: answers.folder },
    stdio: 'ignore',
  })
  onTestFinished(() => void command.kill('SIGKILL'))
  await until(() => existsSync(marker))
  const started = descendants(command.pid!)
  expect(started).toContainEqual(expect.objectContaining({ command: expect.stringContaining('worker.js') }))
  command.kill('SIGKILL')
  await until(() => started.every(({ pid, command }) => commandOf(pid) !== command))
  expect(readdirSync(answers.folder)).toEqual(files)
})

test('a compile error is reported with its location, and no check runs', async () => {
  const report = await answers.check('export const coordinator =\n  nonsense nonsense\n')
  expect(report.verdict).toBe('error')
  expect(report.problem).toMatchObject({ place: 'start.ts:2:12' })
  expect(report.checks.every((one) => one.verdict === 'skipped')).toBe(true)
})

test('a symbolic link cannot escape the answer’s folder', { tags: ['full', 'ci'] }, async () => {
  const elsewhere = new AnswerFolder()
  writeFileSync(`${elsewhere.folder}/secret.ts`, 'export const secret = 1\n')
  symlinkSync(`${elsewhere.folder}/secret.ts`, `${answers.folder}/linked.ts`)
  const { problem } = await answers.check(answerThat('', "import { secret } from './linked.ts'\nsecret"))
  elsewhere.remove()
  expect(problem?.message).toBe('"./linked.ts" lies outside the folder of the code')
})

test('passing a folder reports which file to pass instead', { tags: 'full' }, async () => {
  const { problem } = await answers.checker.check(answers.folder, { types: false })
  expect(problem).toMatchObject({ message: `${answers.folder} is a folder`, place: null })
  expect(problem?.next).toContain('start.ts')
})

test('async code and imports of Node modules or other folders are rejected with a reason', async () => {
  for (const [source, place, reason] of [
    [answerThat('', 'export async function later() {}'), 'start.ts:2:1', 'async and await are not available'],
    [
      answerThat('', "import { readFileSync } from 'node:fs'\nreadFileSync('/')"),
      'start.ts:2:30',
      '"node:fs" cannot be imported',
    ],
    [answerThat('', "import '../outside.ts'"), 'start.ts:2:8', 'lies outside the folder of the code'],
  ] as const) {
    const { problem } = await answers.check(source)
    expect(problem?.place).toBe(place)
    expect(problem?.message).toContain(reason)
  }
})

test('ctx.reply without a request reports what is missing', { tags: 'full' }, async () => {
  const report = await answers.check(answerThat("ctx.reply(undefined as never, { type: 'vote' })"))
  expect(firstFailure(report).happened).toMatch(/^on\.prepare threw: ctx\.reply needs the request to answer/)
})

test('the message for a missing export says what to write', { tags: 'full' }, async () => {
  const report = await answers.check(
    "import { defineNode } from 'splitbrain'\nexport const coordinator = defineNode<{}, never>({ start: () => ({}), on: {} })\n",
  )
  expect(firstFailure(report).happened).toBe(
    'the answer exports "coordinator", but no "participant"; write: export const participant = defineNode({ ... })',
  )
})

test('a missing file is reported with a suggested fix', { tags: 'full' }, async () => {
  const report = await answers.checker.check(`${answers.folder}/nowhere.ts`)
  expect(report.problem?.message).toBe(`there is no file ${answers.folder}/nowhere.ts`)
  expect(report.problem?.next).toContain('reset the exercise')
})

test('no message to the learner names the hidden files', { tags: ['full', 'ci'] }, async () => {
  const report = await answers.check(answerThat("throw new Error(new Error().stack ?? '')"))
  const leak = /.{0,20}(hidden|checks\.test|\.build|node_modules).{0,20}/.exec(JSON.stringify(report))
  expect(leak?.[0]).toBeUndefined()
})
