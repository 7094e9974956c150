// isolated: the sandbox locks down the process
// @module-tag full
/** Compares the checker with brute force on a few random programs. `test/slow/appOracle.slow.ts` tries thousands. */
import { expect, test } from 'vitest'
import { compareOutcomes, isDisagreement } from './compareOutcomes.ts'
import { PLANTED_BUGS } from './plantedBugs.ts'

/** In the last two programs, a timer fires later than a longer one of another process, and a request starts during another's sleep. */
const SEEDS = [...Array.from({ length: 15 }, (_, i) => i + 1), 701_681, 801_884]

test.each(SEEDS)('the checker agrees with brute force on program %i', async (seed) => {
  expect(await compareOutcomes(seed)).toMatchObject({ missed: [], invented: [] })
})

test.each(Object.entries(PLANTED_BUGS))('brute force notices if %s', async (_, { alterMoves, seed }) => {
  expect(isDisagreement(await compareOutcomes(seed))).toBe(false)
  expect(isDisagreement(await compareOutcomes(seed, alterMoves))).toBe(true)
})
