/** Tests that each answer in a shared fork gets its own time limit, which is higher for a retest. */
// @module-tag full
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Checker } from '../../../src/exercises/check/checker.ts'
import { isOvertime } from '../../../src/exercises/check/report/explainEnding.ts'
import { SharedChecker } from '../../../src/exercises/check/sharedChecker.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { AnswerFolder } from '../answers.ts'

const CHECK_MS = 500
const ANSWER = 'export const server = {}\n'
/** The slow check uses twice its limit of CPU time, whatever the machine's speed and load. */
const CHECKS = `import process from 'node:process'
import { expect, test } from 'vitest'

const meta = { rung: 1, points: 1, expected: 'nothing', why: 'only its time matters', hints: ['Wait.'] }
test('quick', { meta }, () => { expect(1).toBe(1) })
test('slow', { meta }, () => {
  const start = process.threadCpuUsage()
  const usedMs = () => Object.values(process.threadCpuUsage(start)).reduce((sum, us) => sum + us) / 1000
  while (usedMs() < ${2 * CHECK_MS});
})
`

test('a retest stays in the fork, and the next answer has the usual limit', {
  timeout: 120_000,
}, async () => {
  const folder = new AnswerFolder()
  folder.write('90-slow/task.md', '---\nlesson: slow\nnotShown:\n  - Disks.\n---\n\n# Slow\n\nWait.\n')
  folder.write('90-slow/hidden/solution.ts', ANSWER)
  folder.write('90-slow/hidden/checks.test.ts', CHECKS)
  const file = folder.write('90-slow/start.ts', ANSWER)
  const { checkMs } = DEFAULT_LIMITS
  Object.assign(DEFAULT_LIMITS, { checkMs: CHECK_MS })
  const shared = new SharedChecker(loadExercise(join(folder.folder, '90-slow')))
  const checkInIsolation = vi.spyOn(Checker.prototype, 'check')
  onTestFinished(async () => {
    Object.assign(DEFAULT_LIMITS, { checkMs })
    checkInIsolation.mockRestore()
    await shared.close()
    folder.remove()
  })
  const check = async (only, retested = []) => {
    const { checks } = await shared.check(file, { types: false, keepsOrder: true, only, retested })
    return checks.find(({ name }) => name === only)
  }

  expect((await check('quick')).verdict).toBe('passed')
  expect((await check('slow', ['slow'])).verdict).toBe('passed')
  expect(checkInIsolation).not.toHaveBeenCalled()
  expect(await check('slow')).toSatisfy(isOvertime)
})
