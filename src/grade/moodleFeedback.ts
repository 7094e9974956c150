/** Returns feedback to Moodle, as comments in the grading worksheet and as an archive of feedback files. */
import type { StudentResult } from './classResult.ts'
import { csvText } from './csv.ts'
import { mergeComment } from './feedbackComment.ts'
import { columnNamed, type Filling, readTable } from './gradebook.ts'
import { writeZip } from './writeZip.ts'

const COMMENTS = 'Feedback comments'

/**
 * Adds a comment to each row of a filled-in worksheet that received a mark. Returns null if the worksheet has
 * no column for comments. Throws `TableProblem` if `column` is given and doesn't exist.
 */
export function withComments(
  { text, owners }: Filling & { readonly text: string },
  commentFor: (student: StudentResult) => string,
  column?: string,
): string | null {
  const { head, rows } = readTable(text)
  const at =
    column === undefined ? head.indexOf(COMMENTS) : columnNamed(head, column, head, '--feedback-column')
  if (at < 0) return null
  const commented = rows.map((cells, i) => {
    const student = owners.get(i + 2)
    return student === undefined ? cells : cells.with(at, mergeComment(cells[at]!, commentFor(student)))
  })
  return csvText([head, ...commented], ',')
}

/**
 * Returns the archive for "Upload multiple feedback files in a zip". Moodle splits each folder's name at the
 * underscores and identifies the student by the participant id, so every member of a team gets a folder.
 */
export function feedbackArchive(
  { rows, owners }: Filling,
  pageFor: (student: StudentResult) => string,
): Uint8Array {
  const files = rows.flatMap(({ row, name, id }) => {
    const student = owners.get(row)
    if (student === undefined || id === null) return []
    const label =
      [...name.replace(/[^\p{L}\p{M}\p{N}]+/gu, ' ').trim()].slice(0, 50).join('') || 'Participant'
    return [[`${label}_${id}_assignsubmission_file_/feedback.html`, pageFor(student)] as const]
  })
  return writeZip(Object.fromEntries(files))
}
