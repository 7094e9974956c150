/** Decodes a user's text file, detecting the encoding that their editor used. */

/**
 * Decodes UTF-8, UTF-16, or Windows-1252, which Excel uses for CSV files. Strips any byte order mark and
 * replaces invalid bytes with U+FFFD. Converts a lone carriage return, the line ending of classic Mac OS and
 * of "CSV (Macintosh)", to a line feed.
 */
export function decodeText(bytes: Uint8Array): string {
  const text = new TextDecoder(encodingOf(bytes)).decode(bytes)
  const whole = text.includes('\ufffd') ? (decodeWestern(bytes, text) ?? text) : text
  return whole.replace(/\r(?!\n)/g, '\n')
}

/**
 * Decodes the bytes as Windows-1252. Returns null if they look like damaged UTF-8, which has other valid
 * non-ASCII characters, or like binary data, which has control characters.
 */
function decodeWestern(bytes: Uint8Array, asUtf8: string): string | null {
  if (/[^\0-\x7f\ufffd]/.test(asUtf8)) return null
  const text = new TextDecoder('windows-1252').decode(bytes)
  // The second alternative matches a U+FFFD that another program has already written to the file as UTF-8.
  return /[\0-\x08\x0e-\x1f\x7f-\x9f]|\u00ef\u00bf\u00bd/.test(text) ? null : text
}

/** Detects UTF-16 by its byte order mark, or by the zero bytes of the ASCII that most files start with. */
function encodingOf([first, second, third, fourth]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  if (first !== 0 && second === 0 && third !== 0 && (fourth ?? 0) === 0) return 'utf-16le'
  if (first === 0 && second !== 0 && (third ?? 0) === 0 && fourth !== 0) return 'utf-16be'
  return 'utf-8'
}
