/** Judges the stored runs of a real PostgreSQL, so that no server is needed. */
import { expect, test } from 'vitest'
import { comparePauses } from './comparePauses.ts'
import { judgeRecording, KINDS, readRecording } from './recordings.ts'

test.each(KINDS)('the simulation allows the recorded %s, without allowing or refusing everything', (kind) => {
  const { mismatches, runs, refused, calls, forks } = judgeRecording(kind, readRecording(kind))
  expect(mismatches.join('\n\n')).toBe('')
  expect(runs).toBeGreaterThanOrEqual(100)
  expect(forks).toBeLessThanOrEqual(0.03 * calls)
  expect(refused).toBeLessThanOrEqual(0.1 * runs)
})

test('omitting pauses saves states and loses no result', { tags: 'full' }, () => {
  const { differences, states } = comparePauses(1, 100)
  expect(differences).toEqual([])
  expect(states.unprobed).toBeLessThan(states.observable)
  expect(states.observable).toBeLessThan(states.always)
})
