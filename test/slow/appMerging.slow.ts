// isolated: the sandbox locks down the process
/** Searches random applications with and without merging, on many more programs than CI tries. */
import { expect, test } from 'vitest'
import { shardOf } from '../content/parts.ts'
import { compareSearches, isDisagreement } from '../core/app/merging/compareSearches.ts'
import { generateProgram } from '../core/app/merging/generateProgram.ts'
import { chooseSeeds } from './seeds.ts'

test('merging loses no outcome, and invents none', { timeout: 3_600_000 }, async () => {
  const comparisons = []
  for (const seed of shardOf(chooseSeeds(2000)))
    comparisons.push({ seed, ...(await compareSearches(generateProgram(seed))) })
  const finished = comparisons.filter(({ exact }) => exact.kind === 'held')

  console.log(`${comparisons.length} programs, of which ${finished.length} finish without merging`)
  expect(comparisons.filter(isDisagreement)).toEqual([])
})
