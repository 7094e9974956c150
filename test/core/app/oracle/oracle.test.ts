// isolated: the sandbox locks down the process
// @module-tag full
/** Compares the checker with brute force on a few random programs. `test/slow/appOracle.slow.ts` tries thousands. */
import { expect, test } from 'vitest'
import { compareOutcomes, isDisagreement } from './compareOutcomes.ts'
import { PLANTED_BUGS } from './plantedBugs.ts'
import { compareTimerOrders } from './timerRaces.ts'

/**
 * In the last three programs, a timer fires later than a longer one of another process, a request starts during another's
 * sleep, and a slow reply starts a timer that fires between two later ones.
 */
const SEEDS = [...Array.from({ length: 15 }, (_, i) => i + 1), 701_681, 801_884, 208_260_376]

test.each(SEEDS)('the checker agrees with brute force on program %i', async (seed) => {
  expect(await compareOutcomes(seed)).toMatchObject({ missed: [], invented: [] })
})

test.each([9, 20, 24, 42, 51])(
  'the checker finds every order of the timers in race %i, and no other',
  async (seed) => {
    expect(await compareTimerOrders(seed)).toMatchObject({ gaveUp: false, missed: [], invented: [] })
  },
)

test.each(Object.entries(PLANTED_BUGS))('brute force notices if %s', async (_, { alterMoves, seed }) => {
  expect(isDisagreement(await compareOutcomes(seed))).toBe(false)
  expect(isDisagreement(await compareOutcomes(seed, alterMoves))).toBe(true)
})
