/** tableForms: the rows of a table of operations, such as a CSV, as records. */
import type { Json } from '../../base/canonical.ts'
import { parseCsv, separatorOf } from '../../base/parseCsv.ts'
import { isColumn } from './fields.ts'
import { exactNumber } from './number.ts'
import type { Placed } from './problem.ts'

/** How many lines may stand above the names of the columns, such as a title or the `sep=,` of Excel. */
const MAX_ABOVE = 10
/** No names of columns are longer together. */
const LONGEST_HEAD = 1000

export function isTable(text: string): boolean {
  return headOf(text) !== null
}

/** The line that names the columns. */
function headOf(text: string): { readonly line: number; readonly names: readonly string[] } | null {
  const heads = text.slice(0, MAX_ABOVE * LONGEST_HEAD).split('\n', MAX_ABOVE)
  for (const [line, head] of heads.entries()) {
    const names = head.length > LONGEST_HEAD ? [] : cellsOf(head)
    if (names.length > 2 && names.some(isColumn)) return { line, names }
  }
  return null
}

/** An empty cell says nothing. Without a line that names the columns the first one is taken for it. */
export function tableForms(text: string): readonly Placed[] {
  const lines = text.split('\n')
  const first = lines.findIndex((line) => line.trim() !== '')
  const { line: head, names } = headOf(text) ?? { line: first, names: cellsOf(lines[first] ?? '') }
  const separator = separatorOf(lines[head] ?? '')
  return lines.flatMap((line, i): readonly Placed[] => {
    const cells = i <= head ? [] : cellsOf(line, separator)
    if (cells.every((cell) => /^-*$/.test(cell))) return []
    const given = cells.flatMap((cell, at) =>
      cell === '' || !names[at] ? [] : [[names[at], cellValue(cell)]],
    )
    return [{ place: `line ${i + 1}`, form: Object.fromEntries(given) }]
  })
}

function cellsOf(line: string, separator = separatorOf(line)): readonly string[] {
  return (parseCsv(line, separator)[0] ?? []).map((cell) => cell.trim())
}

/** Whole numbers, `null` and lists are read as in JSON; all else is text. */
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
