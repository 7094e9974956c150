/** Tests the long runs of a scripted stage, and how a failure names what its run needed. */
// @module-tag full
import { join } from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { viewText } from '../../../src/core/draw/text.ts'
import { Checker } from '../../../src/exercises/check/checker.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { AnswerFolder, firstFailure } from '../answers.ts'
import { REFUND_FILES, SOLUTION } from './refundExercise.ts'

vi.setConfig({ testTimeout: 120_000 })

const STAGES = `
const refunded = { RefundedOnce: () => bank.keys.length === 1 }
checkApp('retry', { processes: 'many', requests: { ann }, faults: { crashes: 1 }, clientRetries: 1, atEnd: refunded })
checkApp('outage', {
  processes: 'many',
  requests: { nobody() {} },
  workers: { ann },
  faults: { timeouts: 1000, mayTimeOut: ['bank'] },
  atEnd: refunded,
})`

const CHECKS = `import { runStage } from 'splitbrain/checks'
import { test } from 'vitest'

const meta = { rung: 3, points: 1, expected: 'one refund', why: 'it is money', hints: ['a hint'] }
test('faults', { meta }, async () => {
  await runStage('retry')
  await runStage('outage', { scripted: true, why: 'outages are long' })
})`

const folder = new AnswerFolder()
for (const [path, text] of Object.entries(REFUND_FILES))
  folder.write(
    path,
    path.endsWith('checks.test.ts') ? CHECKS : path.endsWith('stages.ts') ? text + STAGES : text,
  )
const checker = Checker.watching(loadExercise(join(folder.folder, 'exercises/01-refund')))
afterAll(async () => {
  await checker.close()
  folder.remove()
})

const check = (source: string) => checker.check(folder.write('answer/start.ts', source), { types: false })
const giveUpAfter = (limit: number) =>
  `let attempts = 0\n${SOLUTION.replace('await bank.refund', `if (attempts === ${limit}) return\nattempts++\nawait bank.refund`)}`

test('an outage ends early for code that is unchanged by a failed round', async () => {
  const { verdict, checks } = await check(SOLUTION)
  expect(verdict).toBe('passed')
  expect(checks[0].bounds[1]).toMatchObject({
    driver: 'by hand',
    budgets: [expect.stringMatching(/^1,?000 timeouts/)],
  })
  expect(checks[0].bounds[1].worlds).toBeLessThan(200)
})

test.each([
  [3, /needs 3 timeouts/],
  [1000, /hidden rows.*needs 1,?000 timeouts/s],
])('code that gives up after %i attempts fails, with a short picture', async (limit, needs) => {
  const { race, why } = firstFailure(await check(giveUpAfter(limit)))
  expect(why).toBe('outages are long')
  expect(race.rows.length).toBeLessThanOrEqual(41)
  expect(viewText(race, { width: 100 })).toMatch(needs)
})

test('the empty request of a stage with only workers has no row', async () => {
  const { race } = firstFailure(await check(giveUpAfter(3)))
  expect(race.actors).toEqual(['ann'])
})

test('code that outlasts the outage passes', async () => {
  expect((await check(giveUpAfter(1001))).verdict).toBe('passed')
})

test('a retry that comes late is named as a pause', async () => {
  const { race } = firstFailure(
    await check(SOLUTION.replace('String(id)', 'String(new Date().getFullYear())')),
  )
  expect(viewText(race, { width: 100 })).toMatch(/1 crash; a pause of \d+ days before the retry/)
})
