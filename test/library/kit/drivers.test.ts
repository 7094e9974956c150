/** Tests that a deep check searches beyond the declared budgets and reports its bound. */
import { afterEach, expect, test } from 'vitest'
import { boundText } from '../../../src/core/base/verdict.ts'
import { deposit } from '../../../src/core/protocols/basics/deposit.ts'
import { effectOnce } from '../../../src/core/protocols/shared/effectOnce.ts'
import { makeModel } from '../../../src/core/world/protocol.ts'
import { AnswerLog } from '../../../src/host/sandbox/answerLog.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { DEFAULT_REQUEST } from '../../../src/library/kit/checkMessages.ts'
import { CheckRun, setCurrentRun } from '../../../src/library/kit/checkRun.ts'
import { exploreFrom } from '../../../src/library/kit/drivers.ts'
import { byHand } from '../../../src/library/kit/script/scriptedRun.ts'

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
