/** Applies an assignment's late penalty to a student's points. */
import { count } from '../../core/base/verdict.ts'
import type { Assignment } from '../../lessons/format/course/assignments.ts'
import type { Student } from './submissions/student.ts'
import { roundPoints } from './weights.ts'

export interface Deduction {
  /** The share of the earned points that is deducted, from 0 to 100. */
  readonly percent: number
  readonly points: number
  /** How late the work was, such as `2 days late`. */
  readonly lateness: string
}

/** Explains why the penalty, and with it the mark, is unknown. Returns null if it is known. */
export function explainUnknownPenalty(student: Student, assignment?: Assignment): string | null {
  if (assignment?.latePenalty === undefined || !student.hasUnreadStatus) return null
  return "its status in Moodle can't be read in full, so its late penalty is unknown: download the worksheet in English, or enter this mark by hand"
}

/** Returns null if nothing is deducted. Work that is late by an unknown time counts as one day late. */
export function deductionOf(student: Student, earned: number, assignment?: Assignment): Deduction | null {
  const { late, daysLate } = student
  const penalty = assignment?.latePenalty
  if (penalty === undefined || !late || daysLate === 0) return null
  const percent = Math.min(100, roundPoints(penalty.percent * (penalty.isPerDay ? (daysLate ?? 1) : 1)))
  const lateness = penalty.isPerDay && daysLate !== undefined ? `${count(daysLate, 'day')} late` : 'late'
  return { percent, points: roundPoints((earned * percent) / 100), lateness }
}

/** Explains the deduction to the student. */
export function deductionWords({ percent, points, lateness }: Deduction): string {
  return `Your submission was ${lateness}, so ${percent}% (${count(points, 'point')}) was deducted.`
}
