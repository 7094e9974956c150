/** Parses a table of operations, such as a CSV file, into records. */
import { parseCsv, separatorOf } from '../../base/parseCsv.ts'
import { count } from '../../base/verdict.ts'
import { type Cell, cellReader, type Row, trimCell } from './cells.ts'
import { type Field, layoutOf } from './fields.ts'
import type { ImportNotes } from './importNotes.ts'
import { lineFinder } from './lineFinder.ts'
import { type Located, problemAt } from './problem.ts'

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
export function parseTable(text: string, notes: ImportNotes): readonly Located[] {
  const lines = text.split('\n')
  const first = lines.findIndex((line) => line.trim() !== '')
  const head = findHeader(text) ?? Math.max(first, 0)
  const above = lines.slice(0, head)
  const skipped = above.filter((line) => !/^(?:sep=.)?\s*$/.test(line)).length
  if (skipped > 0) notes.add('lines', `Skipped ${count(skipped, 'line')} above the header.`)
  const separator = separatorOf(lines[head]!)
  const from = above.reduce((length, line) => length + line.length + 1, 0)
  const [header, ...rows] = splitRows(text, from, separator)
  if (header === undefined) return []
  const names = header.cells.map(({ text }, at) => text.trim() || `column ${at + 1}`)
  const fields = new Map(Object.entries(layoutOf(names).names).map(([field, name]) => [name, field as Field]))
  const repeated = names.find((name, at) => fields.has(name) && names.indexOf(name) < at)
  if (repeated !== undefined)
    throw problemAt(header.location, `two columns are named "${repeated}"; rename or remove one`)
  const rowsWithData = rows.filter(({ cells }) => !cells.every((cell) => /^-*$/.test(trimCell(cell))))
  const columns = names.map((name) => fields.get(name))
  notes.hasResultColumn = columns.includes('result')
  const valueIn = cellReader(header, rowsWithData, columns, separator, notes)
  return rowsWithData.map(({ location, cells }): Located => {
    if (cells.slice(names.length).some((cell) => trimCell(cell) !== ''))
      throw problemAt(
        location,
        `the row has ${cells.length} cells, but the header has ${names.length}; put double quotes around a cell that contains ${JSON.stringify(separator)}`,
      )
    if (cells.length < names.length)
      notes.add(
        'cells',
        `The row at ${location} is shorter than the header, so its last cells count as empty.`,
      )
    const given = cells.map((cell, at) => [names[at], valueIn(cell, at)])
    return { location, form: Object.fromEntries(given.filter(([, value]) => value !== undefined)) }
  })
}

/**
 * Splits the text from offset `from` into rows. Unlike `parseCsv`, this reports lines and rejects a quote
 * that is never closed. A quoted cell may span lines.
 */
function splitRows(text: string, from: number, separator: string): readonly Row[] {
  const blank = separator === '\t' ? '[ \\r]*' : '[ \\t\\r]*'
  const quoted = `${blank}"([^"]*(?:""[^"]*)*)"${blank}`
  const cell = new RegExp(`(?:${quoted}|(?!${blank}")([^${separator}\\n]*))(${separator}|\\n|$)`, 'y')
  const lineAt = lineFinder(text)
  const rows: Row[] = []
  for (let at = from; at < text.length;) {
    const row = { location: `line ${lineAt(at)}`, cells: [] as Cell[] }
    for (let end = separator; end === separator; at = cell.lastIndex) {
      cell.lastIndex = at
      const match = cell.exec(text)
      if (match === null)
        throw problemAt(
          `line ${lineAt(at)}`,
          'a quoted cell is not closed properly; end it with a double quote, and double any quote inside it',
        )
      const content = match[1]?.replaceAll('""', '"') ?? match[2]!.replace(/\r+$/, '')
      row.cells.push({ text: content, isQuoted: match[1] !== undefined })
      end = match[3]!
    }
    rows.push(row)
  }
  return rows
}
