/** Fills in a gradebook exported from Canvas. */
import type { StudentResult } from '../classResult.ts'
import { csvText, withoutFormula } from '../reports/csv.ts'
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

const HEADINGS = ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section']

/**
 * Returns the filled-in gradebook. It contains only the student columns and this assignment's column, so that
 * importing it changes nothing else. Throws `TableProblem`.
 */
export function fillCanvas(
  table: string,
  students: readonly StudentResult[],
  column?: string,
  regrading?: Regrading,
): Filling & { readonly text: string } {
  const { separator, head, rows } = readTable(table, HEADINGS, 'ID')
  const id = head.indexOf('ID')
  const section = head.indexOf('Section')
  if (id < 0 || section < 0)
    throw new TableProblem(
      'this is not a gradebook of Canvas: it has no columns ID and Section',
      'export it in Canvas: Grades, Export, Export Entire Gradebook',
    )
  const possible = rows.find((row) => row[id] === '' && /Points Possible/i.test(row[0]!))
  // An assignment's header ends with its numeric id: `Hash ring (4711)`. A total's header can look
  // the same, but its points cell is in parentheses.
  const assignments = head.filter(
    (name, i) => i > section && / \(\d+\)$/.test(name) && !possible?.[i]?.startsWith('('),
  )
  const only = assignments.length === 1 ? assignments[0] : undefined
  const isExact = column !== undefined && head.lastIndexOf(column) > section
  const grade = columnNamed(head, column ?? only, isExact ? head : assignments)
  const maximum = numberIn(possible?.[grade] ?? '')
  if (maximum === null || maximum === 0)
    throw new TableProblem(
      `"Points Possible" for ${head[grade]} is "${possible?.[grade] ?? ''}", so the points cannot be scaled`,
      'give the assignment a positive number of points in Canvas and export the gradebook again, or write the number without separators, such as 1000',
    )
  const ids = [head.indexOf('SIS User ID'), id]
  const hasId = (cells: Cells): boolean => ids.some((at) => cells[at]?.trim())
  const people = rows.flatMap((cells, i): StudentRow[] => {
    const name = cells.slice(0, id).join(', ')
    if (!hasId(cells)) return []
    return [{ cells, row: i + 2, name, id: cells[id]!.trim() || null, maximum, hold: holdOf(cells[grade]!) }]
  })
  const filling = fillRows(
    people,
    grade,
    students,
    (result) =>
      result.student.platform === 'gradescope'
        ? matchSubmitters(result, people, ids)
        : matchOf(result, people),
    regrading,
  )
  const trimmed = [head, ...withMarks(rows, grade, filling)].map((row) => [
    ...row.slice(0, section + 1).map((cell, at) => (at < id || at === section ? withoutFormula(cell) : cell)),
    row[grade]!,
  ])
  // The row for the posting policy has no name.
  const [note] = strayRowsNote(rows, (cells) => hasId(cells) || cells === possible || cells[0]!.trim() === '')
  return { ...filling, ...(note && { note }), text: csvText(trimmed, separator) }
}

function holdOf(cell: string): StudentRow['hold'] {
  if (/^(?:EX|excused)$/i.test(cell.trim())) return { status: 'excused', why: 'excused, so EX stays' }
  if (cell.trim() !== 'N/A') return null
  return {
    status: 'locked',
    why: 'Canvas shows N/A: the assignment is not assigned to this student, or is still anonymous',
  }
}

/** Matches each Gradescope submitter to the row that has the same name and, in one of `columns`, the same id. */
function matchSubmitters(
  { student }: StudentResult,
  people: readonly StudentRow[],
  columns: readonly number[],
): Match {
  const rows: StudentRow[] = []
  for (const { name, number } of student.members ?? [student]) {
    if (number === null) return { why: `${name} has no student id in Gradescope` }
    const found = people.filter(({ cells }) => columns.some((at) => cells[at]?.trim() === number))
    const named = found.filter((row) => isSameName(name, row.name))
    if (found.length === 0) return { why: `no row has the id ${number}` }
    if (named.length === 0) return { why: `the row with the id ${number} belongs to ${found[0]!.name}` }
    if (named.length > 1) return { why: `several rows have the id ${number}` }
    rows.push(...named)
  }
  return { rows }
}

function matchOf({ student }: StudentResult, people: readonly StudentRow[]): Match {
  const { name, number, otherNumber, platform = 'canvas' } = student
  if (number === null) return { why: 'its file name contains no Canvas id' }
  // `doe_12_345_2027_start.ts` is parsed as the group `doe_12` with the id 345. Prefer the id 12 if that
  // row's name matches.
  const [, shorter = '', other] = /^(.*)_(\d+)$/s.exec(name) ?? []
  const named = people.filter((row) => row.id === other && isSameFullName(shorter, row.name))
  const rows = platform === 'canvas' && named.length > 0 ? named : people.filter(({ id }) => id === number)
  if (rows.length === 0) return { why: `no row has the id ${number}` }
  const isSame = platform === 'canvas' ? isSameFullName : isSameName
  if (rows === named || rows.every((row) => isSame(name, row.name))) return { rows }
  if (platform !== 'canvas') return { why: `the row with the id ${number} belongs to ${rows[0]!.name}` }
  const rival = otherNumber ?? people.find(({ id }) => id === other)?.id
  if (rival !== undefined) return { why: `the id in its file name could be ${number} or ${rival}` }
  // A group's files have the group's name and the id of one member. The export doesn't list the others.
  return { rows, note: `submitted as ${name}; if that is a group, check its other members after the import` }
}
