/** Tests how the results of single checks become points. */
import { expect, test } from 'vitest'
import { Results } from '../../../src/exercises/check/report/results.ts'

test('an answer that fails the first check earns nothing, even if a later check ends the run', () => {
  const checks = ['a', 'b', 'c'].map((name) => ({
    name,
    rung: 1 as const,
    points: 1,
    hints: [],
    section: null,
    reference: null,
  }))
  const results = new Results(checks, { declarations: {} } as never, 'start.ts', undefined)
  const outcome = { hint: null, fuelStop: null, stack: null, names: [], log: [], bounds: [], dropped: 0 }
  for (const [name, verdict] of [
    ['a', 'failed'],
    ['b', 'passed'],
  ])
    results.receive({ kind: 'checkEnded', outcome: { ...outcome, name, verdict } as never })
  expect(results.finish({ kind: 'dismissed' }, false).checks.map(({ earned }) => earned)).toEqual([0, 0, 0])
})
