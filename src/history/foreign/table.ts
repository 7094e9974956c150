/** Parses a table of operations, such as a CSV file, into records. */
import type { Json } from '../../base/canonical.ts'
import { parseCsv, separatorOf } from '../../base/parseCsv.ts'
import { isColumn } from './fields.ts'
import { exactNumber } from './number.ts'
import type { Located } from './problem.ts'

/** The number of lines searched for the header, which may follow a title or Excel's `sep=,` line. */
const MAX_HEADER_LINES = 10
/** The maximum length of the header line. */
const MAX_HEADER_LENGTH = 1000

export function isTable(text: string): boolean {
  return findHeader(text) !== null
}

/** Returns the header's line index and column names, or null if there is no header. */
function findHeader(text: string): { readonly line: number; readonly names: readonly string[] } | null {
  const heads = text.slice(0, MAX_HEADER_LINES * MAX_HEADER_LENGTH).split('\n', MAX_HEADER_LINES)
  for (const [line, head] of heads.entries()) {
    const names = head.length > MAX_HEADER_LENGTH ? [] : cellsOf(head)
    if (names.length > 2 && names.some(isColumn)) return { line, names }
  }
  return null
}

/** Returns one record per row, omitting empty cells. If no header is recognized, the first row is used. */
export function tableForms(text: string): readonly Located[] {
  const lines = text.split('\n')
  const first = lines.findIndex((line) => line.trim() !== '')
  const { line: head, names } = findHeader(text) ?? { line: first, names: cellsOf(lines[first] ?? '') }
  const separator = separatorOf(lines[head] ?? '')
  return lines.flatMap((line, i): readonly Located[] => {
    const cells = i <= head ? [] : cellsOf(line, separator)
    if (cells.every((cell) => /^-*$/.test(cell))) return []
    const given = cells.flatMap((cell, at) =>
      cell === '' || !names[at] ? [] : [[names[at], cellValue(cell)]],
    )
    return [{ location: `line ${i + 1}`, form: Object.fromEntries(given) }]
  })
}

function cellsOf(line: string, separator = separatorOf(line)): readonly string[] {
  return (parseCsv(line, separator)[0] ?? []).map((cell) => cell.trim())
}

/** Parses integers, `null` and arrays as JSON, and returns anything else as a string. */
function cellValue(cell: string): Json {
  if (/^-?(?:0|[1-9]\d*)$/.test(cell)) return exactNumber(cell)
  if (cell === 'null' || cell === 'nil') return null
  if (!cell.startsWith('[')) return cell
  try {
    return JSON.parse(cell)
  } catch {
    return cell
  }
}
