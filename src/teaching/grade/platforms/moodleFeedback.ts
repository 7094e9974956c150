/** Returns feedback to Moodle, as comments in the grading worksheet and as an archive of feedback files. */

import { shellText } from '../../../host/files/shellWord.ts'
import { writeZip } from '../../../learner/archive/writeZip.ts'
import { type StudentResult, submissionMistake } from '../classResult.ts'
import { csvText } from '../reports/csv.ts'
import { mergeComment } from './feedbackComment.ts'
import { columnNamed, type Filling, readTable } from './gradebook.ts'
import { isEnglish } from './moodle.ts'

/** Moodle's own name for the column. */
const COMMENTS = 'Feedback comments'

/**
 * Adds a comment to each row of a filled-in worksheet that received a mark, or whose student must resubmit. Returns null if the worksheet has
 * no column for comments. Throws `TableProblem` if `column` is given and doesn't exist.
 *
 * Moodle strips the formatting from comments in a download and stores whatever is uploaded. So a row that has a
 * comment and gets none from us is left out, which leaves it untouched in Moodle.
 */
export function withComments(
  { text, owners, rows: outcomes }: Filling & { readonly text: string },
  commentFor: (student: StudentResult, isKept: boolean) => string,
  column?: string,
): string | null {
  const { head, rows } = readTable(text)
  const at =
    column === undefined ? head.indexOf(COMMENTS) : columnNamed(head, column, head, '--feedback-column')
  if (at < 0) return null
  const kept = new Set(outcomes.flatMap(({ row, status }) => (status === 'kept' ? [row] : [])))
  const commented = rows.flatMap((cells, i) => {
    const student = owners.get(i + 2)
    if (student === undefined || !hasFeedback(student)) return cells[at]!.trim() === '' ? [cells] : []
    return [cells.with(at, mergeComment(cells[at]!, commentFor(student, kept.has(i + 2))))]
  })
  return csvText([head, ...commented], ',')
}

/** Says what to do about a worksheet for which `withComments` has returned null. */
export function noCommentsAdvice(worksheet: string): string {
  const { head } = readTable(worksheet)
  if (isEnglish(head))
    return `The worksheet has no column "${COMMENTS}", so it holds only marks. Turn on that feedback type in Moodle, or name the column with --feedback-column.`
  // Without that feedback type, the last column is a date, which must not be overwritten.
  return `The worksheet isn't in English, so it holds only marks. If its last column is for feedback comments, add --feedback-column ${shellText(head.at(-1)!)}.`
}

/**
 * Returns the archive of feedback files. Moodle splits each folder's name at the underscores and reads the id
 * that it used in the download: the participant's or, for a team, the group's. The default team has no id.
 */
export function feedbackArchive(
  { owners }: Filling,
  pageFor: (student: StudentResult) => string,
): Uint8Array {
  const files = [...new Set(owners.values())].filter(hasFeedback).flatMap((result) => {
    const { name, number } = result.student
    const label =
      [...name.replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ').trim()].slice(0, 50).join('') || 'Participant'
    return number === null
      ? []
      : [[`${label}_${number}_assignsubmission_file_/feedback.html`, pageFor(result)] as const]
  })
  return writeZip(Object.fromEntries(files))
}

/** Returns false if the machine failed to grade an answer, since there is nothing to tell the student yet. */
function hasFeedback(student: StudentResult): boolean {
  return student.points !== null || submissionMistake(student) !== null
}
