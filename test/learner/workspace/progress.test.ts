/** Tests that no update or merge ever loses a learner's progress. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  type ExerciseProgress,
  exerciseStatusOf,
  hintsSoFar,
  mergeProgress,
  NO_PROGRESS,
  NOT_TRIED,
  type Progress,
  progressText,
  readStoredProgress,
  withExercise,
} from '../../../src/learner/workspace/progress.ts'

const result = (change: Partial<ExerciseProgress>): ExerciseProgress => ({
  ...NOT_TRIED,
  checks: 17,
  points: 20,
  edition: 'first',
  ...change,
})

const anExercise = fc.record({
  held: fc.nat(3),
  checks: fc.constant(3),
  earned: fc.nat(20),
  points: fc.constant(20),
  passed: fc.boolean(),
  edition: fc.constantFrom('first', 'second'),
  passedEditions: fc.subarray(['first', 'second']),
  failing: fc.constantFrom(null, 'agrees'),
  hints: fc.nat(3),
  hinted: fc.dictionary(fc.constantFrom('agrees', 'constructor'), fc.nat(3)),
  gaveUp: fc.boolean(),
  gaveUpAt: fc.constantFrom(null, 'agrees'),
})
const aLesson = fc.record({
  done: fc.subarray(['a', 'b', 'c']),
  chosen: fc.dictionary(fc.constantFrom('q', 'r'), fc.nat(2)),
  finished: fc.boolean(),
  at: fc.constant(null),
})
const someProgress: fc.Arbitrary<Progress> = fc.record({
  schemaVersion: fc.constant(1 as const),
  last: fc.constantFrom(null, { kind: 'lesson' as const, id: 'x' }),
  lessons: fc.dictionary(fc.constantFrom('x', 'y', '__proto__'), aLesson),
  exercises: fc.dictionary(fc.constantFrom('x', 'y', 'constructor'), anExercise),
})

describe('merging', () => {
  test('preserves everything from both sides', { tags: 'full' }, () => {
    fc.assert(
      fc.property(someProgress, someProgress, (a, b) => {
        const all = mergeProgress(a, b)
        for (const one of [a, b]) {
          for (const [id, lesson] of Object.entries(one.lessons)) {
            expect(all.lessons[id]!.done).toEqual(expect.arrayContaining([...lesson.done]))
            expect(all.lessons[id]!.finished || !lesson.finished).toBe(true)
          }
          for (const [id, exercise] of Object.entries(one.exercises)) {
            const kept = all.exercises[id]!
            expect(kept.passed || !exercise.passed).toBe(true)
            expect(kept.gaveUp || !exercise.gaveUp).toBe(true)
            for (const [check, count] of Object.entries(hintsSoFar(exercise)))
              expect(hintsSoFar(kept)[check]).toBeGreaterThanOrEqual(count)
            expect(kept.passedEditions).toEqual(expect.arrayContaining([...exercise.passedEditions]))
            if (kept.edition === exercise.edition) expect(kept.earned).toBeGreaterThanOrEqual(exercise.earned)
          }
        }
      }),
    )
  })

  test('is idempotent, and the result survives a write and a read', () => {
    fc.assert(
      fc.property(someProgress, (a) => {
        expect(progressText(mergeProgress(a, a))).toBe(progressText(a))
        expect(progressText(readStoredProgress(progressText(a)).progress)).toBe(progressText(a))
      }),
    )
  })
})

test('a worse later result keeps the best score but moves the hints to its failing check', () => {
  const good = withExercise(NO_PROGRESS, 'x', result({ earned: 12, held: 9 }))
  const after = withExercise(good, 'x', result({ earned: 3, held: 2, failing: 'agrees' }))
  expect(after.exercises['x']).toMatchObject({ earned: 12, held: 9, failing: 'agrees' })
})

test('an exercise that has changed since it was passed is stale until it is checked again', () => {
  const passed = result({ passed: true, passedEditions: ['first'], earned: 20 })
  expect(exerciseStatusOf(undefined, 'first', false)).toBe('not started')
  expect(exerciseStatusOf(undefined, 'first', true)).toBe('started')
  expect(exerciseStatusOf(result({ earned: 5 }), 'first', true)).toBe('started')
  expect(exerciseStatusOf(passed, 'first', true)).toBe('passed')
  expect(exerciseStatusOf(passed, 'second', true)).toBe('stale')
  const progress = { ...NO_PROGRESS, exercises: { x: passed } }
  const failedNow = withExercise(progress, 'x', result({ edition: 'second', earned: 4 })).exercises['x']!
  expect(failedNow).toMatchObject({ earned: 4, edition: 'second', passed: true })
  expect(exerciseStatusOf(failedNow, 'second', true)).toBe('started')
  expect(exerciseStatusOf(failedNow, 'third', true)).toBe('stale')
})

test('the hint count is preserved while the same check fails', () => {
  const shown = withExercise(withExercise(NO_PROGRESS, 'x', { failing: 'agrees' }), 'x', { hints: 2 })
  const again = withExercise(shown, 'x', { failing: 'agrees' })
  const further = withExercise(shown, 'x', { failing: 'lasts' })
  expect([again, further].map((one) => one.exercises['x']!.hints)).toEqual([2, 0])
  const passed = withExercise(further, 'x', { failing: null, passed: true })
  expect(passed.exercises['x']!.hinted).toEqual({ agrees: 2 })
})

test('progress from an older version is read as intact', () => {
  const old =
    '{ "schemaVersion": 1, "exercises": { "x": { "held": 1, "checks": 1, "earned": 2, "points": 2, "passed": true } } }'
  const { progress, state } = readStoredProgress(old)
  expect(exerciseStatusOf(progress.exercises['x'], 'any', true)).toBe('passed')
  expect(state).toBe('whole')
})

test.each([
  ['', 'damaged'],
  ['[]', 'damaged'],
  ['null', 'damaged'],
  ['{ "schemaVersion": 1, "lessons": [] }', 'damaged'],
  ['{ "schemaVersion": 2 }', 'newer'],
  ['{ "schemaVersion": 1 }', 'whole'],
])('the text %j is %s', (text, state) => {
  expect(readStoredProgress(text).state).toBe(state)
})

test('progress from a newer version is read as far as it is understood', () => {
  const newer = JSON.stringify({ schemaVersion: 2, exercises: { saga: { passed: true, medal: 'gold' } } })
  expect(readStoredProgress(newer).progress.exercises['saga']).toMatchObject({ passed: true, medal: 'gold' })
})

test('fields added by a newer version survive an update', () => {
  const { progress } = readStoredProgress(
    '{ "schemaVersion": 1, "streak": 4, "exercises": { "saga": { "medal": "gold" } }, "lessons": { "cap": { "notes": "x" } } }',
  )
  const changed = mergeProgress(progress, withExercise(progress, 'saga', { hints: 1 }))
  expect(changed).toMatchObject({
    streak: 4,
    exercises: { saga: { medal: 'gold', hints: 1 } },
    lessons: { cap: { notes: 'x' } },
  })
})

test('a field of the wrong type is dropped, and the file counts as damaged', () => {
  const text = JSON.stringify({
    schemaVersion: 1,
    last: 'nowhere',
    lessons: { cap: { done: 'all', finished: true }, constructor: { done: ['a'] } },
    exercises: { saga: { passed: true, held: 'many' }, paxos: null },
  })
  const { progress, state } = readStoredProgress(text)
  const { last, lessons, exercises } = progress
  expect(state).toBe('damaged')
  expect(last).toBeNull()
  expect(lessons['cap']).toEqual({ done: [], chosen: {}, finished: true, at: null })
  expect(lessons['constructor']?.done).toEqual(['a'])
  expect(exercises['saga']).toEqual({ ...NOT_TRIED, passed: true })
  expect(exercises['paxos']).toEqual(NOT_TRIED)
})

test('hints start over when the same check fails for another rule, even with a lower score', () => {
  const first = withExercise(NO_PROGRESS, 'tcc', result({ failing: 'a', ruleHint: 'Sync.', earned: 5 }))
  const hinted = withExercise(first, 'tcc', { hints: 2 })
  expect(hinted.exercises['tcc']).toMatchObject({ ruleHint: 'Sync.', hints: 2 })
  const other = withExercise(hinted, 'tcc', { failing: 'a', ruleHint: 'Reply.', earned: 4 })
  expect(other.exercises['tcc']).toMatchObject({ ruleHint: 'Reply.', hints: 0 })
  expect(withExercise(other, 'tcc', { failing: 'a' }).exercises['tcc']?.ruleHint).toBeUndefined()
})

test('a stage keeps the latest verdict on each version of the code, whatever the scores', () => {
  const runs = [
    { earned: 20, checkedCode: [{ hash: 'a', passed: true }] },
    { earned: 20, checkedCode: [{ hash: 'b', passed: true }] },
    { earned: 3, checkedCode: [{ hash: 'a', passed: false }] },
    { gaveUp: true },
  ]
  const progress = runs.reduce((before, run) => withExercise(before, 'stage', result(run)), NO_PROGRESS)
  const stored = readStoredProgress(progressText(progress))
  expect(stored.state).toBe('whole')
  expect(stored.progress.exercises['stage']!.checkedCode).toEqual([
    { hash: 'b', passed: true },
    { hash: 'a', passed: false },
  ])
})
