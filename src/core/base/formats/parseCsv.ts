/** Parses comma-separated values (RFC 4180), as spreadsheets save them. */
import { parse } from 'csv-parse/sync'
import { attempt } from '../errors.ts'

/** How many lines are searched for the header, which may follow a title or Excel's `sep=` line. */
const MAX_HEADER_LINES = 10
const MAX_HEADER_LENGTH = 100_000

export interface Header {
  /** The lines above the header, such as a title. */
  readonly above: readonly string[]
  readonly separator: string
  /** The text from the header on. */
  readonly table: string
}

/**
 * Parses CSV text into rows. Ignores a byte order mark and empty lines. Throws `CsvError` at an unclosed or misplaced
 * quote, which would shift the cells after it.
 */
export function parseCsv(text: string, separator = separatorOf(text)): string[][] {
  return parse(text, {
    delimiter: separator,
    record_delimiter: ['\r\n', '\n'],
    bom: true,
    skip_empty_lines: true,
    relax_column_count: true,
  })
}

/** Finds the first line whose cells `isHeader` accepts, or returns null. */
export function findHeader(text: string, isHeader: (cells: readonly string[]) => boolean): Header | null {
  const lines = text.slice(0, MAX_HEADER_LENGTH).split('\n', MAX_HEADER_LINES)
  const declared = /^\ufeff?"?sep=(.)"?\s*$/i.exec(lines[0]!)?.[1]
  for (const [at, line] of lines.entries()) {
    if (at === 0 && declared !== undefined) continue
    const separator = declared ?? separatorOf(line)
    const [cells = []] = attempt(
      () => parse(line, { delimiter: separator, trim: true, relax_quotes: true }),
      [],
    )
    if (!isHeader(cells)) continue
    const above = lines.slice(0, at)
    return { above, separator, table: text.slice(above.reduce((sum, { length }) => sum + length + 1, 0)) }
  }
  return null
}

/**
 * Detects the separator from the first line. Returns a semicolon or a tab if that character outnumbers the
 * commas, and a comma otherwise. Semicolons are common in locales that use a decimal comma.
 */
function separatorOf(text: string): string {
  const [head = ''] = text.split('\n', 1)
  return [';', '\t'].find((other) => head.split(other).length > head.split(',').length) ?? ','
}
