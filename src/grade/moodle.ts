/** Fills in a Moodle grading worksheet. */
import type { StudentResult } from './classResult.ts'
import { csvText } from './csv.ts'
import {
  type Cells,
  columnNamed,
  type Filling,
  fillRows,
  isSameName,
  type Match,
  numberIn,
  readTable,
  type StudentRow,
  TableProblem,
  withMarks,
} from './gradebook.ts'
import type { Student } from './student.ts'

/** Matches "No" in the languages that Moodle is most often used in. */
const NO = /^(?:No|Non|Não|Nein|Nee|Nej|Nei|Nie|Ne|Ei|Нет|Ні|否|いいえ)$/

/**
 * Returns the filled-in worksheet. Its headers are localized, so `column` names the grade column if it is not
 * called `Grade`, and the other columns are found by position. Throws `TableProblem`.
 */
export function fillMoodle(
  table: string,
  students: readonly StudentResult[],
  column = 'Grade',
): Filling & { readonly text: string } {
  const { head, rows } = readTable(table)
  const grade = columnNamed(head, column)
  const identifier = Math.max(0, head.indexOf('Identifier'))
  // This column follows the maximum and, if there is one, the state of the marking workflow.
  const changeable = head.includes('Grade can be changed')
    ? [head.indexOf('Grade can be changed')]
    : [grade + 2, grade + 3]
  const status = head.indexOf('Status')
  const maximumOf = maximumReader(head, rows, grade)
  const team = teamColumn(head, rows, grade, students)
  // With anonymous submissions there is no name column, and the status comes second.
  const nameAt = head.includes('Full name')
    ? head.indexOf('Full name')
    : status === 1 || grade === 1
      ? identifier
      : 1
  const people = rows.flatMap((cells, i): StudentRow[] => {
    if (cells.every((cell) => cell === '')) return []
    const isLocked = changeable.some((at) => NO.test(cells[at] ?? ''))
    return [
      {
        cells,
        row: i + 2,
        name: cells[nameAt] || cells[identifier]!,
        id: /(?<!\d)\d+$/.exec(cells[identifier]!.trim())?.[0] ?? null,
        maximum: maximumOf(cells, i + 2),
        hold: isLocked ? { status: 'locked', why: 'the grade is locked or overridden in Moodle' } : null,
      },
    ]
  })
  const matchOf = ({ student }: StudentResult): Match => {
    const members = team < 0 ? [] : people.filter(({ cells }) => isTeam(cells[team]!, student))
    if (new Set(members.map(({ cells }) => cells[team])).size > 1)
      return { why: 'several groups have this name, apart from punctuation' }
    if (members.length > 0) return { rows: members }
    const found = people.filter(({ id }) => id !== null && id === student.number)
    // A team's folder has the id of the group, which can equal that of an unrelated participant.
    const isNamed = ({ name, cells }: StudentRow): boolean =>
      isSameName(student.name, name) || isSameName(`${student.name} ${student.number}`, cells[identifier]!)
    if (found.length > 0 && found.every(isNamed))
      return {
        rows: found,
        ...(found[0]!.cells[status]?.startsWith('Draft') && {
          note: 'Moodle lists this submission as a draft',
        }),
      }
    if (team >= 0) return { why: `no row has this name in the column "${head[team]}"` }
    if (student.number === null) return { why: 'its file name contains no Moodle id' }
    return {
      why:
        found.length === 0
          ? `no row has the id ${student.number}`
          : `the row with the id ${student.number} belongs to ${found[0]!.name}`,
    }
  }
  const filling = fillRows(people, grade, students, matchOf)
  const outcomes = filling.rows.map((one) =>
    one.status === 'noSubmission' && rows[one.row - 2]![status]?.startsWith('Submitted')
      ? { ...one, note: 'Moodle lists a submission, but none of the files matches this row' }
      : one,
  )
  return { ...filling, rows: outcomes, text: csvText([head, ...withMarks(rows, grade, filling)], ',') }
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
    // A row that ends early has the maximum that all other rows share.
    const isShort = maxima.size === 1 && cells.slice(grade).every((cell) => cell === '')
    const maximum = isShort ? [...maxima][0]! : numberIn(cells[at] ?? '')
    if (maximum !== null && maximum > 0) return maximum
    throw new TableProblem(
      `row ${row}: the maximum grade is "${cells[at] ?? ''}", so the points cannot be scaled`,
      `the column after "${head[grade]}" must hold a positive number: download the worksheet again`,
    )
  }
}

/** Returns the index of the group column, which only team assignments have, or -1. */
function teamColumn(
  head: Cells,
  rows: readonly Cells[],
  grade: number,
  students: readonly StudentResult[],
): number {
  if (head.includes('Group')) return head.lastIndexOf('Group')
  // In any language it precedes the grade, with at most the allocated marker in between.
  const holdsTeams = (at: number): boolean =>
    at >= 2 &&
    head[at] !== 'Full name' &&
    rows.some((cells) => students.some(({ student }) => isTeam(cells[at]!, student)))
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
