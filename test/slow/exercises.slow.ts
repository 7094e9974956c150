/** Runs the complete audit of every exercise, and its solution with far larger budgets than a learner's check has. */
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { audit } from '../../src/exercises/audit/audit.ts'
import { Checker, checkExercise } from '../../src/exercises/check/checker.ts'
import { loadExercises } from '../../src/exercises/format/loadExercise.ts'
import { solutionFiles } from '../../src/exercises/format/solution.ts'
import { packageRoot } from '../../src/host/files/packageRoot.ts'
import { cardQuotations } from '../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { loadCourse } from '../../src/lessons/format/course/course.ts'
import { linkableHeadings } from '../../src/lessons/format/structure/headings.ts'
import { shardOf } from '../content/parts.ts'

const lessons = loadCourse(join(packageRoot(), 'lessons')).lessons.map((lesson) => ({
  ...lesson,
  headings: linkableHeadings(lesson),
  cardLines: cardQuotations(lesson).map(([original]) => original),
}))

describe.each(shardOf(loadExercises()))('$number-$id', { timeout: 3_600_000 }, (exercise) => {
  test('the solution passes check --deep', async () => {
    const report = await checkExercise(exercise, solutionFiles(exercise)[0]!.path, {
      deep: true,
      types: false,
    })
    const failed = report.checks.filter(({ verdict }) => verdict !== 'passed')
    expect(failed.map(({ name, happened }) => `${name}: ${happened}`)).toEqual([])
    expect(report.verdict).toBe('passed')
  })

  test('the solution passes with five other seeds', async () => {
    const checker = new Checker(exercise)
    onTestFinished(() => checker.close())
    for (const seed of [2, 3, 47, 2027, 90_001]) {
      const { checks, verdict } = await checker.check(solutionFiles(exercise)[0]!.path, {
        seed,
        types: false,
      })
      const failed = checks.filter((check) => check.verdict !== 'passed')
      expect(failed.map(({ name, happened }) => `seed ${seed}, ${name}: ${happened}`)).toEqual([])
      expect(verdict).toBe('passed')
    }
  })

  test('passes the complete audit, with repeated runs and every right answer on all ten series', async () => {
    expect((await audit(exercise, { lessons })).problems).toEqual([])
  })
})
