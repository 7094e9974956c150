/** Reads and writes the comma-separated values of grade tables. */
import { printable } from '../../../core/draw/records/printable.ts'

export { findHeader, parseCsv } from '../../../core/base/formats/parseCsv.ts'
export { csvText, spreadsheetText } from '../../../core/draw/records/csvText.ts'

/** Like `spreadsheetText`, but escapes only formulas, for a table that a platform will read again. */
export function withoutFormula(raw: string): string {
  const text = printable(raw)
  return /^\s*[=+\-@＝＋－＠]\s*\S/.test(text) ? `'${text}` : text
}
