/** Fills in a Moodle grading worksheet. */
import { hasEscapedBytes } from '../../../learner/archive/readZip.ts'
import type { StudentResult } from '../classResult.ts'
import { csvText, withoutFormula } from '../reports/csv.ts'
import type { Student } from '../submissions/student.ts'
import { commentedPoints } from './feedbackComment.ts'
import {
  type Cells,
  columnNamed,
  type Filling,
  fillRows,
  isSameFullName,
  isSameName,
  type Match,
  numberIn,
  type Regrading,
  readTable,
  type StudentRow,
  strayRowsNote,
  TableProblem,
  withMarks,
} from './gradebook.ts'
import { DRAFT, isStatus, NOTHING, readDaysLate, SUBMITTED, splitStatus } from './moodleStatus.ts'

const HEADINGS = [
  'Identifier',
  'Full name',
  'Status',
  'Group',
  'Grade',
  'Scale',
  'Grade can be changed',
  'Last modified (grade)',
  'Feedback comments',
]

/** "Yes" and "No" in the languages that Moodle is most often used in. */
const YES =
  /^(?:Yes|Oui|Sim|Ja|S[iíì]|Tak|Ano|Áno|Da|Kyllä|Jah|Igen|Evet|Taip|Jā|Ya|Có|Да|Так|Ναι|是|はい|예|네|نعم|بله|כן|ใช่)$/iu
const NO =
  /^(?:No|Non|Não|Nein|Nee|Nej|Nei|Nie|Ne|Nē|Nem|Nu|Ei|Hayır|Tidak|Không|Нет|Ні|Не|Όχι|否|いいえ|아니오|아니요|لا|خیر|לא|ไม่)$/iu

/**
 * Returns the filled-in worksheet. Its headers are localized, so `column` names the grade column if it is not
 * called `Grade`, and the other columns are found by position. Throws `TableProblem`.
 */
export function fillMoodle(
  table: string,
  students: readonly StudentResult[],
  column = 'Grade',
  regrading?: Regrading,
): Filling & { readonly text: string } {
  const { head, rows } = readTable(table, HEADINGS, column)
  const grade = columnNamed(head, column)
  const identifier = Math.max(0, head.indexOf('Identifier'))
  const idOf = (cells: Cells): string | null => /(?<!\d)\d+$/.exec(cells[identifier]!.trim())?.[0] ?? null
  const isParticipant = (cells: Cells): boolean => idOf(cells) !== null
  const isLocked = lockReader(head, rows.filter(isParticipant), grade)
  const status = head.indexOf('Status')
  const maximumOf = maximumReader(head, rows.filter(isParticipant), grade)
  // With anonymous submissions there is no name column, and the status comes second.
  const nameAt = head.includes('Full name')
    ? head.indexOf('Full name')
    : status === 1 || grade === 1
      ? identifier
      : 1
  const comments = commentColumn(head)
  const people = rows.flatMap((cells, i): StudentRow[] => {
    if (!isParticipant(cells)) return []
    return [
      {
        cells,
        row: i + 2,
        name: cells[nameAt] || cells[identifier]!,
        id: idOf(cells),
        maximum: maximumOf(cells, i + 2),
        // Other columns, such as the online text, can hold a student's imitation of a comment.
        commented: comments > grade ? commentedPoints(cells[comments]!) : null,
        hold: isLocked(cells)
          ? { status: 'locked', why: 'the grade is locked or overridden in Moodle' }
          : null,
      },
    ]
  })
  const statusOf = (cells: Cells): string => cells[status] ?? cells.slice(2, grade).find(isStatus) ?? ''
  const hasStatus = (cells: Cells, state: RegExp): boolean => state.test(statusOf(cells))
  const daysLateOf = ({ cells }: StudentRow): number | null => readDaysLate(statusOf(cells))
  const matched = (found: readonly StudentRow[]): Match => ({
    rows: found,
    ...(found.some((row) => daysLateOf(row)) && { note: 'Moodle lists this submission as late' }),
    ...(found.some(({ cells }) => hasStatus(cells, NOTHING)) && {
      note: 'Moodle lists no submission for this row',
    }),
    ...(found.some(({ cells }) => hasStatus(cells, DRAFT)) && {
      note: 'Moodle lists this submission as a draft',
    }),
  })
  const team = teamColumn(head, people, grade, students)
  // The status precedes the group. Remarks about an individual, such as an extension, follow a dash.
  const statusAt = status >= 0 || isEnglish(head) || team < 3 ? status : team - 1
  const stateOf = ({ cells }: StudentRow): string =>
    splitStatus(cells[statusAt] ?? '')[0]?.replace(/.*@.*/, '') ?? ''
  const matchOf = ({ student }: StudentResult): Match => {
    const members = team < 0 ? [] : people.filter(({ cells }) => isTeam(cells[team]!, student))
    if (new Set(members.map(({ cells }) => cells[team])).size > 1)
      return { why: 'several groups have this name, apart from punctuation' }
    // The members of one group share their submission's status.
    const differs = (pattern: RegExp): boolean =>
      new Set(members.map(({ cells }) => hasStatus(cells, pattern))).size > 1
    if (differs(NOTHING))
      return { why: 'only some rows of this group have a submission, so two groups may share its name' }
    if (new Set(members.map(stateOf)).size > 1)
      return { why: 'the rows of this group differ in their status, so two groups may share its name' }
    const namesake = participantOf(student, people)
    if (members.length > 0 && namesake !== undefined && !members.includes(namesake))
      return { why: `it could be from the group or from the participant called ${student.name}` }
    if (members.length > 0) return matched(members)
    const found = people.filter(({ id }) => id !== null && id === student.number)
    // A team's folder has the id of the group, which can equal that of an unrelated participant.
    const isNamed = ({ name, cells }: StudentRow): boolean =>
      isSameName(student.name, name) || isSameName(`${student.name} ${student.number}`, cells[identifier]!)
    const isIdEnough = team < 0 && hasEscapedBytes(student.name)
    if (found.length > 0 && (isIdEnough || found.every(isNamed))) return matched(found)
    if (team >= 0) return { why: `no row has this name in the column "${head[team]}"` }
    if (student.number === null) return { why: 'its file name contains no Moodle id' }
    return {
      why:
        found.length === 0
          ? `no row has the id ${student.number}`
          : `the row with the id ${student.number} belongs to ${found[0]!.name}`,
    }
  }
  const filling = fillRows(people, grade, students, matchOf, regrading)
  const outcomes = filling.rows.map((one) =>
    one.status === 'noSubmission' && hasStatus(rows[one.row - 2]!, SUBMITTED)
      ? { ...one, note: 'Moodle lists a submission, but none of the files matches this row' }
      : one,
  )
  const late = students.flatMap((one) => {
    const match = matchOf(one)
    if (!('rows' in match)) return []
    const days = match.rows.map(daysLateOf)
    if (days.every((some) => some === 0)) return []
    // A team shares one mark, so one member's extension counts for all.
    return [{ ...one, days: days.every((some) => some !== null) ? Math.min(...days) : null }]
  })
  const isUnread = (row: StudentRow): boolean =>
    daysLateOf(row) === null && (status < 0 ? row.cells.slice(2, grade).join('') : row.cells[status]!) !== ''
  const unread =
    "Some statuses couldn't be read, so check Moodle for drafts, late work and submissions without a file."
  const note = [...(people.some(isUnread) ? [unread] : []), ...strayRowsNote(rows, isParticipant)].join(' ')
  // Moodle imports these columns, and ignores the others.
  const imported = [identifier, grade, comments]
  const harmless = (cells: Cells): Cells =>
    cells.map((cell, at) => (imported.includes(at) ? cell : withoutFormula(cell)))
  return {
    ...filling,
    rows: outcomes,
    late,
    ...(note !== '' && { note }),
    text: csvText([head, ...withMarks(rows, grade, filling).map(harmless)], ','),
  }
}

/** Returns the index of the comments. In any language they come last, after the date of the grade. */
function commentColumn(head: Cells): number {
  return head.includes('Feedback comments') ? head.indexOf('Feedback comments') : head.length - 1
}

/** Returns a function that reads a row's maximum grade, which Moodle puts right after the grade. */
function maximumReader(
  head: Cells,
  rows: readonly Cells[],
  grade: number,
): (cells: Cells, row: number) => number {
  const named = head.findIndex((name) => /^maximum grade$/i.test(name))
  const at = named < 0 ? grade + 1 : named
  if (head[at] === 'Scale' || rows.some((cells) => cells[at]?.trim().includes('\n')))
    throw new TableProblem(
      'the assignment is graded on a scale, and Moodle would ignore points',
      "set the assignment's grade type to Point, and download the worksheet again",
    )
  const maxima = new Set(rows.flatMap((cells) => numberIn(cells[at] ?? '') ?? []))
  return (cells, row) => {
    // A truncated row inherits the maximum, provided that all other rows agree on it.
    const isShort = maxima.size === 1 && cells.slice(grade).every((cell) => cell === '')
    const maximum = isShort ? [...maxima][0]! : numberIn(cells[at] ?? '')
    if (maximum !== null && maximum > 0) return maximum
    throw new TableProblem(
      `row ${row}: the maximum grade is "${cells[at] ?? ''}", so the points cannot be scaled`,
      `the column after "${head[grade]}" must hold a positive number, such as 1000 or 10.00: download the worksheet again`,
    )
  }
}

/** Returns a function that reports whether a row's grade is locked. Throws `TableProblem` if that is unclear. */
function lockReader(head: Cells, rows: readonly Cells[], grade: number): (cells: Cells) => boolean {
  const named = head.indexOf('Grade can be changed')
  // This column follows the maximum and, if there is one, the state of the marking workflow.
  const candidates = named < 0 ? [grade + 2, grade + 3] : [named]
  const valuesAt = (at: number): readonly string[] => rows.flatMap((cells) => cells[at]?.trim() || [])
  for (const at of candidates) {
    const values = new Set(valuesAt(at))
    // The column has only two values, so it is enough to recognize one of them.
    if ([...values].some((value) => YES.test(value)))
      return (cells) => values.has(cells[at]!.trim()) && !YES.test(cells[at]!.trim())
    if ([...values].some((value) => NO.test(value))) return (cells) => NO.test(cells[at]!.trim())
  }
  // Dates and dashes belong to the next column, so a worksheet that has them here lacks this one.
  const unknown = valuesAt(candidates[0]!).find((value) => /^\p{L}\D*$/u.test(value))
  if (unknown === undefined || (named < 0 && isEnglish(head))) return () => false
  throw new TableProblem(
    `it is unclear which grades are locked, because "${unknown}" in the column "${head[candidates[0]!]}" is neither yes nor no in a known language`,
    "switch Moodle's language to English, and download the worksheet again",
  )
}

export function isEnglish(head: Cells): boolean {
  return head.includes('Identifier') && head.includes('Grade')
}

/** Returns the row that has both the student's id and exactly the student's name. */
function participantOf(student: Student, people: readonly StudentRow[]): StudentRow | undefined {
  return people.find(({ id, name }) => id === student.number && isSameFullName(student.name, name))
}

/** Returns the index of the group column, which only team assignments have, or -1. */
function teamColumn(
  head: Cells,
  people: readonly StudentRow[],
  grade: number,
  students: readonly StudentResult[],
): number {
  if (head.includes('Group') || isEnglish(head)) return head.lastIndexOf('Group')
  // In any language the group precedes the grade, with at most the marker in between. A marker can share a
  // student's name, so a column counts only if it explains more submissions than the participant ids do.
  const others = students.filter(({ student }) => participantOf(student, people) === undefined)
  const holdsTeams = (at: number): boolean =>
    at >= 2 &&
    others.filter(({ student }) => people.some(({ cells }) => isTeam(cells[at]!, student))).length >
      students.length - others.length
  return [grade - 2, grade - 1].find(holdsTeams) ?? -1
}

/** Compares a group's name with that of a folder, from which Moodle has removed some punctuation. */
function isTeam(group: string, { name }: Student): boolean {
  const cleaned = (text: string): string =>
    text
      .normalize()
      .replace(/&?(?:amp|lt|gt|quot);|[&<>"`|':\\/]/g, '')
      .replace(/[_\s]+/g, ' ')
      .trim()
  return group !== '' && cleaned(group) === cleaned(name)
}
