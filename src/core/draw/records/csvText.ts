/** Writes comma-separated values (RFC 4180) for spreadsheets. */
import { stringify } from 'csv-stringify/sync'
import { stripControls } from '../controlCharacters.ts'
import { printable } from './printable.ts'

export function csvText(rows: readonly (readonly string[])[], separator: string): string {
  const records = rows.map((row) => row.map(printable))
  return stringify(records, {
    delimiter: separator,
    record_delimiter: 'windows',
    quoted_match: /[\r\n]|^\s|\s$/,
  })
}

/**
 * Escapes text so that a spreadsheet displays it verbatim. Anything that would be interpreted as a formula,
 * date or number (`=1+1`, `@home`, `00123`, `3-4`) is prefixed with an apostrophe. Otherwise a student's name
 * could execute as a formula on the instructor's computer (CWE-1236).
 */
export function spreadsheetText(raw: string): string {
  // Clean first, because a control character could hide the start of a formula. A cell may contain CR.
  const text = printable(raw).split('\r').map(stripControls).join('\r')
  return /^\s*[=+\-@＝＋－＠]|^[\t\r\n]|^0\d|^\d{12,}$|^\d+(?:[eE]\d|[-/.:]\d)/.test(text) ? `'${text}` : text
}
