/** Tests that a deep check searches beyond the declared budgets and reports its bound. */
import { afterEach, expect, test } from 'vitest'
import { boundText } from '../../../src/base/verdict.ts'
import { DEFAULT_REQUEST } from '../../../src/exercise/kit/checkMessages.ts'
import { CheckRun, setCurrentRun } from '../../../src/exercise/kit/checkRun.ts'
import { exploreFrom } from '../../../src/exercise/kit/drivers.ts'
import { byHand } from '../../../src/exercise/kit/scriptedRun.ts'
import { deposit } from '../../../src/protocols/basics/deposit.ts'
import { effectOnce } from '../../../src/protocols/shared/effectOnce.ts'
import { AnswerLog } from '../../../src/sandbox/answerLog.ts'
import { DEFAULT_LIMITS } from '../../../src/sandbox/limits.ts'
import { makeModel } from '../../../src/world/protocol.ts'

afterEach(() => setCurrentRun(new CheckRun()))

const noAnswer = () => {
  throw new Error('this test has no answer')
}

/** Returns the bounds that a check would report. */
function bounds(deep: boolean, options: Parameters<typeof exploreFrom>[1]): readonly string[] {
  const checkRun = new CheckRun()
  checkRun.assign({
    request: { ...DEFAULT_REQUEST, deep },
    open: noAnswer,
    log: new AnswerLog(DEFAULT_LIMITS),
  })
  setCurrentRun(checkRun)
  const run = byHand(makeModel(deposit, { properties: [effectOnce] })).request('shop', {
    type: 'pay',
    id: 'o1',
  })
  return [
    ...new Set(exploreFrom(run, options).verdicts.map(({ kind, bound }) => `${kind} ${boundText(bound)}`)),
  ]
}

test('a deep check increases every budget by one', () => {
  const budgets = { timeouts: 1 }
  expect(bounds(false, { budgets })).toEqual([expect.stringMatching(/; 1 timeout$/)])
  expect(bounds(true, { budgets })).toEqual([
    expect.stringMatching(/; 1 timeout$/),
    expect.stringMatching(/; 2 timeouts$/),
  ])
})

test('there is no second search without budgets', () => {
  expect(bounds(true, {})).toEqual(bounds(false, {}))
})
