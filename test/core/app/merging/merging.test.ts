// isolated: the sandbox locks down the process
// @module-tag full
/** Tests that merging states loses no outcome. `test/slow/appMerging.slow.ts` tries many more random programs. */
import { expect, test } from 'vitest'
import { compareSearches, isDisagreement } from './compareSearches.ts'
import { generateProgram } from './generateProgram.ts'
import { LOOKING_PROGRAMS } from './lookingPrograms.ts'

test.each(Object.entries(LOOKING_PROGRAMS))('the code can still see %s', async (_, program) => {
  const { exact, merged, lost, unreal } = await compareSearches(program)

  expect([exact.kind, merged.kind, lost, unreal]).toEqual(['held', 'held', [], []])
})

test('random programs have the same outcomes', async () => {
  const first = Number(process.env.FIRST_SEED ?? 1)
  const comparisons = []
  for (let seed = first; seed < first + Number(process.env.SEEDS ?? 20); seed++)
    comparisons.push({ seed, ...(await compareSearches(generateProgram(seed))) })

  expect(comparisons.filter(isDisagreement)).toEqual([])
  expect(
    comparisons.some(({ exact, merged, outcomes }) => outcomes > 1 && merged.states < exact.states / 2),
  ).toBe(true)
})
