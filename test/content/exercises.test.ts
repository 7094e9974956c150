/** Audits every built-in exercise. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { audit } from '../../src/exercise/audit/audit.ts'
import { loadExercises } from '../../src/exercise/loadExercise.ts'
import { loadCourse } from '../../src/lesson/course.ts'
import { headingsOf } from '../../src/lesson/headings.ts'
import { packageRoot } from '../../src/packageRoot.ts'

const exercises = loadExercises()
const lessons = loadCourse(join(packageRoot(), 'lessons')).lessons.map(({ id, exercises, ...lesson }) => ({
  id,
  exercises,
  headings: headingsOf({ id, exercises, ...lesson }),
}))

test.each(['vector-clock', 'two-phase-commit'])(
  '%s: the starter fails, the solution passes, and a sample of the wrong answers fails',
  { timeout: 300_000 },
  async (id) => {
    const exercise = exercises.find((one) => one.id === id)!
    const { problems, advice } = await audit(exercise, { lessons, sample: true })
    expect([...problems, ...advice]).toEqual([])
  },
)

/** The exercises whose audit isn't `brief`. `npm run test:slow -- exercises` audits all of them in full. */
const COMPLETE = ['token-bucket', 'tcc', 'kafka-follower']

test('the exercises that get the complete audit exist', () => {
  expect(exercises.map(({ id }) => id)).toEqual(expect.arrayContaining(COMPLETE))
})

describe.each(exercises)('$number-$id', (exercise) => {
  const brief = !COMPLETE.includes(exercise.id)
  const title = brief
    ? 'the starter fails, the solution and one other right answer pass, and every wrong answer fails its check'
    : 'the starter fails, every right answer passes, and every wrong answer fails its check first, reproducibly'
  // One worker is cheapest, because each further process spends seconds warming up.
  test(title, { tags: 'full', timeout: 1_200_000 }, async () => {
    const { problems, advice } = await audit(exercise, { lessons, thorough: false, brief })
    expect([...problems, ...advice]).toEqual([])
  })

  test('has a starter scenario, or explains why not', () => {
    expect(exercise.scenarios.length > 0 || exercise.noScenarios !== null).toBe(true)
  })

  test('lists at least as many wrong answers as checks, and an alternative right answer', () => {
    expect(exercise.wrong.length).toBeGreaterThanOrEqual(Math.max(4, exercise.checks.length))
    expect(exercise.right.length).toBeGreaterThanOrEqual(1)
  })

  test('has a specification', () => {
    expect(exercise.checks.map(({ name }) => name)).toContainEqual(
      expect.stringMatching(/follows every rule of the task$/),
    )
  })

  test('has checks at all four levels, each with a hint', () => {
    const rungs = [...new Set(exercise.checks.map((check) => check.rung))]
    expect(rungs).toEqual([1, 2, 3, 4])
    for (const check of exercise.checks) expect(check.hints.length, check.name).toBeGreaterThan(0)
  })
})
