/** Tests the verdicts on a randomized algorithm: with a fair coin, with a constant, and with a livelock. */
// @module-tag full
import { afterAll, expect, test } from 'vitest'
import { Checker } from '../../../src/exercises/check/checker.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { AnswerFolder } from '../answers.ts'
import { answerWith, FAIR_COIN, NO_COIN, writeBenOrCourse } from './benOrExercise.ts'

const answers = new AnswerFolder()
const checker = new Checker(
  loadExercise(
    writeBenOrCourse(answers.folder, [
      'survivors',
      'first picks',
      'drawn picks',
      'every seed',
      'both values',
    ]),
  ),
)
afterAll(async () => {
  await checker.close()
  answers.remove()
})

const SLOW = { timeout: 120_000 }

async function check(coin: string, only: string) {
  const report = await checker.check(answers.write('start.ts', answerWith(coin)), { types: false, only })
  return { ...report.checks.find(({ name }) => name === only)!, isRetested: report.keepsOrder === true }
}

test('a random run that livelocks is reported by its first rounds, and not run again', SLOW, async () => {
  const { verdict, cause, trace, bounds, isRetested } = await check(NO_COIN, 'survivors')
  expect(verdict).toBe('failed')
  expect(cause).toMatch(
    /^from step \d+ on, the nodes only repeat one cycle \(report, proposal\), for 2,\d+ more steps$/,
  )
  expect(trace!.steps).toBe(trace!.wrongStep! + 30)
  expect(trace!.steps).toBeLessThan(50)
  expect(bounds.map(({ runs }) => runs)).toEqual([1])
  expect(isRetested).toBe(false)
})

test('a livelock that only the sorted state causes costs no points', SLOW, async () => {
  // A report arrives before the proposals of its round, but is sorted after them.
  const coin = `[...state.votes.keys()][0] === 'report1' ? ${FAIR_COIN} : ${NO_COIN}`
  expect(await check(coin, 'survivors')).toMatchObject({ verdict: 'passed', isRetested: true })
})

test('a long wait ends once its rounds are endless', SLOW, async () => {
  const { verdict, cause, trace } = await check(NO_COIN, 'drawn picks')
  expect(verdict).toBe('failed')
  expect(cause).toContain('1,4')
  expect(trace!.steps).toBeLessThan(50)
})

test('a failure is blamed on the first options only if random ones pass', SLOW, async () => {
  expect(await check(FAIR_COIN, 'first picks')).toMatchObject({
    verdict: 'failed',
    cause: expect.stringContaining('drawPicks()'),
  })
  const loaded = await check('ctx.pick([state.x, state.x])', 'first picks')
  expect([loaded.verdict, loaded.cause]).toEqual(['failed', undefined])
})

test(
  'a coin that is flipped only at the start fails under some seed, and the script is not blamed',
  SLOW,
  async () => {
    const source = answerWith('state.coin').replace(
      'start: () => ({',
      'start: (ctx) => ({ coin: ctx.pick([0, 1]),',
    )
    const { checks } = await checker.check(answers.write('start.ts', source), {
      types: false,
      only: 'every seed',
    })
    expect(checks.find(({ name }) => name === 'every seed')).toMatchObject({
      verdict: 'failed',
      cause: expect.stringContaining('one cycle'),
    })
  },
)

test('one script with several seeds accepts a fair coin, and rejects a constant', SLOW, async () => {
  expect((await check(FAIR_COIN, 'both values')).verdict).toBe('passed')
  expect((await check('0', 'survivors')).verdict).toBe('passed')
  expect((await check('0', 'both values')).happened).toBe('one value always wins')
})
