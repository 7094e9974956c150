/** Fills in the points in grade tables downloaded from Moodle or Canvas. */
import type { Points, StudentResult } from './classResult.ts'
import { csvText, parseCsv, separatorOf } from './csv.ts'

export interface FilledTable {
  readonly text: string
  /** The number of students whose points were filled in. */
  readonly filled: number
  /** Graded students who do not appear in the table. */
  readonly missing: readonly StudentResult[]
}

/** Thrown if a table has an unexpected format. The message says what is missing and `next` suggests a fix. */
export class TableProblem extends Error {
  override readonly name = 'TableProblem'
  constructor(
    message: string,
    readonly next: string,
  ) {
    super(message)
  }
}

type Rows = readonly (readonly string[])[]

/**
 * Fills in a Moodle grading worksheet. Its headers are localized, so `column` names the grade column if it is
 * not called `Grade`. The first column ends with the student number that Moodle also puts in folder names.
 */
export function fillMoodle(table: string, students: readonly StudentResult[], column = 'Grade'): FilledTable {
  const [head = [], ...rows] = parseCsv(table)
  const grade = columnNamed(head, column)
  // Moodle puts the maximum grade in the next column.
  const filled = fill(
    rows,
    students,
    grade,
    (row) => /\d+$/.exec(row[0] ?? '')?.[0],
    (row) => row[grade + 1],
  )
  return { ...filled, text: csvText([head, ...filled.rows], ',') }
}

/**
 * Fills in a gradebook exported from Canvas. The result contains only the student columns and this
 * assignment's column, so that importing it changes nothing else.
 */
export function fillCanvas(table: string, students: readonly StudentResult[], column?: string): FilledTable {
  const separator = separatorOf(table)
  const [head = [], ...rows] = parseCsv(table, separator)
  const id = head.indexOf('ID')
  const section = head.indexOf('Section')
  if (id < 0 || section < 0)
    throw new TableProblem(
      'this is not a gradebook of Canvas: it has no columns ID and Section',
      'export it in Canvas: Grades, Export, Export Entire Gradebook',
    )
  // An assignment's header ends with its numeric id: `Hash ring (4711)`.
  const assignments = head.filter((name, i) => i > section && / \(\d+\)$/.test(name))
  const only = assignments.length === 1 ? assignments[0] : undefined
  const grade = columnNamed(head, column ?? only, assignments)
  const possible = rows.find((row) => /Points Possible/.test(row[0] ?? ''))?.[grade]
  const filled = fill(
    rows,
    students,
    grade,
    (row) => row[id]?.trim(),
    () => possible,
  )
  const trimmed = [head, ...filled.rows].map((row) => [...row.slice(0, section + 1), row[grade] ?? ''])
  return { ...filled, text: csvText(trimmed, separator) }
}

function columnNamed(head: readonly string[], name: string | undefined, all = head): number {
  const at =
    name === undefined ? -1 : head.findIndex((one) => one === name || one.replace(/ \(\d+\)$/, '') === name)
  if (at >= 0) return at
  if (head.length < 2)
    throw new TableProblem('this is not a table: its first line has no columns', 'download it again')
  throw new TableProblem(
    name === undefined ? 'nothing says which column is for the points' : `the table has no column "${name}"`,
    `name it with --column: ${all.join(', ')}`,
  )
}

/** Writes the points into `column`. Rows of students who submitted nothing or are ungraded are unchanged. */
function fill(
  rows: Rows,
  students: readonly StudentResult[],
  column: number,
  numberOf: (row: readonly string[]) => string | undefined,
  maxPointsOf: (row: readonly string[]) => string | undefined,
): { readonly rows: Rows; readonly filled: number; readonly missing: readonly StudentResult[] } {
  const byNumber = new Map(
    students.flatMap((one) =>
      one.student.number === null || one.points === null ? [] : [[one.student.number, one]],
    ),
  )
  const graded = students.filter(({ points }) => points !== null)
  const found = new Set<StudentResult>()
  const changed = rows.map((row) => {
    const student = byNumber.get(numberOf(row) ?? '')
    if (student === undefined) return row
    found.add(student)
    return row.with(column, scaled(student.points!, maxPointsOf(row)))
  })
  return { rows: changed, filled: found.size, missing: graded.filter((one) => !found.has(one)) }
}

/**
 * Scales the points to the platform's maximum, given as `text`, and rounds to two decimals. For example, 7
 * out of 10 becomes 70 out of 100.
 */
function scaled({ earned, most }: Points, text = ''): string {
  const worth = Number(text.trim().replace(',', '.'))
  const points = worth > 0 && most > 0 ? (earned / most) * worth : earned
  return String(Math.round(points * 100) / 100)
}
