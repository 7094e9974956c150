/** Parses a table of operations, such as a CSV file, into records. */
import { CsvError, type InfoField, parse } from 'csv-parse/sync'
import { findHeader, type Header } from '../../base/formats/parseCsv.ts'
import { count } from '../../base/verdict.ts'
import { type Cell, cellReader, type Row, trimCell } from './cells.ts'
import { type Field, layoutOf } from './fields.ts'
import type { ImportNotes } from './importNotes.ts'
import { type Located, problemAt } from './problem.ts'

export function isTable(text: string): boolean {
  return findHeader(text, namesOperations) !== null
}

/** A header has a column for a process or a start time. */
function namesOperations(cells: readonly string[]): boolean {
  // EDN treats commas as whitespace, so `:f, :process, 0` is not a header.
  const { names } = layoutOf(cells.filter((cell) => !cell.includes(':')))
  return cells.length > 2 && (names.process ?? names.start) !== undefined
}

/** Returns one record per row, omitting empty cells. If no header is recognized, the first row is used. */
export function parseTable(text: string, notes: ImportNotes): readonly Located[] {
  const found = findHeader(text, namesOperations) ?? findHeader(text, (cells) => cells.length > 0)
  if (found === null) return []
  const { above, separator } = found
  const skipped = above.filter((line) => !/^(?:sep=.)?\s*$/.test(line)).length
  if (skipped > 0) notes.add('lines', `Skipped ${count(skipped, 'line')} above the header.`)
  const [header, ...rows] = splitRows(found)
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

/** Splits the table into rows that know their line, and cells that know how they were written. */
function splitRows({ above, separator, table }: Header): readonly Row[] {
  const [bytes, decoder] = [new TextEncoder().encode(table), new TextDecoder('utf-8', { ignoreBOM: true })]
  const rows: { location: string; cells: Cell[] }[] = []
  let [line, start] = [above.length, 0]
  const addCell = (value: string, { index, quoting, bytes: end }: InfoField): string => {
    if (index === 0) rows.push({ location: `line ${++line}`, cells: [] })
    // The parser allows spaces around quotes only if it trims every cell, but in an unquoted one they may be data.
    const text = quoting ? value : decoder.decode(bytes.subarray(start, end)).replace(/[\r\n]+$/, '')
    if (!quoting && value.startsWith('"')) throw unclosedCell(line)
    rows.at(-1)!.cells.push({ text, isQuoted: quoting })
    if (quoting) line += value.split('\n').length - 1
    start = end + 1
    return ''
  }
  try {
    const tolerant = { trim: true, relax_quotes: true, relax_column_count: true }
    parse(table, { ...tolerant, delimiter: separator, record_delimiter: '\n', cast: addCell })
  } catch (error) {
    throw error instanceof CsvError ? unclosedCell(line + Number(error['index'] === 0)) : error
  }
  return rows
}

function unclosedCell(line: number): Error {
  return problemAt(
    `line ${line}`,
    'a quoted cell is not closed properly; end it with a double quote, and double any quote inside it',
  )
}
