/** Turns the bytes of a file into text. A byte order mark decides the encoding, which is otherwise UTF-8. */

/** Thrown for a file in any other encoding, because nothing in such a file says which one it is. */
export class EncodingProblem extends Error {
  override readonly name = 'EncodingProblem'
  readonly next = 'save the file as UTF-8'
  constructor(readonly line: number) {
    super('this text is not in UTF-8')
  }
}

/** Throws `EncodingProblem` rather than garble a character. No text has a NUL, but UTF-16 without its mark does. */
export function decodeText(bytes: Uint8Array): string {
  let text: string | null = null
  try {
    text = decode(bytes, true)
  } catch (error) {
    if (!(error instanceof TypeError)) throw error
  }
  if (text !== null && !text.includes('\0')) return text
  const [before = ''] = decodeLeniently(bytes).split(/[\0\ufffd]/, 1)
  throw new EncodingProblem(before.split('\n').length)
}

/**
 * Replaces invalid bytes with U+FFFD, as Node does in source code. Use it for code, where a stray byte in a comment must
 * cost nothing, and for the files that we wrote ourselves, whose readers salvage what they can.
 */
export function decodeLeniently(bytes: Uint8Array): string {
  return decode(bytes, false)
}

const MARKS: { readonly [bytes: string]: string } = { '255,254': 'utf-16le', '254,255': 'utf-16be' }

/** A lone carriage return becomes a line feed, because Excel's "CSV (Macintosh)" ends its lines with one. */
function decode(bytes: Uint8Array, fatal: boolean): string {
  const encoding = MARKS[`${bytes[0]},${bytes[1]}`] ?? 'utf-8'
  return new TextDecoder(encoding, { fatal }).decode(bytes).replace(/\r(?!\n)/g, '\n')
}
