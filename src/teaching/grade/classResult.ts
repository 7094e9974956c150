/** A class's grading results, from which all tables and pages are generated. */

import type { CheckResult, Exercise } from '../../exercises/format/exercise.ts'
import type { Assignment } from '../../lessons/format/course/assignments.ts'
import type { Grade } from './judging/gradeOf.ts'
import { type Deduction, deductionOf, explainUnknownPenalty } from './latePenalty.ts'
import type { ReferenceMatch } from './similarity/referenceCode.ts'
import type { Answer } from './submissions/findAnswers.ts'
import { keyOf, type Student } from './submissions/student.ts'
import { SYSTEM_REFUSAL } from './submissions/submittedFile.ts'
import { applyWeight, roundPoints, worthOf } from './weights.ts'

export interface GradedAnswer extends Pick<Answer, 'student' | 'problem' | 'notes'> {
  /** The exercise, or null if it could not be determined from the submission. */
  readonly exercise: Exercise | null
  readonly grade: Grade
  /** Students who submitted nearly identical answers, most similar first. */
  readonly similar: readonly { readonly student: Student; readonly share: number }[]
  /** Set if the answer is a near copy of a reference solution. */
  readonly reference?: ReferenceMatch | null
  /** The share of code in common with the closest reference solution, however small. */
  readonly similarity?: number | null
  /** Why the search for copies left this answer out, entirely or in part. */
  readonly notCompared?: string | null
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

/** Returns the similarity to the reference solution as `64 %`, or an empty string if it is unknown. */
export function similarityText({ similarity = null }: GradedAnswer): string {
  return similarity === null ? '' : `${Math.round(similarity * 100)} %`
}

/** An incident is graded like an exercise, but each of its questions earns points by itself. */
export function isIncident(id: string, assignment: Assignment | undefined): boolean {
  return assignment?.incidents?.some((one) => one.id === id) ?? false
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

/**
 * Marks an answer as not graded if it earned nothing while `unused`, a file that could hold the student's
 * work, was left out. The wrong file may have been graded.
 */
export function withholdZero(answer: GradedAnswer, unused: string | undefined): GradedAnswer {
  if (unused === undefined || pointsOf(answer)?.earned !== 0) return answer
  const problem = `the answer doesn't use ${unused} and would earn no points: move that file into place or delete it`
  // Gradescope shows `problem` to the student at once, so it must not reveal the result of a secret run.
  return { ...answer, problem, grade: { kind: 'notGraded', why: `${problem} (${reasonOf(answer)})` } }
}

/** Takes away the points of an answer that didn't pass, if the assignment requires a full pass. */
export function withRequiredPass(answer: GradedAnswer, assignment?: Assignment): GradedAnswer {
  const { grade } = answer
  if (!assignment?.needsFullPass || grade.kind === 'notGraded' || grade.report.verdict === 'passed')
    return answer
  const checks = grade.report.checks.map((check) => ({ ...check, earned: 0 }))
  return { ...answer, grade: { ...grade, report: { ...grade.report, checks } } }
}

export interface StudentResult {
  readonly student: Student
  readonly answers: readonly GradedAnswer[]
  /** The assigned exercises to which the student submitted no answer. */
  readonly skipped: readonly Exercise[]
  /** The total over all assigned exercises after any deduction, or null if an answer is ungraded or the penalty unknown. */
  readonly points: Points | null
  /** The late penalty that was taken off `points`, if any. */
  readonly deduction?: Deduction
  /** The assignment whose weights apply to `points`, if one was graded. */
  readonly assignment?: Assignment
}

/**
 * Groups the answers by student, preserving order. `assigned` are the exercises that count, which default to
 * every exercise that anybody submitted. A skipped exercise earns zero points.
 */
export function studentsOf(
  answers: readonly GradedAnswer[],
  assigned: readonly Exercise[] = [...new Set(answers.flatMap(({ exercise }) => exercise ?? []))],
  assignment?: Assignment,
): readonly StudentResult[] {
  const most = worthOf(assigned, assignment)
  const students = Map.groupBy(answers, ({ student }) => keyOf(student))
  return [...students.values()].map((own) => {
    const points = own.map(pointsOf)
    const earned = own.reduce(
      (sum, { exercise }, i) => sum + applyWeight(points[i]?.earned ?? 0, exercise, assignment),
      0,
    )
    const { student } = own[0]!
    const isBlank = points.includes(null) || explainUnknownPenalty(student, assignment) !== null
    const deduction = isBlank ? null : deductionOf(student, roundPoints(earned), assignment)
    return {
      student,
      answers: own,
      skipped: assigned.filter(
        ({ id }) => !own.some(({ exercise }) => exercise === null || exercise.id === id),
      ),
      points: isBlank ? null : { earned: roundPoints(roundPoints(earned) - (deduction?.points ?? 0)), most },
      ...(deduction && { deduction }),
      ...(assignment && { assignment }),
    }
  })
}

/**
 * Returns what the student must fix if the submission cannot be graded because of how it was submitted.
 * Returns null if it was graded, or if the cause lies with the machine.
 */
export function submissionMistake({ answers, assignment }: StudentResult): string | null {
  const ungraded = answers.filter(({ grade }) => grade.kind === 'notGraded')
  const isOwnFault = ({ problem }: GradedAnswer): boolean =>
    problem !== null && !problem.includes(SYSTEM_REFUSAL)
  if (ungraded.length === 0 || !ungraded.every(isOwnFault)) return null
  const reasons = [...new Set(ungraded.map(({ problem }) => problem))].join('; ')
  const advice =
    assignment === undefined
      ? 'Submit start.ts and the files that it imports. If the assignment has several exercises, put each answer in a folder named after its exercise.'
      : `Run "splitbrain submit ${assignment.id}", and upload the file that it writes.`
  return `Your submission could not be graded: ${reasons}. ${advice}`
}
