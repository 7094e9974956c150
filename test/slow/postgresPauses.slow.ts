/** Compares the simulated PostgreSQL's pauses with always pausing, on many more programs than CI tries. */
import { expect, test } from 'vitest'
import { comparePauses } from '../core/app/postgres/comparePauses.ts'

test('omitting pauses loses no result', { timeout: 3_600_000 }, () => {
  const { differences, states } = comparePauses(1001, 3000)
  console.log(states)
  expect(differences).toEqual([])
})
