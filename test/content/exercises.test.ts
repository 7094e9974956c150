/** Every exercise of the course keeps its promises. */
import { join } from 'node:path'
import { describe, expect, inject, test } from 'vitest'
import { audit } from '../../src/exercise/audit/audit.ts'
import { loadExercises } from '../../src/exercise/loadExercise.ts'
import { loadCourse } from '../../src/lesson/course.ts'
import { headingsOf } from '../../src/lesson/headings.ts'
import { packageRoot } from '../../src/packageRoot.ts'
import { keptResults } from '../kept/keptResults.ts'
import { isWhole, testInWhole, testSampled } from '../sample.ts'
import { auditInputs } from './inputs.ts'

const exercises = loadExercises()
const lessons = loadCourse(join(packageRoot(), 'lessons')).lessons.map(({ id, exercises, ...lesson }) => ({
  id,
  exercises,
  headings: headingsOf({ id, exercises, ...lesson }),
}))

const root = packageRoot()
const kept = await keptResults(
  new Map(exercises.map((exercise) => [exercise.id, auditInputs(root, exercise, lessons)])),
)

test('there are exercises', () => {
  expect(exercises.length).toBeGreaterThan(0)
})

// Those with most answers first: no long one is left over at the end.
describe.each(exercises.toSorted((a, b) => b.wrong.length - a.wrong.length))('$number-$id', (exercise) => {
  // A sample would miss the one answer that the author has just edited, or asks for with `-t`.
  const isSampled = !isWhole && !inject('named') && !kept.isEdited(exercise.id)
  const isLeftOut = isSampled && !kept.has(exercise.id) && !kept.hasTurn(exercise.id)
  if (isLeftOut) kept.leaveOut(exercise.id)
  const auditTest = isLeftOut ? testInWhole : testSampled
  auditTest(
    'start fails, right answers pass, and every wrong one fails by the check it names',
    {
      timeout: 1_200_000,
    },
    async () => {
      if (kept.has(exercise.id) && !inject('named')) return
      const { problems, advice } = await audit(exercise, {
        lessons,
        sample: isSampled,
        workers: isWhole ? 2 : 1,
      })
      expect([...problems, ...advice]).toEqual([])
      kept.add(exercise.id)
    },
  )

  test('gives a first scenario, or says why none makes sense', () => {
    expect(exercise.scenarios.length > 0 || exercise.noScenarios !== null).toBe(true)
  })

  test('has enough wrong answers, and a right one that differs', () => {
    expect(exercise.wrong.length).toBeGreaterThanOrEqual(Math.max(4, exercise.checks.length))
    expect(exercise.right.length).toBeGreaterThanOrEqual(1)
  })

  test('climbs from one message to every schedule, and has hints for every check', () => {
    const rungs = [...new Set(exercise.checks.map((check) => check.rung))]
    expect(rungs).toEqual([1, 2, 3, 4])
    for (const check of exercise.checks) expect(check.hints.length, check.name).toBeGreaterThan(0)
  })
})
