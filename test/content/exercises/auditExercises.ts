/** Audits built-in exercises against their starters, solutions and known answers. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { audit } from '../../../src/exercises/audit/audit.ts'
import { loadExercises } from '../../../src/exercises/format/loadExercise.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { cardQuotations } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { loadCourse } from '../../../src/lessons/format/course/course.ts'
import { linkableHeadings } from '../../../src/lessons/format/structure/headings.ts'
import { CI_EXERCISES } from '../ciSample.ts'
import { partOf } from '../parts.ts'
import { hintProblems } from './hintProblems.ts'
import { screenProblems } from './screenProblems.ts'

export const exercises = loadExercises()
export const lessons = loadCourse(join(packageRoot(), 'lessons')).lessons.map((lesson) => ({
  id: lesson.id,
  exercises: lesson.exercises,
  headings: linkableHeadings(lesson),
  cardLines: cardQuotations(lesson).map(([original]) => original),
}))

/** The exercises whose audit isn't `brief`. `npm run test:slow -- exercises` audits all of them in full. */
export const COMPLETE = ['token-bucket', 'tcc', 'kafka-follower']

export function auditExercises(part: string): void {
  for (const exercise of partOf(part, exercises)) {
    const brief = !COMPLETE.includes(exercise.id)
    const title = brief
      ? 'the starter fails, the solution and one other right answer pass, and every wrong answer fails its check'
      : 'the starter fails, every right answer passes, and every wrong answer fails its check first, reproducibly'
    const tags = CI_EXERCISES.includes(exercise.id) ? ['ci'] : []
    // One worker is cheapest, because each further process spends seconds warming up.
    test(`${exercise.number}-${exercise.id}: ${title}`, { timeout: 1_200_000, tags }, async () => {
      const hidden: string[] = []
      const { problems, advice } = await audit(exercise, {
        lessons,
        thorough: false,
        brief,
        onWrongAnswer: (name, report) =>
          hidden.push(
            ...[...screenProblems(exercise, report), ...(exercise.stage ? [] : hintProblems(report))].map(
              (problem) => `${name}: ${problem}`,
            ),
          ),
      })
      const findings = [...problems, ...advice, ...hidden]
      expect(findings, findings.join('\n')).toEqual([])
    })
  }
}
