/** Neutralizes the characters that a terminal would interpret instead of displaying. */
import type { Line } from '../base/views/view.ts'

/** C0 and C1 controls other than tab and newline, line separators, and bidirectional formatting characters. */
const CONTROLS = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/g

export function stripControls(text: string): string {
  return text.replace(CONTROLS, '')
}

/** Removes control characters from a line. If there are none, returns the same object. */
export function stripLineControls(line: Line): Line {
  if (line.every(({ text }) => text.search(CONTROLS) < 0)) return line
  return line.map((span) => ({ ...span, text: stripControls(span.text) }))
}

/** Escapes the control characters that `JSON.stringify` leaves alone. The result parses to the same value. */
export function escapeJsonControls(json: string): string {
  return json.replace(CONTROLS, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
