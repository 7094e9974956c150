/** Counts how many students passed, gave up on, or needed hints for each exercise and check. */

import { ownValue } from '../../../core/base/ownValue.ts'
import type { Exercise } from '../../../exercises/format/exercise.ts'
import { type ExerciseProgress, hintsSoFar, type Progress } from '../../../learner/workspace/progress.ts'
import { cellsOf, type Lesson, type PredictCell } from '../../../lessons/format/lesson.ts'
import { fixedId } from '../../../migrations/cells/fixedId.ts'
import { releaseOf } from '../../../migrations/cells/migrateProgress.ts'
import type { Attempt } from './classAttempts.ts'

/** Student counts. A student who gave up and later passed is counted in both `gaveUp` and `passed`. */
export interface Counts {
  readonly passed: number
  /** Students currently stuck on this check. For an exercise, students who tried it but have not passed. */
  readonly open: number
  /** Students who viewed the solution before passing. */
  readonly gaveUp: number
  readonly hinted: number
}

export interface ExerciseCounts extends Counts {
  readonly exercise: Exercise
  readonly tried: number
  readonly checks: readonly (Counts & { readonly name: string })[]
}

/** Returns the counts for every exercise that at least one student has attempted, in course order. */
export function countStruggles(
  exercises: readonly Exercise[],
  students: readonly Progress[],
): readonly ExerciseCounts[] {
  return exercises.flatMap((exercise) => {
    const tries = students.flatMap((progress) => ownValue(progress.exercises, exercise.id) ?? [])
    if (tries.length === 0) return []
    const count = (holds: (one: Attempt) => boolean): number => tries.filter(holds).length
    const names = exercise.checks.map(({ name }) => name)
    return [
      {
        exercise,
        tried: tries.length,
        passed: count(({ passed }) => passed),
        open: count(({ passed }) => !passed),
        gaveUp: count(({ gaveUp }) => gaveUp),
        hinted: count((one) => names.some((name) => hintsFor(one, name) > 0) || one.hints > 0),
        checks: names.map((name, i) => ({
          name,
          // A progress file names only the first failure, but every check before it has passed.
          passed: count(
            (one) => one.passedChecks?.includes(name) ?? (one.passed || names.indexOf(one.failing ?? '') > i),
          ),
          open: count((one) => !one.passed && one.failing === name),
          gaveUp: count((one) => one.gaveUp && checkGivenUpAt(one) === name),
          hinted: count((one) => hintsFor(one, name) > 0),
        })),
      },
    ]
  })
}

function hintsFor(result: ExerciseProgress, check: string): number {
  return ownValue(hintsSoFar(result), check) ?? 0
}

/**
 * Returns the check at which the student gave up. Older progress files do not record it, so this falls back
 * to the currently failing check.
 */
function checkGivenUpAt({ gaveUpAt, failing, passed }: ExerciseProgress): string | null {
  return gaveUpAt ?? (passed ? null : failing)
}

/** A check that students are stuck on, and its exercise. */
interface Struggle {
  readonly exercise: Exercise
  readonly check: ExerciseCounts['checks'][number]
}

/** The maximum number of checks, and of questions, highlighted above the table. */
const MAX_HIGHLIGHTS = 5

/** Returns the checks that the most students are stuck on or gave up on. */
export function hardestChecks(counts: readonly ExerciseCounts[]): readonly Struggle[] {
  const weight = ({ check }: Struggle): number => check.open + check.gaveUp
  return counts
    .flatMap(({ exercise, checks }) => checks.map((check) => ({ exercise, check })))
    .filter((one) => weight(one) > 0)
    .sort((a, b) => weight(b) - weight(a) || b.check.hinted - a.check.hinted)
    .slice(0, MAX_HIGHLIGHTS)
}

/** The class's answers to one question in a lesson. */
export interface QuestionCounts {
  readonly lesson: Lesson
  readonly question: PredictCell
  readonly answered: number
  readonly right: number
  /** The number of students who chose each option. */
  readonly chosen: readonly number[]
}

/** Returns the counts for every question that at least one student has answered, in course order. */
export function countAnswers(
  lessons: readonly Lesson[],
  students: readonly Progress[],
): readonly QuestionCounts[] {
  return lessons.flatMap((lesson) => {
    const answers = students.flatMap((progress) => ownValue(progress.lessons, lesson.id) ?? [])
    return cellsOf(lesson).flatMap((question) => {
      if (question.kind !== 'predict') return []
      const chosen = question.answers.map(
        (_, i) => answers.filter((one) => ownValue(one.chosen, question.id) === i).length,
      )
      const answered = chosen.reduce((sum, count) => sum + count, 0)
      const right = chosen.reduce((sum, count, i) => sum + (question.answers[i]!.right ? count : 0), 0)
      return answered === 0 ? [] : [{ lesson, question, answered, right, chosen }]
    })
  })
}

/** Returns the number of stored answers that match no option of any current question. */
export function countUnmatchedAnswers(lessons: readonly Lesson[], students: readonly Progress[]): number {
  return lessons.flatMap((lesson) =>
    students.flatMap(({ lessons: all }) => {
      if (!Object.hasOwn(all, lesson.id)) return []
      const progress = all[lesson.id]!
      const answers = Object.entries(progress.chosen)
      // An answer stored under both its positional id and its fixed id counts once.
      const keyOf = (id: string): string => fixedId(lesson.id, id, releaseOf(progress, id)) ?? id
      const unmatched = new Set(answers.map(([id]) => keyOf(id)))
      for (const [id, answer] of answers) {
        const cell = cellsOf(lesson).find((one) => one.id === id)
        if (cell?.kind === 'predict' && cell.answers[answer] !== undefined) unmatched.delete(keyOf(id))
      }
      return [...unmatched]
    }),
  ).length
}

/** Returns the questions with the lowest share of correct answers. */
export function hardestQuestions(counts: readonly QuestionCounts[]): readonly QuestionCounts[] {
  return counts
    .filter(({ answered, right }) => right < answered)
    .sort((a, b) => a.right / a.answered - b.right / b.answered || b.answered - a.answered)
    .slice(0, MAX_HIGHLIGHTS)
}
