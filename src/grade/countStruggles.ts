/** countStruggles: how many students of a class have passed each exercise and check, gave up, or needed hints. */
import type { Exercise } from '../exercise/exercise.ts'
import { cellsOf, type Lesson, type PredictCell } from '../lesson/lesson.ts'
import { type ExerciseProgress, hintsSoFar, type Progress } from '../workspace/progress.ts'

/** Numbers of students. Who has passed after giving up counts for both. */
export interface Counts {
  readonly passed: number
  /** The check fails first now. For an exercise: it was tried, and not passed yet. */
  readonly open: number
  /** Looked at the solution before passing. */
  readonly gaveUp: number
  readonly hinted: number
}

export interface ExerciseCounts extends Counts {
  readonly exercise: Exercise
  readonly tried: number
  readonly checks: readonly (Counts & { readonly name: string })[]
}

/** The exercises that somebody has tried, in the order of the course. */
export function countStruggles(
  exercises: readonly Exercise[],
  students: readonly Progress[],
): readonly ExerciseCounts[] {
  return exercises.flatMap((exercise) => {
    const tries = students.flatMap((progress) =>
      Object.hasOwn(progress.exercises, exercise.id) ? progress.exercises[exercise.id]! : [],
    )
    if (tries.length === 0) return []
    const count = (holds: (one: ExerciseProgress) => boolean): number => tries.filter(holds).length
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
          // Checks run in their order, so those before the first failure have passed.
          passed: count((one) => one.passed || names.indexOf(one.failing ?? '') > i),
          open: count((one) => !one.passed && one.failing === name),
          gaveUp: count((one) => one.gaveUp && placeOfGivingUp(one) === name),
          hinted: count((one) => hintsFor(one, name) > 0),
        })),
      },
    ]
  })
}

function hintsFor(result: ExerciseProgress, check: string): number {
  const shown = hintsSoFar(result)
  return Object.hasOwn(shown, check) ? shown[check]! : 0
}

/** An older version has not saved the place. Then it is the check that fails now. */
function placeOfGivingUp({ gaveUpAt, failing, passed }: ExerciseProgress): string | null {
  return gaveUpAt ?? (passed ? null : failing)
}

/** A check at which students are stuck, with its exercise. */
interface Struggle {
  readonly exercise: Exercise
  readonly check: ExerciseCounts['checks'][number]
}

/** How many checks and questions stand above the table. */
const MAX_FIRST = 5

/** The checks at which most students are stuck or gave up. */
export function hardestChecks(counts: readonly ExerciseCounts[]): readonly Struggle[] {
  const weight = ({ check }: Struggle): number => check.open + check.gaveUp
  return counts
    .flatMap(({ exercise, checks }) => checks.map((check) => ({ exercise, check })))
    .filter((one) => weight(one) > 0)
    .sort((a, b) => weight(b) - weight(a) || b.check.hinted - a.check.hinted)
    .slice(0, MAX_FIRST)
}

/** The answers of a class to a question of a lesson. */
export interface QuestionCounts {
  readonly lesson: Lesson
  readonly question: PredictCell
  readonly answered: number
  readonly right: number
  /** How many chose each answer. */
  readonly chosen: readonly number[]
}

/** The questions that somebody has answered, in the order of the course. */
export function countAnswers(
  lessons: readonly Lesson[],
  students: readonly Progress[],
): readonly QuestionCounts[] {
  return lessons.flatMap((lesson) => {
    const answers = students.flatMap((progress) =>
      Object.hasOwn(progress.lessons, lesson.id) ? [progress.lessons[lesson.id]!.chosen] : [],
    )
    return cellsOf(lesson).flatMap((question) => {
      if (question.kind !== 'predict') return []
      const chosen = question.answers.map(
        (_, i) => answers.filter((one) => Object.hasOwn(one, question.id) && one[question.id] === i).length,
      )
      const answered = chosen.reduce((sum, count) => sum + count, 0)
      const right = chosen.reduce((sum, count, i) => sum + (question.answers[i]!.right ? count : 0), 0)
      return answered === 0 ? [] : [{ lesson, question, answered, right, chosen }]
    })
  })
}

/** The questions that fewest have answered rightly. */
export function hardestQuestions(counts: readonly QuestionCounts[]): readonly QuestionCounts[] {
  return counts
    .filter(({ answered, right }) => right < answered)
    .sort((a, b) => a.right / a.answered - b.right / b.answered || b.answered - a.answered)
    .slice(0, MAX_FIRST)
}
