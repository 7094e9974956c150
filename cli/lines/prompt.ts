/** The state, key handling and rendering of a prompt with history and completion. */

import type { Line } from '../../src/core/base/views/view.ts'
import { textWidth } from '../../src/core/draw/wrap.ts'
import { autoIndent } from '../terminal/autoIndent.ts'
import { applyEdit, type Caret, edgeAfter, insertAt } from '../terminal/caret.ts'
import type { KeyPress } from '../terminal/keyPresses.ts'
import { actionFor } from '../terminal/keys.ts'
import { boxLines, textBox } from './lesson/textBox.ts'
import { continues, isUnfinished } from './statements.ts'

export interface Prompt extends Caret {
  /** The texts that undo returns to, oldest first. Typing on is part of the edit before it. */
  readonly earlier?: readonly Caret[]
  /** The previously submitted lines, oldest first. */
  readonly history: readonly string[]
  /** The suggested lines, which come after the line that is being typed. */
  readonly examples?: readonly string[]
  /** How far back in the history the prompt is. Zero is the line that is being typed, and -1 the first example. */
  readonly back: number
  /** The unfinished line, saved while the user browses the history. */
  readonly draft: string
}

export const EMPTY_PROMPT: Prompt = { text: '', cursor: 0, history: [], back: 0, draft: '' }

/** The result of a key press. `submitted` is the line submitted with Enter, if any. */
export interface Prompted {
  readonly prompt: Prompt
  readonly submitted: string | null
  readonly left: boolean
}

export type Complete = (text: string) => readonly string[]

export function press(prompt: Prompt, key: KeyPress, complete: Complete): Prompted {
  const action = actionFor('prompt', key.name)
  if (action === null) return typing(key.text === '' ? prompt : insert(...autoIndent(prompt, key.text)))
  switch (action) {
    case 'submit':
      return isUnfinished(prompt.text)
        ? typing(insert(...autoIndent({ ...prompt, cursor: prompt.text.length }, '\n')))
        : submit(prompt)
    case 'leave':
      return { prompt, submitted: null, left: true }
    case 'complete':
      return typing(insert(prompt, completionAt(prompt, complete)))
    case 'older':
      return typing(onAdjacentRow(prompt, -1) ?? browseHistory(prompt, 1))
    case 'newer':
      return typing(onAdjacentRow(prompt, 1) ?? browseHistory(prompt, -1))
    case 'pageUp':
    case 'pageDown':
      return typing(prompt)
    case 'undo': {
      const { earlier = [] } = prompt
      return typing({ ...withCaret(prompt, earlier.at(-1) ?? prompt), earlier: earlier.slice(0, -1) })
    }
    default:
      return typing(remember(prompt, withCaret(prompt, applyEdit(prompt, action))))
  }
}

/**
 * Inserts pasted text, removing any control characters. Each complete statement is submitted, but the one that
 * reaches past the last line break stays in the prompt.
 */
export function insertedLines(
  prompt: Prompt,
  text: string,
): { readonly prompt: Prompt; readonly submitted: readonly string[] } {
  const lines = text
    .split(/\r\n|[\r\n]/)
    .map((line) => line.replaceAll('\t', '  ').replace(/[\u0000-\u001f\u007f-\u009f]/g, ''))
  const submitted: string[] = []
  let now = insert(prompt, lines[0]!)
  for (const line of lines.slice(1)) {
    const atEnd = { ...now, cursor: now.text.length }
    const sent = continues(now.text, line) ? typing(insert(atEnd, '\n')) : submit(now)
    if (sent.submitted !== null) submitted.push(sent.submitted)
    now = insert(sent.prompt, line)
  }
  return { prompt: now, submitted }
}

/** Renders the prompt on one line, scrolled horizontally to keep the cursor visible. */
export function promptLine(
  prompt: Prompt,
  mark: string,
  width: number,
): { readonly line: Line; readonly cursor: number } {
  const room = Math.max(4, width - textWidth(mark) - 1)
  const shown = prompt.text
  let start = 0
  while (textWidth(shown.slice(start, prompt.cursor)) > room) start = edgeAfter(shown, start)
  const line: Line = [
    { text: mark, tone: 'you' },
    { text: start > 0 ? '…' : '', tone: 'dim' },
    { text: shown.slice(start > 0 ? edgeAfter(shown, start) : 0), tone: 'plain' },
  ]
  return { line, cursor: textWidth(mark) + textWidth(shown.slice(start, prompt.cursor)) }
}

/** Renders at most `height` of the input's rows, including the one with the cursor. A long line wraps. */
export function promptRows(
  { text, cursor }: Prompt,
  width: number,
  height: number,
): { readonly lines: readonly Line[]; readonly x: number; readonly y: number } {
  const box = boxLines(textBox(text, cursor), width - MARK_WIDTH)
  const rows = box.lines.map((line, i): Line => [{ text: i === 0 ? ' › ' : ' · ', tone: 'you' }, ...line])
  const top = Math.max(0, box.cursor.y + 1 - height)
  return { lines: rows.slice(top, top + height), x: MARK_WIDTH + box.cursor.x, y: box.cursor.y - top }
}

const MARK_WIDTH = 3

/** Moves to the end of another line of the input. Returns null if there is none, or if the input was only recalled. */
function onAdjacentRow(prompt: Prompt, by: 1 | -1): Prompt | null {
  const ends = Array.from(prompt.text.matchAll(/$/gm), ({ index }) => index)
  const cursor = ends[ends.findIndex((end) => end >= prompt.cursor) + by]
  const isBrowsing = prompt.back !== 0 && prompt.cursor === prompt.text.length
  return cursor === undefined || isBrowsing ? null : { ...prompt, cursor }
}

function typing(prompt: Prompt): Prompted {
  return { prompt, submitted: null, left: false }
}

function submit(prompt: Prompt): Prompted {
  const line = prompt.text.trim()
  if (line === '') return typing(prompt)
  const history = prompt.history.at(-1) === line ? prompt.history : [...prompt.history, line].slice(-500)
  return {
    prompt: { ...EMPTY_PROMPT, history, ...(prompt.erased && { erased: prompt.erased }) },
    submitted: line,
    left: false,
  }
}

function insert(prompt: Prompt, text: string): Prompt {
  return withCaret(prompt, insertAt(prompt, text))
}

/** A recalled line that is changed becomes the line that is being typed. */
function withCaret(prompt: Prompt, caret: Caret): Prompt {
  const { text, cursor, erased } = caret
  return { ...prompt, text, cursor, ...(erased && { erased }), back: text === prompt.text ? prompt.back : 0 }
}

function remember({ text, cursor, earlier = [] }: Prompt, next: Prompt): Prompt {
  return next.text === text ? next : { ...next, earlier: [...earlier, { text, cursor }].slice(-MAX_UNDO) }
}

const MAX_UNDO = 200

/** Fills in a line that a search has found, so that Up and Down lead to the lines around it. */
export function recallLine(prompt: Prompt, line: string): Prompt {
  const back = prompt.history.length - prompt.history.lastIndexOf(line)
  return remember(prompt, { ...prompt, text: line, cursor: line.length, back, draft: '' })
}

/** Returns each line once, starting with the most recent. */
export function recentLines(history: readonly string[]): string[] {
  return [...new Set(history.toReversed())]
}

/** Offers only the earlier lines that begin with the typed text. */
function browseHistory(prompt: Prompt, by: 1 | -1): Prompt {
  const { examples = [] } = prompt
  const draft = prompt.back === 0 ? prompt.text : prompt.draft
  const history =
    draft === ''
      ? prompt.history
      : recentLines(prompt.history)
          .filter((line) => line.startsWith(draft))
          .reverse()
  const back = Math.max(0 - examples.length, Math.min(history.length, prompt.back + by))
  if (back === prompt.back) return prompt
  const text = [...history, draft, ...examples][history.length - back]!
  return { ...prompt, back, draft, text, cursor: text.length }
}

/** Returns the text that Tab inserts, which leads to the longest common prefix of the completions. */
export function completionAt({ text, cursor }: Caret, complete: Complete): string {
  const head = text.slice(0, cursor)
  const typed = /\S*$/.exec(head)![0]
  const words = complete(head).filter((word) => word.startsWith(typed))
  if (words.length === 0) return ''
  const shared = commonPrefix(words)
  const endsWord = words.length === 1 && !shared.endsWith('=') && text[cursor] !== ' '
  return shared.slice(typed.length) + (endsWord ? ' ' : '')
}

function commonPrefix(words: readonly string[]): string {
  let shared = words[0]!
  for (const word of words) while (!word.startsWith(shared)) shared = shared.slice(0, -1)
  return shared
}
