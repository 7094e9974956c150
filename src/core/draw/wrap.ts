/** Wraps and truncates styled lines by display width. Text is measured and wrapped the same way as in Ink. */

import stringWidth from 'fast-string-width'
import { wrapAnsi } from 'fast-wrap-ansi'
import type { Line, Span, Tone } from '../base/views/view.ts'
import { hasCjk, unbreakablePieces } from './cjk.ts'
import { stripControls } from './controlCharacters.ts'

/** Matches strings of ASCII and diagram characters, which always take one column each. */
const SINGLE_WIDTH = /^[ -~·»–—‖“”‘’…›←↑→↓↵↻≠≡─-╿■▶▷▸▾◀◇○●◐¦★✓✗•]*$/
/** Ideographs and their punctuation. */
const DOUBLE_WIDTH = /[\u3000-\u3011\u4e00-\u9fff\uff01-\uff60]/g

/** Returns the display width of a string in terminal columns. */
export function textWidth(text: string): number {
  if (SINGLE_WIDTH.test(text)) return text.length
  const narrow = text.replace(DOUBLE_WIDTH, '')
  if (SINGLE_WIDTH.test(narrow)) return 2 * text.length - narrow.length
  return stringWidth(text)
}

/** Returns the display width of a line in terminal columns. */
export function lineWidth(line: Line): number {
  return line.reduce((sum, span) => sum + textWidth(span.text), 0)
}

/**
 * Sanitizes text for a terminal. Converts tabs to spaces, normalizes newlines, and removes other control
 * characters and bidirectional formatting characters.
 */
export function safeText(text: string): string {
  return stripControls(text.normalize().replace(/\r\n?/g, '\n').replace(/\t/g, '  '))
}

/** Like `safeText`, but also replaces newlines with spaces. */
export function safeLine(text: string): string {
  return safeText(text).replaceAll('\n', ' ')
}

/** The prefixes for the first and the remaining lines of wrapped text. Both count toward the width. */
export interface Margin {
  readonly first: Line
  readonly rest: Line
}

const NO_MARGIN: Margin = { first: [], rest: [] }

export const MIN_TEXT_WIDTH = 8

/**
 * Wraps spans at `width` columns, breaking between words where possible and preserving newlines. `margin` is
 * prefixed to each line, unless that would leave fewer than `MIN_TEXT_WIDTH` columns for the text.
 */
export function wrapSpans(spans: Line, width: number, margin: Margin = NO_MARGIN): Line[] {
  const own = Math.max(lineWidth(margin.first), lineWidth(margin.rest))
  const used = own > 0 && width - own < MIN_TEXT_WIDTH ? NO_MARGIN : margin
  const clean = spans.map((span) => ({ ...span, text: safeText(span.text) }))
  const source = clean.map((span) => span.text).join('')
  const rows = rowsOf(
    source,
    Math.max(2, width - lineWidth(used.first)),
    Math.max(2, width - lineWidth(used.rest)),
  )
  const cursor = new Cursor(clean)
  return rows.map((row, i) => [...(i === 0 ? used.first : used.rest), ...cursor.take(row)])
}

/** Wraps text with one width for the first row and another for the rest. */
function rowsOf(text: string, first: number, rest: number): string[] {
  if (hasCjk(text)) return cjkRowsOf(text, first, rest)
  const rows = wrapAnsi(text, first, { hard: true, trim: true }).split('\n')
  const [head = ''] = rows
  if (first === rest || rows.length === 1) return rows
  const left = text.slice(text.indexOf(head) + head.length).replace(/^(?:\n| +\n?)/, '')
  return [head, ...wrapAnsi(left, rest, { hard: true, trim: true }).split('\n')]
}

/** Like `rowsOf`, for text that `wrapAnsi` would break only at its few spaces or before a comma. */
function cjkRowsOf(text: string, first: number, rest: number): string[] {
  const rows: string[] = []
  for (const line of text.split('\n')) {
    let [row, used] = ['', 0]
    for (const piece of unbreakablePieces(line.trimStart())) {
      const width = textWidth(piece.trimEnd())
      if (row !== '' && used + width > (rows.length === 0 ? first : rest)) {
        rows.push(row.trimEnd())
        ;[row, used] = ['', 0]
      }
      const room = rows.length === 0 ? first : rest
      const parts =
        width > room
          ? wrapAnsi(piece, Math.min(room, rest), { hard: true, trim: false }).split('\n')
          : [piece]
      rows.push(...parts.slice(0, -1))
      row += parts.at(-1)
      used += textWidth(parts.at(-1)!)
    }
    rows.push(row.trimEnd())
  }
  return rows
}

/** Truncates a line to `width` columns, ending it with an ellipsis if anything was removed. */
export function cutLine(line: Line, width: number, ellipsis = '…'): Line {
  if (lineWidth(line) <= width) return line
  const mark = textWidth(ellipsis) <= width ? ellipsis : ''
  let room = width - textWidth(mark)
  const kept: Span[] = []
  let tone: Tone = 'dim'
  for (const span of line) {
    tone = span.tone
    const text = headOf(span.text, room)
    if (text !== '') kept.push({ ...span, text })
    room -= textWidth(text)
    if (text.length < span.text.length) break
  }
  return mark === '' ? kept : [...kept, { text: mark, tone: kept.length === 0 ? 'dim' : tone }]
}

/** Pads or truncates a line to exactly `width` columns. */
export function padLine(line: Line, width: number): Line {
  const cut = cutLine(line, width)
  const missing = width - lineWidth(cut)
  return missing > 0 ? [...cut, { text: ' '.repeat(missing), tone: 'plain' }] : cut
}

/** Merges adjacent cells with the same tone into one span. */
export function mergeCells(cells: readonly Span[]): Span[] {
  const spans: { text: string; tone: Tone }[] = []
  for (const { text, tone } of cells) {
    const last = spans.at(-1)
    if (last !== undefined && (last.tone === tone || text === ' ')) last.text += text
    else spans.push({ text, tone })
  }
  return spans
}

export function indentBy(columns: number, lines: readonly Line[]): Line[] {
  return lines.map((line) => [{ text: ' '.repeat(columns), tone: 'plain' }, ...line])
}

/** Aligns `left` and `right` to opposite edges of a line. Omits `right` if they don't both fit. */
export function justify(left: Line, right: Line, width: number): Line {
  const gap = width - lineWidth(left) - lineWidth(right)
  if (gap < 1 || lineWidth(right) === 0) return cutLine(left, width)
  return [...left, { text: ' '.repeat(gap), tone: 'plain' }, ...right]
}

/** The segmenter is created lazily, because constructing it takes longer than most commands take to run. */
let segmenter: Intl.Segmenter | null = null

export function segmentsOf(text: string): Intl.Segments {
  segmenter ??= new Intl.Segmenter()
  return segmenter.segment(text)
}

/** Splits a string into the characters that a reader sees, each of which may be several code points. */
export function graphemes(text: string): readonly string[] {
  if (SINGLE_WIDTH.test(text)) return text.split('')
  return Array.from(segmentsOf(text), ({ segment }) => segment)
}

/** Returns the longest prefix of a string that fits in `room` columns. */
export function headOf(text: string, room: number): string {
  if (textWidth(text) <= room) return text
  if (SINGLE_WIDTH.test(text)) return text.slice(0, Math.max(0, room))
  let head = ''
  let used = 0
  for (const { segment } of segmentsOf(text)) {
    used += textWidth(segment)
    if (used > room) break
    head += segment
  }
  return head
}

/**
 * Reapplies the original styling to wrapped rows. It walks through the unwrapped text in step with the rows,
 * skipping the spaces that wrapping removed.
 */
class Cursor {
  /** The span that each character belongs to. */
  readonly #spans: Span[] = []
  readonly #text: string
  #at = 0

  constructor(spans: Line) {
    this.#text = spans.map((span) => span.text).join('')
    for (const span of spans) for (let i = 0; i < span.text.length; i++) this.#spans.push(span)
  }

  take(row: string): Span[] {
    const spans: { -readonly [field in keyof Span]: Span[field] }[] = []
    for (let i = 0; i < row.length; i++) {
      while (this.#at < this.#text.length && this.#text[this.#at] !== row[i]) this.#at++
      const { tone, href }: Span = this.#spans[this.#at] ?? { text: '', tone: 'plain' }
      this.#at++
      const last = spans.at(-1)
      if (last?.tone === tone && last.href === href) last.text += row[i]
      else spans.push({ text: row[i]!, tone, ...(href === undefined ? {} : { href }) })
    }
    return spans
  }
}

/** The width at which listings of code and of its steps are wrapped, before they are recorded. */
export const LISTING_WIDTH = 72
