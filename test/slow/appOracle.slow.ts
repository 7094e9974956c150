// isolated: the sandbox locks down the process
/** Compares application checks with brute force on native promises, on many more programs than CI tries. */
import { expect, test } from 'vitest'
import { type Comparison, compareOutcomes, isDisagreement } from '../core/app/oracle/compareOutcomes.ts'
import { compareTimerOrders } from '../core/app/oracle/timerRaces.ts'
import { findHiddenViolations } from '../core/app/oracle/unrelatedCode.ts'
import { chooseSeeds } from './seeds.ts'

test('the checker agrees with brute force', { timeout: 3_600_000 }, async () => {
  const comparisons: Comparison[] = []
  for (const seed of chooseSeeds(2000)) comparisons.push(await compareOutcomes(seed))
  const disagreements = comparisons.filter(isDisagreement)
  const outcomes = comparisons.reduce((total, one) => total + one.outcomes, 0)

  console.log(`${comparisons.length} programs, ${outcomes} outcomes, ${disagreements.length} disagreements`)
  expect(disagreements).toEqual([])
})

test('the checker finds every order of timers, and no other', { timeout: 3_600_000 }, async () => {
  const races = []
  // A race takes far longer than the other programs.
  for (const seed of chooseSeeds(2000).filter((_, i) => i % 10 === 0))
    races.push(await compareTimerOrders(seed))
  const unfinished = races.filter(({ gaveUp }) => gaveUp).map(({ seed }) => seed)

  console.log(`${races.length} races; the search gave up on these seeds: ${unfinished.join(', ') || 'none'}`)
  expect(races.filter(isDisagreement)).toEqual([])
  expect(unfinished.length).toBeLessThanOrEqual(Math.ceil(races.length / 100))
})

test('unrelated code hides no violation', { timeout: 3_600_000 }, async () => {
  const hidden = []
  for (const seed of chooseSeeds(2000).filter((_, i) => i % 10 === 0))
    hidden.push(...(await findHiddenViolations(seed)))
  expect(hidden).toEqual([])
})
