/** Reads a gradebook table and writes marks into it, accounting for every row and every submission. */
import { CsvError } from 'csv-parse/sync'
import { catchError } from '../../../core/base/errors.ts'
import type { Points, StudentResult } from '../classResult.ts'
import { findHeader, parseCsv } from '../reports/csv.ts'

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

export type Cells = readonly string[]

interface Table {
  readonly separator: string
  readonly head: Cells
  /** The rows below the header, padded to its length. */
  readonly rows: readonly Cells[]
}

/** A student's row, as the platform describes it. */
export interface StudentRow {
  readonly cells: Cells
  /** The row number in a spreadsheet, where the header is row 1. */
  readonly row: number
  readonly name: string
  readonly id: string | null
  readonly maximum: number
  /** The points that the row's automatic comment gives for its mark, if it has such a comment. */
  readonly commented?: readonly Points[] | null
  /** Why the row must not be filled in: the platform would reject a mark, or the student is excused. */
  readonly hold: { readonly status: 'locked' | 'excused'; readonly why: string } | null
}

/** Decides which existing marks a run may replace. By default, it replaces only those that a comment explains. */
export interface Regrading {
  /** Whether to replace every mark, including those set by hand. */
  readonly overwrites?: boolean
  /** Returns the points that earlier runs gave a submission. */
  earlierPoints?(result: StudentResult): readonly Points[]
}

/** The rows that a submission belongs to, or the reason why it has none. */
export type Match =
  { readonly rows: readonly StudentRow[]; readonly note?: string } | { readonly why: string }

export interface RowOutcome extends Pick<StudentRow, 'row' | 'name' | 'id'> {
  readonly status: 'filled' | 'kept' | 'excused' | 'locked' | 'notGraded' | 'ambiguous' | 'noSubmission'
  /** The name of the student or team whose submission belongs to this row. */
  readonly submission: string | null
  readonly mark: string | null
  /** The cell's contents before it was filled in. */
  readonly previous: string
  /** A note for the instructor about this row, or null if it is unremarkable. */
  readonly note: string | null
}

/** A mark that the instructor set, and that the gradebook keeps. */
export interface HandMark {
  readonly mark: string
  readonly maximum: number
}

export interface Filling {
  /** The number of rows whose mark was filled in. */
  readonly filled: number
  /** Graded submissions whose mark reached no row, or not every row of the team. */
  readonly missing: readonly (StudentResult & { readonly why: string })[]
  readonly rows: readonly RowOutcome[]
  /** The submission of each row that can be changed, by row number. It may not have a mark. */
  readonly owners: ReadonlyMap<number, StudentResult>
  /** For each submission, the hand mark of each of its rows, or null. Only a team has several rows. */
  readonly handMarks: ReadonlyMap<StudentResult, readonly (HandMark | null)[]>
  /** The submissions whose automatic mark is replaced by a zero, each with the points behind that mark. */
  readonly zeroed: readonly StudentResult[]
  /** The submissions that may be late. `days` is null if the table's status couldn't be read in full. */
  readonly late?: readonly (StudentResult & { readonly days: number | null })[]
  /** A note for the instructor about the table as a whole. */
  readonly note?: string
}

/**
 * Throws `TableProblem` if the cells might not line up with the header. A platform imports only its exact
 * headings, so they are trimmed, and those in `known` get their original case back. The header is the first line with
 * the column `wanted`, so a title above it is dropped.
 */
export function readTable(text: string, known: Cells = [], wanted?: string): Table {
  const hasColumns = (cells: Cells): boolean => cells.filter((cell) => cell !== '').length > 1
  const hasWanted = (cells: Cells): boolean => cells.some((cell) => isSameHeading(cell, wanted ?? cell))
  const header =
    findHeader(text, (cells) => hasColumns(cells) && hasWanted(cells)) ?? findHeader(text, hasColumns)
  if (header === null) throw new TableProblem('this is not a table: it has no columns', 'download it again')
  const { above, separator, table } = header
  const parsed = catchError(CsvError, () => parseCsv(table, separator))
  if (parsed instanceof CsvError) {
    // The parser notices an unclosed quote only at the end of the file, so the line follows from what it has read.
    const read = Buffer.from(table).toString('utf8', 0, Number(parsed['bytes']))
    throw new TableProblem(
      `line ${above.length + read.split('\n').length} has a misplaced or unclosed quotation mark`,
      'download the table again',
    )
  }
  const [written = [], ...rows] = parsed
  const head = written.map((name) => known.find((one) => isSameHeading(one, name)) ?? name.trim())
  const long = rows.findIndex((row) => row.slice(head.length).some((cell) => cell !== ''))
  if (long >= 0)
    throw new TableProblem(`row ${long + 2} has more cells than the header`, 'download the table again')
  return { separator, head, rows: rows.map((row) => head.map((_, i) => row[i] ?? '')) }
}

/** Returns the index of the column with this heading, which may omit Canvas's id: `Ring` for `Ring (7)`. */
export function columnNamed(
  head: Cells,
  name: string | undefined,
  choices = head,
  flag = '--column',
): number {
  const exact = choices.filter((one) => one === name)
  const isMeant = (one: string): boolean =>
    name !== undefined && [one, one.replace(/ \(\d+\)$/, '')].some((form) => isSameHeading(form, name))
  const short = choices.filter((one) => one.replace(/ \(\d+\)$/, '') === name)
  const found = [exact, short].find(({ length }) => length > 0) ?? choices.filter(isMeant)
  if (found.length === 1) return head.indexOf(found[0]!)
  if (found.length > 1)
    throw new TableProblem(
      `the table has ${found.length} columns called "${name}"`,
      `name one with ${flag}: ${found.join(', ')}`,
    )
  throw new TableProblem(
    name === undefined ? 'nothing says which column is for the points' : `the table has no column "${name}"`,
    `name it with ${flag}: ${choices.join(', ')}`,
  )
}

function isSameHeading(a: string, b: string): boolean {
  const [x, y] = [a, b].map((name) => name.replace(/\s+/g, ' ').trim().toLowerCase())
  return x === y
}

/** Returns a note about the rows that hold something other than a student, such as totals, if there are any. */
export function strayRowsNote(rows: readonly Cells[], isKnown: (cells: Cells) => boolean): string[] {
  const stray = rows.flatMap((cells, i) => (isKnown(cells) || cells.join('').trim() === '' ? [] : [i + 2]))
  if (stray.length === 0) return []
  return [`Not counted, for lack of a student id: row${stray.length > 1 ? 's' : ''} ${stray.join(', ')}.`]
}

/**
 * Parses `100`, `100.00`, `100,00`, `1,000.00` or `1.000,00`. Returns null for anything else, including
 * `1,000`, which could be one or a thousand.
 */
export function numberIn(cell: string): number | null {
  if (/^[1-9](?:\d{0,2},\d{3}|\.\d\d0)$/.test(cell.trim())) return null
  const [, whole, fraction = '0'] =
    /^(\d{1,9})(?:[.,](\d+))?$/.exec(cell.trim()) ??
    /^(\d{1,3}(?:[.,'\s]\d{3}){1,2})[.,](\d\d)$/.exec(cell.trim()) ??
    []
  return whole === undefined ? null : Number(`${whole.replace(/\D/g, '')}.${fraction}`)
}

/** Determines the mark of each row. Only rows with the status `filled` get one. */
export function fillRows(
  rows: readonly StudentRow[],
  column: number,
  students: readonly StudentResult[],
  matchOf: (student: StudentResult) => Match,
  { overwrites = false, earlierPoints = () => [] }: Regrading = {},
): Filling {
  const matches = students.map((result): { readonly result: StudentResult; readonly match: Match } => {
    const match = matchOf(result)
    const isPartial = 'rows' in match && new Set(match.rows).size < (result.student.members?.length ?? 0)
    return { result, match: isPartial ? { why: 'not every member of the group has a row' } : match }
  })
  const lost = new Map(
    matches.flatMap(({ result, match }) => ('why' in match ? [[result, match.why] as const] : [])),
  )
  const owners = new Map<number, StudentResult>()
  const handMarks = new Map<StudentResult, readonly (HandMark | null)[]>()
  const zeroed: StudentResult[] = []
  const outcomes = rows.map((one): RowOutcome => {
    const { row, name, id, hold, maximum } = one
    const claims = matches.flatMap(({ result, match }) =>
      'rows' in match && match.rows.includes(one) ? [{ result, note: match.note }] : [],
    )
    const previous = one.cells[column]!.trim()
    const [claim] = claims
    const base = { row, name, id, submission: claim?.result.student.name ?? null, mark: null, previous }
    const stays = previous === '' ? '' : `; the existing mark ${previous} stays`
    if (hold?.status === 'excused') return { ...base, status: 'excused', note: hold.why }
    if (claim === undefined) return { ...base, status: 'noSubmission', note: null }
    if (claims.length > 1) {
      const why = `${claims.length} submissions match the row of ${name}`
      for (const { result } of claims) lost.set(result, why)
      return { ...base, submission: null, status: 'ambiguous', note: why + stays }
    }
    if (hold === null) owners.set(row, claim.result)
    const { points } = claim.result
    const isBlank = previous === '' || previous === '-'
    const automatic = automaticPoints(one, points, earlierPoints(claim.result))
    const source = automatic.find((old) => isMark(previous, scalePoints(old, maximum)))
    const isByHand = !isBlank && source === undefined
    // A locked cell may hold a word such as `N/A` instead of a mark.
    const isKept = isByHand && (hold === null ? !overwrites || points === null : numberIn(previous) !== null)
    const handMark = isKept ? { mark: String(numberIn(previous) ?? previous), maximum } : null
    handMarks.set(claim.result, [...(handMarks.get(claim.result) ?? []), handMark])
    if (points === null) return { ...base, status: 'notGraded', note: `the submission is not graded${stays}` }
    if (hold !== null) {
      lost.set(claim.result, hold.why)
      return { ...base, status: 'locked', note: hold.why }
    }
    const mark = scalePoints(points, maximum)
    const noteWith = (change: string | null): string | null =>
      [change ?? [], claim.note ?? []].flat().join('; ') || null
    if (isKept)
      return { ...base, status: 'kept', note: noteWith(`keeps ${previous}; the automatic mark is ${mark}`) }
    if (mark === 0 && source !== undefined) zeroed.push({ ...claim.result, points: source })
    const note = noteWith(
      isBlank || isMark(previous, mark) ? null : `${mark} replaces the existing mark ${previous}`,
    )
    return { ...base, status: 'filled', mark: String(mark), note }
  })
  return {
    filled: outcomes.filter(({ mark }) => mark !== null).length,
    missing: students.flatMap((one) =>
      one.points !== null && lost.has(one) ? [{ ...one, why: lost.get(one)! }] : [],
    ),
    rows: outcomes,
    owners,
    handMarks,
    zeroed,
  }
}

/** Returns the points that an earlier run may have left in a row as its mark. */
function automaticPoints(
  { commented, maximum }: StudentRow,
  current: Points | null,
  earlier: readonly Points[],
): readonly Points[] {
  if (!commented) return current === null ? earlier : [current, ...earlier]
  // A comment travels with the mark, so it says more than the history about what was uploaded. The exception is a
  // zero, which some versions of Moodle skip, although they store its comment.
  const isZero = commented.some((points) => scalePoints(points, maximum) === 0)
  return isZero ? [...commented, ...earlier] : commented
}

/** Returns true if a cell holds this mark, in any number format. */
export function isMark(cell: string, mark: number): boolean {
  return (numberIn(cell) ?? Number(cell.replace(',', '.'))) === mark
}

/** Returns the table's rows with the marks written into `column`. */
export function withMarks(rows: readonly Cells[], column: number, filling: Filling): readonly Cells[] {
  const marks = new Map(filling.rows.map(({ row, mark }) => [row, mark]))
  return rows.map((cells, i) => cells.with(column, marks.get(i + 2) ?? cells[column]!))
}

/**
 * Returns true if two spellings can name the same person. The order of the words, punctuation and accents are
 * ignored, one name may have additional words, and Canvas's `doejane` matches `Doe, Jane`.
 */
export function isSameName(a: string, b: string): boolean {
  const [x, y] = [wordsOf(a), wordsOf(b)]
  if (x.length === 0 || y.length === 0) return x.length === y.length
  return x.every((word) => y.includes(word)) || y.every((word) => x.includes(word)) || isSameFullName(a, b)
}

/** Like `isSameName`, but neither name may have additional words. */
export function isSameFullName(a: string, b: string): boolean {
  const letters = (name: string): string => [...wordsOf(name).join('')].sort().join('')
  return letters(a) === letters(b)
}

function wordsOf(name: string): readonly string[] {
  // Moodle drops apostrophes from folder names, so they don't separate words.
  return (
    name
      .normalize('NFKD')
      .toLowerCase()
      .replace(/[\p{M}'`"]/gu, '')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  )
}

/** Scales the points to the platform's maximum and rounds to two decimals, but never beyond the maximum. */
function scalePoints({ earned, most }: Points, maximum: number): number {
  return most === 0 ? 0 : Math.min(maximum, Math.round((earned / most) * maximum * 100) / 100)
}
