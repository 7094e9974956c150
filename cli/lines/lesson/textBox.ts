/** The state, key handling and rendering of a multiline text editor. */

import { type Line, plain, type Tone } from '../../../src/core/base/views/view.ts'
import { graphemes, mergeCells, textWidth } from '../../../src/core/draw/wrap.ts'
import { applyEdit, type Caret, edgeAfter, insertAt } from '../../terminal/caret.ts'
import type { KeyPress } from '../../terminal/keyPresses.ts'
import { type ActionOf, actionFor } from '../../terminal/keys.ts'

/** The editor state. It shares `Caret` with the prompt, so that keys behave the same in both. */
export interface TextBox extends Caret {
  /** The preferred column for vertical cursor movement. */
  readonly goal: number | null
  /** The state that undo returns to. */
  readonly before?: TextBox | undefined
  /** Whether the last key typed a part of a word. Undo takes back a word at a time. */
  readonly isInWord?: boolean
}

export interface BoxLines {
  readonly lines: readonly Line[]
  readonly cursor: { readonly x: number; readonly y: number }
}

export function textBox(text: string, cursor = text.length): TextBox {
  return { text, cursor, goal: null }
}

/** Returns the state after a key press. The text wraps at `width`. */
export function pressedBox(box: TextBox, key: KeyPress, width = Infinity): TextBox {
  const action = actionFor('edit', key.name)
  return action === null ? insertText(box, key.text) : applyAction(box, action, width)
}

/** Inserts text at the cursor, removing control characters and expanding each tab to two spaces. */
export function insertText(box: TextBox, added: string): TextBox {
  const clean = added
    .replace(/\r\n?/g, '\n')
    .replace(/\t/g, '  ')
    .replace(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]/g, '')
  const isInWord = /^\S$/u.test(clean)
  const next = withCaret(box, insertAt(box, clean))
  return { ...next, isInWord, before: isInWord && box.isInWord ? box.before : next.before }
}

function applyAction(box: TextBox, action: ActionOf<'edit'>, width: number): TextBox {
  switch (action) {
    case 'leave':
    case 'runIt':
    case 'runAndLeave':
    case 'pageUp':
    case 'pageDown':
      return box
    case 'newline':
      return insertText(box, '\n')
    case 'complete':
      return insertText(box, '  ')
    case 'undo':
      return box.before === undefined ? box : { ...box.before, isInWord: false }
    case 'up':
      return moveVertically(box, -1, width)
    case 'down':
      return moveVertically(box, 1, width)
    default:
      return withCaret(box, applyEdit(box, action))
  }
}

function withCaret(box: TextBox, { text, cursor, erased = box.erased }: Caret): TextBox {
  return { text, cursor, ...(erased && { erased }), goal: null, before: text === box.text ? box.before : box }
}

/**
 * Moves the cursor up or down one row, keeping it as close to its preferred column as possible. Moving up
 * from the first row goes to the start of the text, and moving down from the last row goes to the end.
 */
function moveVertically(box: TextBox, by: 1 | -1, width: number): TextBox {
  const { text } = box
  const rows = rowsOf(text, width)
  const { x, y } = positionIn(rows, box.cursor)
  const row = rows[y + by]
  if (row === undefined) return withCaret(box, { text, cursor: by < 0 ? 0 : text.length })
  const goal = box.goal ?? x
  let offset = 0
  while (offset < row.text.length) {
    const next = edgeAfter(row.text, offset)
    const startsNextRow = row.start + next === rows[y + by + 1]?.start
    if (startsNextRow || textWidth(row.text.slice(0, next)) > goal) break
    offset = next
  }
  return { ...withCaret(box, { text, cursor: row.start + offset }), goal }
}

/** Wraps the text within `width` columns, and returns the cursor's position. `tones` has one for each code unit. */
export function boxLines({ text, cursor }: TextBox, width: number, tones: readonly Tone[] = []): BoxLines {
  const rows = rowsOf(text, width)
  const paint = (row: BoxRow): Line =>
    mergeCells(row.text.split('').map((unit, i) => ({ text: unit, tone: tones[row.start + i] ?? 'plain' })))
  return {
    lines: rows.map((row) => (tones.length === 0 ? plain(row.text) : paint(row))),
    cursor: positionIn(rows, cursor),
  }
}

/** A row on the screen, and its offset in the whole text. */
interface BoxRow {
  readonly text: string
  readonly start: number
}

function positionIn(rows: readonly BoxRow[], cursor: number): BoxLines['cursor'] {
  const y = rows.findLastIndex(({ start }) => start <= cursor)
  const { text, start } = rows[y]!
  return { x: textWidth(text.slice(0, cursor - start)), y }
}

/** Every character stays in its row, unlike in wrapped prose, so that each offset has a position. */
function rowsOf(text: string, width: number): BoxRow[] {
  const rows: BoxRow[] = []
  let start = 0
  for (const line of text.replaceAll('\t', ' ').split('\n')) {
    // The last column is for the cursor.
    for (const part of breakLine(line, width - 1)) {
      rows.push({ text: part, start })
      start += part.length
    }
    start++
  }
  return rows
}

/** Breaks after the last space that fits, or else anywhere. */
function breakLine(line: string, width: number): string[] {
  if (textWidth(line) <= width) return [line]
  const parts: string[] = []
  let [row, used] = ['', 0]
  for (const character of graphemes(line)) {
    const columns = textWidth(character)
    if (used + columns > width) {
      const end = (columns === 1 && row.lastIndexOf(' ') + 1) || row.length
      parts.push(row.slice(0, end))
      row = row.slice(end)
      used = textWidth(row)
    }
    row += character
    used += columns
  }
  return [...parts, row]
}
