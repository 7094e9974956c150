/** The grading results of a class, from which all tables and pages are generated. */
import type { CheckResult, Exercise } from '../exercise/exercise.ts'
import type { Answer } from './findAnswers.ts'
import type { Grade } from './gradeOf.ts'
import type { Student } from './student.ts'

export interface GradedAnswer extends Pick<Answer, 'student' | 'problem'> {
  /** The exercise, or null if it could not be determined from the submission. */
  readonly exercise: Exercise | null
  readonly grade: Grade
  /** Students who submitted nearly identical answers, most similar first. */
  readonly similar: readonly { readonly student: Student; readonly share: number }[]
}

export interface Points {
  readonly earned: number
  readonly most: number
}

/** Returns the earned and maximum points, or null for an ungraded answer (as opposed to zero points). */
export function pointsOf({ grade }: Pick<GradedAnswer, 'grade'>): Points | null {
  if (grade.kind === 'notGraded') return null
  const { checks } = grade.report
  return {
    earned: checks.reduce((sum, check) => sum + check.earned, 0),
    most: checks.reduce((sum, check) => sum + check.points, 0),
  }
}

/** Returns the first check that was neither passed nor skipped, or null if there is none. */
export function firstFailure({ grade }: Pick<GradedAnswer, 'grade'>): CheckResult | null {
  if (grade.kind === 'notGraded') return null
  return grade.report.checks.find(({ verdict }) => verdict !== 'passed' && verdict !== 'skipped') ?? null
}

/** Returns a one-sentence explanation of why the answer lost points, or null if it lost none. */
export function reasonOf(answer: GradedAnswer): string | null {
  const { grade } = answer
  if (grade.kind === 'notGraded') return grade.why
  const { problem } = grade.report
  if (problem !== null)
    return problem.place === null ? problem.message : `${problem.place}: ${problem.message}`
  const failed = firstFailure(answer)
  return failed === null ? null : `${failed.name}: ${failed.happened ?? 'it has no verdict'}`
}

export interface StudentResult {
  readonly student: Student
  readonly answers: readonly GradedAnswer[]
  /** The total over all exercises of the class, or null if any of this student's answers is ungraded. */
  readonly points: Points | null
}

/** Groups the answers by student, preserving order. An exercise that a student skipped earns zero points. */
export function studentsOf(answers: readonly GradedAnswer[]): readonly StudentResult[] {
  const worth = new Map(
    answers.flatMap(({ exercise }) =>
      exercise === null ? [] : [[exercise.id, exercise.checks.reduce((sum, { points }) => sum + points, 0)]],
    ),
  )
  const most = [...worth.values()].reduce((sum, points) => sum + points, 0)
  const students = new Map<string, GradedAnswer[]>()
  for (const answer of answers) {
    const key = JSON.stringify([answer.student.name, answer.student.number])
    students.set(key, [...(students.get(key) ?? []), answer])
  }
  return [...students.values()].map((own) => {
    const points = own.map(pointsOf)
    return {
      student: own[0]!.student,
      answers: own,
      points: points.includes(null)
        ? null
        : { earned: points.reduce((sum, one) => sum + one!.earned, 0), most },
    }
  })
}
