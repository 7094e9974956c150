/** Renders Markdown as styled lines of a given width, for both the terminal UI and plain text. */

import type { Token, Tokens } from 'marked'
import { sum } from '../../base/collections.ts'
import { type Line, lineText, type Span } from '../../base/views/view.ts'
import { unbreakablePieces } from '../cjk.ts'
import { paintDrawing } from '../declared/paintDrawing.ts'
import { drawingIn } from '../declared/parseDrawing.ts'
import type { Formula } from '../media/formulaSyntax.ts'
import { formulaText } from '../media/formulaText.ts'
import { widest } from '../pictures/cells.ts'
import { cutLine, lineWidth, type Margin, padLine, safeText, textWidth, wrapSpans } from '../wrap.ts'
import { balanceTags } from './balanceTags.ts'
import { isFoldTag } from './extensions.ts'
import { withFootnotes } from './footnotes.ts'
import { highlight } from './highlight.ts'
import { htmlSpans, type InlineOptions, inlineSpans } from './inlineSpans.ts'
import { lex } from './lexer.ts'
import { isAligned, paintWindows } from './typedDrawing.ts'

export interface MarkdownOptions extends InlineOptions {
  /** The position of wide drawings, on a screen where they scroll. */
  readonly pan?: number | undefined
  /** May add `term` tokens, which are underlined. */
  readonly markTerms?: ((tokens: Token[]) => void) | undefined
}

/** Renders Markdown with a blank line between blocks. If `width` is at least 20, no line exceeds it. */
export function renderMarkdown(markdown: string, width: number, options: MarkdownOptions = {}): Line[] {
  return renderBlocks(markdown, width, options).flatMap(({ lines }, i) => (i > 0 ? [EMPTY, ...lines] : lines))
}

/** A paragraph, list, table or other top-level block, with the type of its token. */
export interface RenderedBlock {
  readonly type: string
  readonly lines: readonly Line[]
}

/** Returns the blocks that `renderMarkdown` joins with blank lines. */
export function renderBlocks(markdown: string, width: number, options: MarkdownOptions): RenderedBlock[] {
  const tokens = lex(balanceTags(withFootnotes(markdown)))
  options.markTerms?.(tokens)
  return tokens
    .map((token) => ({ type: token.type, lines: block(token, Math.max(1, width), options) }))
    .filter(({ lines }) => lines.length > 0)
}

/** Renders one token of a text that has been lexed, with the targets of its links. */
export function renderToken(token: object, width: number): Line[] {
  return block(token as Token, Math.max(1, width), {})
}

/** Code isn't indented on a screen that is narrower than this. */
const MIN_INDENTED_WIDTH = 12
/** On a screen that is narrower than this, a wide drawing wraps like code instead of being shown in parts. */
const MIN_DRAWING_WIDTH = 20
/** The fewest columns for the text of a list item, a quote or a table's cell. */
const MIN_TEXT_WIDTH = 8

const EMPTY: Line = []

/** Renders a sequence of blocks, separated by blank lines unless `tight` is set. */
function blocks(tokens: readonly Token[], width: number, options: MarkdownOptions, tight = false): Line[] {
  const lines: Line[] = []
  for (const token of tokens) {
    const drawn = block(token, width, options)
    if (drawn.length === 0) continue
    if (lines.length > 0 && !tight) lines.push(EMPTY)
    lines.push(...drawn)
  }
  return lines
}

function block(token: Token, width: number, options: MarkdownOptions): Line[] {
  switch (token.type) {
    case 'space':
    case 'def':
      return []
    case 'heading':
      return heading(token as Tokens.Heading, width, options)
    case 'paragraph':
    case 'text':
      return wrapSpans(inlineSpans(token.tokens ?? [token], 'plain', options), width)
    case 'formulaBlock':
      return formulaBlock(token as Formula, width)
    case 'code':
      return code(token as Tokens.Code, width, options)
    case 'blockquote':
      return blockquote(token.tokens ?? [], width, options)
    case 'list':
      return list(token as Tokens.List, width, options)
    case 'table':
      return table(token as Tokens.Table, width, options)
    case 'hr':
      return [[{ text: '─'.repeat(width), tone: 'dim' }]]
    case 'html':
      return html(token, width)
    default:
      return wrapSpans([{ text: token.raw, tone: 'plain' }], width)
  }
}

function heading(token: Tokens.Heading, width: number, options: MarkdownOptions): Line[] {
  const text = wrapSpans(inlineSpans(token.tokens, 'strong', options), width)
  if (token.depth > 1) return text
  const rule = Math.max(...text.map(lineWidth))
  return [...text, [{ text: '═'.repeat(rule), tone: 'strong' }]]
}

function formulaBlock(formula: Formula, width: number): Line[] {
  const margin = width < MIN_INDENTED_WIDTH ? '' : '    '
  const rows = formulaText(formula).split('\n')
  return rows.flatMap((row) => wrapCode([{ text: safeText(row), tone: 'code' }], width, margin))
}

/** Renders a code block indented by two columns. Long lines wrap with more indentation, except in a drawing. */
function code(token: Tokens.Code, width: number, { pan }: MarkdownOptions): Line[] {
  const drawing = drawingIn(token)
  if (drawing !== null) return paintDrawing(drawing, width)
  const language = (token.lang ?? '').split(/[\s{]/)[0] ?? ''
  const lines = highlight(token.text, language)
  const isTextDrawing = ['', 'text', 'txt'].includes(language) && isAligned(token.text)
  if (isTextDrawing && width >= MIN_DRAWING_WIDTH && widest(lines) > width)
    return paintWindows(lines, width, pan)
  const needsWholeWidth = isTextDrawing && widest(lines) > width - 2
  const margin = width < MIN_INDENTED_WIDTH || needsWholeWidth ? '' : '  '
  return lines.flatMap((line) => wrapCode(line, width, margin))
}

/** Wraps a line of code, preserving its indentation. */
export function wrapCode(line: Line, width: number, margin: string): Line[] {
  const room = width - margin.length
  const lead = { text: margin, tone: 'plain' } as const
  if (lineWidth(line) <= room) return [line.length === 0 ? EMPTY : [lead, ...line]]
  const indent = Math.min((/^ */.exec(lineText(line))?.[0].length ?? 0) + 2, Math.floor(room / 2))
  const first = { text: ' '.repeat(Math.max(0, indent - 2)), tone: 'plain' } as const
  const rest = { text: ' '.repeat(indent), tone: 'plain' } as const
  return wrapSpans(trimStart(line), width, { first: [lead, first], rest: [lead, rest] })
}

function trimStart(line: Line): Line {
  const [first, ...rest] = line
  return first === undefined ? line : [{ text: first.text.trimStart(), tone: first.tone }, ...rest]
}

function list(token: Tokens.List, width: number, options: MarkdownOptions): Line[] {
  const start = Number(token.start || 1)
  const digits = String(start + token.items.length - 1).length
  const lines: Line[] = []
  token.items.forEach((item, i) => {
    const mark = token.ordered ? `${String(start + i).padStart(digits)}. ` : '• '
    const box = item.task ? (item.checked ? '[x] ' : '[ ] ') : ''
    const margin = width - mark.length >= MIN_TEXT_WIDTH ? mark : ''
    const body = blocks(
      item.tokens.filter((t) => t.type !== 'checkbox'),
      width - margin.length - box.length,
      options,
      !token.loose,
    )
    if (i > 0 && token.loose) lines.push(EMPTY)
    lines.push(...hangingIndent(body, [{ text: margin + box, tone: 'plain' }]))
  })
  return lines
}

/** Applies a hanging indent, with `mark` before the first line and spaces before the rest. */
function hangingIndent(body: readonly Line[], mark: Line): Line[] {
  const space: Line = [{ text: ' '.repeat(lineWidth(mark)), tone: 'plain' }]
  return body.map((line, i) => {
    if (i === 0) return [...mark, ...line]
    return line.length === 0 ? EMPTY : [...space, ...line]
  })
}

function blockquote(tokens: readonly Token[], width: number, options: MarkdownOptions): Line[] {
  const body = blocks(tokens, Math.max(MIN_TEXT_WIDTH, width - 2), options)
  return body.map((line) => cutLine([{ text: '│ ', tone: 'dim' }, ...line], width, ''))
}

/** Renders a table as columns, or as a list of labeled entries if the columns would be too narrow. */
function table(token: Tokens.Table, width: number, options: MarkdownOptions): Line[] {
  const head = token.header.map((cell) => inlineSpans(cell.tokens, 'strong', options))
  const rows = token.rows.map((row) => row.map((cell) => inlineSpans(cell.tokens, 'plain', options)))
  const widths = columnWidths([head, ...rows], width)
  if (widths === null) return entries(head, rows, width)
  const rule: Line = [{ text: widths.map((w) => '─'.repeat(w)).join('──'), tone: 'dim' }]
  const body = rows.map((row) => tableRow(row, widths))
  // Tall rows run into each other without a gap.
  const gap = body.some((lines) => lines.length > 2) ? [EMPTY] : []
  return [
    ...tableRow(head, widths),
    rule,
    ...body.flatMap((lines, i) => (i > 0 ? [...gap, ...lines] : lines)),
  ]
}

function tableRow(cells: readonly Line[], widths: readonly number[]): Line[] {
  const wrapped = widths.map((w, i) => wrapSpans(cells[i] ?? EMPTY, w))
  const height = Math.max(...wrapped.map((lines) => lines.length))
  return Array.from({ length: height }, (_, row) =>
    widths.flatMap((w, i): Span[] => {
      const cell = wrapped[i]![row] ?? EMPTY
      const last = i === widths.length - 1
      return last ? [...cell] : [...padLine(cell, w), { text: '  ', tone: 'plain' }]
    }),
  )
}

/**
 * Returns the column widths, or null if a column would have to shrink below its longest word or below
 * `MIN_TEXT_WIDTH`.
 */
function columnWidths(rows: readonly (readonly Line[])[], width: number): number[] | null {
  const columns = rows[0]!.length
  const natural = Array.from({ length: columns }, (_, i) =>
    Math.max(1, ...rows.map((row) => lineWidth(row[i] ?? EMPTY))),
  )
  const minimum = natural.map((w, i) =>
    Math.min(w, Math.max(MIN_TEXT_WIDTH, ...rows.map((row) => longestWord(row[i] ?? EMPTY)))),
  )
  const gaps = 2 * (columns - 1)
  if (sum(natural) + gaps <= width) return natural
  if (sum(minimum) + gaps > width) return null
  const widths = [...minimum]
  let left = width - gaps - sum(minimum)
  for (; left > 0; left--) {
    // Widen the narrowest column that still wraps, so that short columns fit and long ones share the rest.
    const wrapping = widths.map((w, i) => (w < natural[i]! ? w : Number.POSITIVE_INFINITY))
    widths[wrapping.indexOf(Math.min(...wrapping))]!++
  }
  return widths
}

function entries(head: readonly Line[], rows: readonly (readonly Line[])[], width: number): Line[] {
  return rows.flatMap((row, n) => [
    ...(n > 0 ? [EMPTY] : []),
    ...row.flatMap((cell, i) => {
      const label: Line = i === 0 ? [] : [...(head[i] ?? []), { text: ': ', tone: 'dim' }]
      const margin: Margin = { first: [], rest: [{ text: '  ', tone: 'plain' }] }
      return wrapSpans([...label, ...cell], width, margin)
    }),
  ])
}

/** Renders a block of HTML as text. A fold is always open, below its summary. */
function html(token: Token, width: number): Line[] {
  const text = lineText(htmlSpans(token.raw, 'plain')).trim()
  return text === '' ? [] : wrapSpans([{ text, tone: isFoldTag(token) ? 'strong' : 'plain' }], width)
}

function longestWord(line: Line): number {
  return Math.max(1, ...lineText(line).split(/\s+/).flatMap(unbreakablePieces).map(textWidth))
}
