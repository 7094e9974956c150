/** Validates the text of a history, which a user of the library may have decoded leniently. */
import { problemAt } from './problem.ts'

/**
 * Returns the text without its byte order mark, treating a lone carriage return as a line break. Throws
 * `ForeignProblem` if it had invalid bytes, because they all decode to the same character and distinct values would
 * compare equal.
 */
export function validateText(text: string): string {
  const invalid = text.search(/[\0\ufffd]/)
  if (invalid < 0) return text.replace(/^\ufeff/, '').replace(/\r(?![\r\n])/g, '\n')
  const line = text.slice(0, invalid).split('\n').length
  throw problemAt(`line ${line}`, 'this text is not in UTF-8; save the file as UTF-8')
}
