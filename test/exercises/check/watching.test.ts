/** Tests that a watching checker reuses its fork, and still reports what a cold check reports. */
// @module-tag full
// @module-tag long
import { afterAll, expect, test } from 'vitest'
import { Checker, checkExercise } from '../../../src/exercises/check/checker.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { AnswerFolder } from '../answers.ts'
import { commandOf, descendants } from '../processes.ts'

const files = new AnswerFolder()
afterAll(() => files.remove())

const META = "{ meta: { rung: 1, points: 1, expected: 'it echoes', why: 'it must', hints: ['Echo.'] } }"

/** The first check fails if the module's state outlives an answer. */
const checksWith = (more = '', name = 'echoes') => `
import { answer, byHand, defineProtocol, makeModel } from 'splitbrain/checks'
import { expect, test } from 'vitest'
let runs = 0
test('is loaded anew', ${META}, () => expect(++runs).toBe(1))
test('${name}', ${META}, () => {
  const echo = defineProtocol({ name: 'echo', cluster: ['n1'], properties: [], roles: () => answer('echo') })
  const run = byHand(makeModel(echo)).request('n1', { type: 'say' }).deliver({ type: 'say' })
  expect(run).toSend({ type: 'said' })
})
${more}`

const answerWith = (code = '') => `import { defineNode } from 'splitbrain'
export const echo = defineNode({
  start: () => ({}),
  on: { say(_state, message, ctx) { ${code}; ctx.reply(message, { type: 'said' }) } },
})`

const OPTIONS = { types: false, scenarios: true }
const SLOW = { timeout: 240_000 }
const IN_CI = { ...SLOW, tags: 'ci' }

const forks = () =>
  descendants(process.pid)
    .filter(({ command }) => command.endsWith('worker.js'))
    .map(({ pid }) => pid)

async function watching(body: (checker: Checker, folder: string) => Promise<void>): Promise<void> {
  files.write('01-echo/task.md', '# Echo\n')
  files.write('01-echo/start.ts', answerWith())
  files.write('01-echo/hidden/checks.test.ts', checksWith())
  const folder = `${files.folder}/01-echo`
  const checker = Checker.watching(loadExercise(folder))
  try {
    await body(checker, folder)
  } finally {
    await checker.close()
  }
  expect(forks()).toEqual([])
}

const save = (code = '') => files.write('answer/start.ts', answerWith(code))
const timeless = (report: CheckReport) => ({ ...report, ms: 0 })

test('passing and failing answers share one fork, unlike those of an ordinary checker', IN_CI, () =>
  watching(async (checker, folder) => {
    const first = forks()
    for (const [code, verdict] of [
      ['', 'passed'],
      ['return', 'failed'],
      ['', 'passed'],
    ]) {
      expect((await checker.check(save(code), OPTIONS)).verdict).toBe(verdict)
      expect(forks()).toEqual(first)
    }
    const ordinary = new Checker(loadExercise(folder))
    const own = forks().filter((pid) => !first.includes(pid))
    await ordinary.check(save(), OPTIONS).finally(() => expect(own.map(commandOf)).toEqual([null]))
    await ordinary.close()
  }),
)

const TAMPERING = `for (const shared of [Object.prototype, Array.prototype, Math, console, defineNode, ctx.peers,
  ctx.config, ctx.refuse(), Object.getPrototypeOf(ctx), Object.getPrototypeOf(ctx.disk), message.body])
  try { console.log(shared.mark); shared.mark = 'left behind' } catch {}`

test('a runaway or tampering answer, and the one after it, get the reports of a cold check', IN_CI, () =>
  watching(async (checker, folder) => {
    const cold = async (file: string) => timeless(await checkExercise(loadExercise(folder), file, OPTIONS))
    const passed = await cold(save())
    expect(passed.verdict).toBe('passed')
    for (const code of [
      TAMPERING,
      TAMPERING,
      'while (true);',
      'const all = []; for (let i = 0; i < 90000; i++) all.push(new Array(10000).fill(i))',
    ]) {
      const streamed: string[] = []
      const report = await checker.check(save(code), {
        ...OPTIONS,
        onCheck: ({ name }) => streamed.push(name),
      })
      expect(timeless(report), code).toEqual(await cold(save(code)))
      expect(streamed, code).toEqual(['is loaded anew', 'echoes'])
      expect(timeless(await checker.check(save(), OPTIONS)), code).toEqual(passed)
    }
  }),
)

test('an answer is not blamed for the memory that earlier runs have left behind', SLOW, () =>
  watching(async (checker) => {
    const leak = 'for (let i = 0; i < 1500; i++) (globalThis.kept ??= []).push(new Array(10000).fill(i))'
    files.write('01-echo/hidden/checks.test.ts', checksWith(`test('leaks', ${META}, () => { ${leak} })`))
    for (let i = 0; i < 3; i++) expect((await checker.check(save(), OPTIONS)).verdict).toBe('passed')
  }),
)

test('the report follows the checks on disk when they are renamed, broken and repaired', SLOW, () =>
  watching(async (checker, folder) => {
    await checker.check(save(), OPTIONS)
    for (const checks of [
      checksWith(`test('fails', ${META}, () => expect(1).toBe(2))`, 'replies'),
      checksWith("if (expect.name === 'expect') throw new Error('broken')"),
      checksWith(),
    ]) {
      files.write('01-echo/hidden/checks.test.ts', checks)
      const cold = await checkExercise(loadExercise(folder), save(), OPTIONS)
      expect(timeless(await checker.check(save(), OPTIONS))).toEqual(timeless(cold))
    }
    files.write('01-echo/hidden/checks.test.ts', 'test(')
    expect((await checker.check(save(), OPTIONS)).problem?.message).toContain('cannot be read')
  }),
)

test('an abort kills a reused fork in the middle of a check', IN_CI, () =>
  watching(async (checker) => {
    const waits = `test('waits', ${META}, () => (globalThis.isReused ? new Promise(() => {}) : void (globalThis.isReused = true)))`
    files.write('01-echo/hidden/checks.test.ts', checksWith(waits))
    await checker.check(save(), OPTIONS)
    const reused = forks()
    const run = new AbortController()
    const onCheck = ({ name }: { name: string }) => name === 'echoes' && run.abort()
    const { checks } = await checker.check(save(), { ...OPTIONS, signal: run.signal, onCheck })
    expect(checks.at(-1)!.verdict).toBe('skipped')
    expect(reused.map(commandOf)).toEqual([null])
    expect((await checker.check(save(), OPTIONS)).verdict).toBe('passed')
  }),
)
