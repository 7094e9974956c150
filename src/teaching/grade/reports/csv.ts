/** Reads and writes the comma-separated values of grade tables. */
import { printable } from '../../../core/draw/records/printable.ts'

export { parseCsv, separatorOf } from '../../../core/base/parseCsv.ts'
export { csvText, spreadsheetText } from '../../../core/draw/records/csvText.ts'

/** Like `spreadsheetText`, but escapes only formulas, for a table that a platform will read again. */
export function withoutFormula(raw: string): string {
  const text = printable(raw)
  return /^\s*[=+\-@＝＋－＠]\s*\S/.test(text) ? `'${text}` : text
}

/**
 * Returns the line number of the first quotation mark that is unclosed or in the middle of a cell, or null if
 * there is none. Such a mark shifts the cells after it, so the table cannot be trusted.
 */
export function strayQuoteLine(text: string, separator: string): number | null {
  const isBoundary = (at: number): boolean => `${separator}\r\n\ufeff`.includes(text[at] ?? separator)
  for (let open = text.indexOf('"'); open >= 0;) {
    let close = text.indexOf('"', open + 1)
    while (close >= 0 && text[close + 1] === '"') close = text.indexOf('"', close + 2)
    if (close < 0 || !isBoundary(open - 1) || !isBoundary(close + 1))
      return text.slice(0, open).split('\n').length
    open = text.indexOf('"', close + 1)
  }
  return null
}
