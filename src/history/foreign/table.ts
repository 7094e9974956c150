/** Parses a table of operations, such as a CSV file, into records. */
import type { Json } from '../../base/canonical.ts'
import { parseCsv, separatorOf } from '../../base/parseCsv.ts'
import { count } from '../../base/verdict.ts'
import { type Field, layoutOf } from './fields.ts'
import { exactJson } from './json.ts'
import { lineFinder } from './lineFinder.ts'
import { exactNumber } from './number.ts'
import { type Located, problemAt } from './problem.ts'
import type { Reading } from './reading.ts'

/** The number of lines searched for the header, which may follow a title or Excel's `sep=,` line. */
const MAX_HEADER_LINES = 10
/** The maximum length of the header line. */
const MAX_HEADER_LENGTH = 1000

export function isTable(text: string): boolean {
  return findHeader(text) !== null
}

/** Returns the index of the first line that has a column for a process or a start time, or null. */
function findHeader(text: string): number | null {
  const heads = text.slice(0, MAX_HEADER_LINES * MAX_HEADER_LENGTH).split('\n', MAX_HEADER_LINES)
  const line = heads.findIndex((head) => {
    const cells = head.length > MAX_HEADER_LENGTH ? [] : (parseCsv(head)[0] ?? [])
    // EDN treats commas as whitespace, so `:f, :process, 0` is not a header.
    const { names } = layoutOf(cells.filter((cell) => !cell.includes(':')))
    return cells.length > 2 && (names.process ?? names.start) !== undefined
  })
  return line < 0 ? null : line
}

/** Returns one record per row, omitting empty cells. If no header is recognized, the first row is used. */
export function tableForms(text: string, reading: Reading): readonly Located[] {
  const lines = text.split('\n')
  const first = lines.findIndex((line) => line.trim() !== '')
  const head = findHeader(text) ?? Math.max(first, 0)
  const above = lines.slice(0, head)
  const skipped = above.filter((line) => !/^(?:sep=.)?\s*$/.test(line)).length
  if (skipped > 0) reading.note('lines', `Skipped ${count(skipped, 'line')} above the header.`)
  const separator = separatorOf(lines[head]!)
  const from = above.reduce((length, line) => length + line.length + 1, 0)
  const [header, ...rows] = rowsOf(text, from, separator)
  if (header === undefined) return []
  const names = header.cells.map((name, at) => name.trim() || `column ${at + 1}`)
  const fields = new Map(Object.entries(layoutOf(names).names).map(([field, name]) => [name, field as Field]))
  const repeated = names.find((name, at) => fields.has(name) && names.indexOf(name) < at)
  if (repeated !== undefined)
    throw problemAt(header.location, `two columns are named "${repeated}"; rename or remove one`)
  return rows.flatMap(({ location, cells }): readonly Located[] => {
    if (cells.every((cell) => /^-*$/.test(cell))) return []
    if (cells.slice(names.length).some((cell) => cell !== ''))
      throw problemAt(
        location,
        `the row has ${cells.length} cells, but the header has ${names.length}; put double quotes around a cell that contains ${JSON.stringify(separator)}`,
      )
    if (cells.length < names.length)
      reading.note(
        'cells',
        `The row at ${location} is shorter than the header, so its last cells count as empty.`,
      )
    const given = cells.flatMap((cell, at) =>
      cell === '' ? [] : [[names[at], cellValue(cell, fields.get(names[at]!), separator)]],
    )
    return [{ location, form: Object.fromEntries(given) }]
  })
}

interface Row {
  readonly location: string
  readonly cells: readonly string[]
}

/**
 * Splits the text from offset `from` into rows. Unlike `parseCsv`, this reports lines and rejects a quote
 * that is never closed. Only unquoted cells are trimmed, and a quoted one may span lines.
 */
function rowsOf(text: string, from: number, separator: string): readonly Row[] {
  const blank = separator === '\t' ? '[ \\r]*' : '[ \\t\\r]*'
  const quoted = `${blank}"([^"]*(?:""[^"]*)*)"${blank}`
  const cell = new RegExp(`(?:${quoted}|(?!${blank}")([^${separator}\\n]*))(${separator}|\\n|$)`, 'y')
  const lineAt = lineFinder(text)
  const rows: Row[] = []
  for (let at = from; at < text.length; ) {
    const row = { location: `line ${lineAt(at)}`, cells: [] as string[] }
    for (let end = separator; end === separator; at = cell.lastIndex) {
      cell.lastIndex = at
      const match = cell.exec(text)
      if (match === null)
        throw problemAt(
          `line ${lineAt(at)}`,
          'a quoted cell is not closed properly; end it with a double quote, and double any quote inside it',
        )
      row.cells.push(match[1]?.replaceAll('""', '"') ?? match[2]!.trim())
      end = match[3]!
    }
    rows.push(row)
  }
  return rows
}

const TIMES: readonly (Field | undefined)[] = ['time', 'start', 'end', 'duration']

/** Parses numbers, `null`, arrays and objects as JSON, and returns anything else as a string. */
function cellValue(cell: string, field: Field | undefined, separator: string): Json {
  if (/^-?(?:0|[1-9]\d*)$/.test(cell)) return exactNumber(cell)
  if (cell === 'null' || cell === 'nil') return null
  // Spreadsheets separate cells with semicolons in locales that write a decimal comma.
  if (TIMES.includes(field)) return separator === ';' ? cell.replace(/^(-?\d+),(?=\d)/, '$1.') : cell
  // Data frames write 1 as 1.0 in a column that has empty cells. Names such as 1.10 must stay distinct.
  const isName = field === 'key' || field === 'process'
  if (!isName && /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(cell)) return exactNumber(cell)
  return (/^[[{]/.test(cell) ? exactJson(cell) : undefined) ?? cell
}
