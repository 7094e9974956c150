/** Converts the pieces of a lesson into page blocks that can be rendered and cached independently. */

import type { Token } from 'marked'
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, lineText, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { parseReference } from '../../../src/core/draw/markdown/citations.ts'
import { inlineSpans } from '../../../src/core/draw/markdown/inlineSpans.ts'
import { lex, lexInline } from '../../../src/core/draw/markdown/lexer.ts'
import { type RenderedBlock, renderBlocks, renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { indentBy, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { LoadProblem } from '../../../src/host/protocolLoader/loadedProtocols.ts'
import { type Cell, isNamed, type Lesson } from '../../../src/lessons/format/lesson.ts'
import { lessonFacts, shownSources } from '../../../src/lessons/format/lessonFacts.ts'
import type { Segment } from '../../../src/lessons/format/structure/outline.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import type { TermMarker } from '../../../src/lessons/search/termLinks.ts'
import type { Block, Display, DrawnBlock } from '../pages.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { type CellProps, INDENTED } from './cellParts.ts'
import { cellLines, withBar, withRoomForBar } from './cells.ts'
import { type EditorProps, editorLines } from './editorLines.ts'
import { type Piece, partFolds } from './pieces.ts'
import { type ProtocolListing, protocolLines } from './protocolLines.ts'

export interface PageProps {
  readonly lesson: Lesson
  /** A number that changes whenever any cell needs to be re-rendered. */
  readonly version: number
  /** Whether figures show their commands too. */
  readonly showsCommands?: boolean
  /** Whether every part of a card is open, so that a search finds its lines. */
  readonly opensCards?: boolean
  readonly isOpen: (fold: string) => boolean
  /** How far the drawings that are wider than the page have been scrolled. */
  readonly pan?: number
  readonly height?: number
  readonly markTerms?: TermMarker
  /** The open editor, and the id of the piece that it replaces. */
  readonly editor?: (EditorProps & { readonly id: string }) | null
  /** Why the protocols of a notebook didn't load. */
  readonly codeProblem?: LoadProblem | null
  /** The number of rows that `end` leaves for a notebook's prompt. */
  readonly promptRows?: number | undefined
  look(cell: Cell): CellProps
  end(width: number, id: string): readonly Line[]
}

/** Pieces are drawn in any order, so this scans the prose above a piece before it marks the piece. */
export function inReadingOrder(pieces: readonly Piece[], mark: TermMarker): TermMarker {
  let scanned = 0
  return (tokens, id) => {
    for (const at = pieces.findIndex((piece) => piece.id === id); scanned < at; scanned++) {
      const piece = pieces[scanned]!
      if (piece.kind === 'prose' && !piece.isOwn) mark(lex(piece.markdown), piece.id)
    }
    mark(tokens, id)
  }
}

/** Returns the block for a piece. Each block ends with a blank line. */
export function pieceBlock(piece: Piece, page: PageProps): Block {
  const isOpen = page.isOpen(piece.id)
  return {
    id: piece.id,
    deps: page.editor?.id === piece.id ? [page.editor] : depsOf(piece, page, isOpen),
    draw(width) {
      const { lines, ...drawn } = drawPiece(piece, page, isOpen, width)
      return { ...drawn, lines: [...lines, plain('')] }
    },
  }
}

function depsOf(piece: Piece, page: PageProps, isOpen: boolean): readonly unknown[] {
  switch (piece.kind) {
    case 'intro':
    case 'sources':
      return [page.lesson]
    case 'prose':
      return [piece.markdown, page.pan, page.markTerms, page.codeProblem]
    case 'cell':
      return [page.version, page.showsCommands, page.height, openPartsOf(piece.cell, page).join()]
    case 'fold':
      return [piece.title, isOpen]
    case 'older':
      return [piece.saved]
    case 'end':
      return [page.version, page.promptRows]
  }
}

function openPartsOf(cell: Cell, page: PageProps): boolean[] {
  return partFolds(cell).map((fold) => page.opensCards === true || page.isOpen(fold))
}

function drawPiece(piece: Piece, page: PageProps, isOpen: boolean, width: number): DrawnBlock {
  if (page.editor?.id === piece.id) return { lines: editorLines(page.editor, width - 1, page.height ?? 40) }
  const room = width - 2
  switch (piece.kind) {
    case 'intro':
      if (piece.isOwn) return { lines: withRoomForBar(notebookTitle(page.lesson, room - 1)) }
      return { lines: indentBy(1, introLines(page.lesson, room)) }
    case 'prose': {
      const listing = protocolListing(piece.segments[0], page)
      if (listing !== null) return { lines: withRoomForBar(protocolLines(listing, room - 1)) }
      const markTerms = (tokens: Token[]): void => page.markTerms?.(tokens, piece.id)
      const options = { canOpenLinks: true, pan: page.pan ?? 0, markTerms }
      if (!piece.isOwn) return proseBlock(renderBlocks(piece.markdown, room, options))
      const lines = renderMarkdown(
        piece.markdown,
        /^ *(?:\||```|~~~)/m.test(piece.markdown) ? room - 1 : Math.min(room - 1, PROSE_WIDTH),
        { canOpenLinks: true, pan: options.pan },
      )
      if (page.lesson.isNotebook) return { lines: withRoomForBar(lines) }
      return { lines: withBar([toned('you', t('Your note')), ...lines], width - 1) }
    }
    case 'cell': {
      const shown = { showsCommands: page.showsCommands === true, openParts: openPartsOf(piece.cell, page) }
      return cellLines({ ...page.look(piece.cell), ...shown }, width - 1)
    }
    case 'fold':
      return { lines: indentBy(1, [foldLine(piece.title, isOpen)]) }
    case 'older':
      return { lines: indentBy(1, olderLines(piece.saved, room)) }
    case 'end': {
      const lines = indentBy(1, page.end(room, piece.id))
      return { lines, displays: [{ first: 0, last: lines.length - 1 }] }
    }
    case 'sources':
      // In a fold, its title replaces the heading.
      return { lines: indentBy(1, sourceLines(page.lesson, room).slice(piece.fold === null ? 0 : 1)) }
  }
}

function protocolListing(
  segment: Segment | undefined,
  { lesson, codeProblem }: PageProps,
): ProtocolListing | null {
  const part = segment && lesson.parts[segment.index]
  if (part?.kind !== 'prose' || part.protocol === undefined) return null
  return {
    code: part.protocol,
    line: part.line + 1,
    problem: codeProblem?.file === lesson.file ? codeProblem : null,
  }
}

/** Renders the saved source, answer, output and prompt lines of a cell that was removed from the lesson. */
function olderLines(saved: SavedCell, width: number): Line[] {
  const words = (tone: Tone, text: string): Line[] =>
    text.split('\n').flatMap((line) => wrapSpans(toned(tone, line), width, INDENTED))
  const printed = [saved.output, ...saved.typed.map((one) => one.output)].flatMap((view) => view ?? [])
  const typed = saved.typed.map(({ line }) => `> ${line}`)
  return [
    ...wrapSpans(toned('strong', isNamed(saved.id) ? saved.id : t('an unnamed cell')), width),
    ...words('plain', [saved.source, ...typed].join('\n')),
    ...(saved.answer === null ? [] : words('plain', t('You answered: {answer}', { answer: saved.answer }))),
    ...printed.flatMap((view) => [plain(''), ...indentBy(2, renderView(view, { width: width - 2 }))]),
  ]
}

/** Paragraphs stay this narrow on a wide page, unless their text has a table or a listing. */
const PROSE_WIDTH = 77

function notebookTitle({ title, notebook }: Lesson, width: number): Line[] {
  const note = notebook?.skipped ? wrapSpans(toned('warn', notebook.skipped.text), width) : []
  return [...renderMarkdown(`# ${title}`, width), ...note]
}

export function introLines(lesson: Lesson, width: number): Line[] {
  const { labels, notes } = lessonFacts(lesson)
  const line = [...labels, ...notes].join(' · ')
  return [...renderMarkdown(`# ${lesson.title}`, width), ...wrapSpans(toned('dim', line), width)]
}

export function sourceLines(lesson: Lesson, width: number): Line[] {
  const sources = shownSources(lesson)
  const indent = `[${sources.length}] `.length
  const entries = sources.map(parseReference).flatMap(({ text, address }, i) => {
    const citation = wrapAfter(
      toned('dim', `[${i + 1}]`.padEnd(indent)),
      inlineSpans(lexInline(text), 'plain', {}),
      width,
    )
    if (address === null) return citation
    const link = inlineSpans(lexInline(`<${address}>`), 'dim', {})
    return [...citation, ...wrapAfter(' '.repeat(indent), link, width)]
  })
  return [toned('strong', t('Sources')), ...entries]
}

function proseBlock(blocks: readonly RenderedBlock[]): DrawnBlock {
  const lines: Line[] = []
  const displays: Display[] = []
  for (const block of blocks) {
    if (lines.length > 0) lines.push([])
    const first = lines.length
    lines.push(...block.lines)
    const starts = block.type === 'list' ? findItemStarts(block.lines) : [0]
    const ends = [...starts.slice(1), block.lines.length]
    displays.push(...starts.map((start, i) => ({ first: first + start, last: first + ends[i]! - 1 })))
  }
  return { lines: indentBy(1, lines), displays }
}

/** Returns the index of each item's first line, which is the only one that isn't indented. */
function findItemStarts(list: readonly Line[]): number[] {
  return list.flatMap((line, i) => (/^\S/.test(lineText(line)) ? [i] : []))
}

function foldLine(title: string, isOpen: boolean): Line {
  return [...plain(isOpen ? '▾ ' : '▸ '), ...toned('strong', title)]
}
