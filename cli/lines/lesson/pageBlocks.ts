/** The blocks of a lesson's page: each piece with all that decides how it looks. */

import { type Line, plain, type Tone, toned } from '../../../src/base/view.ts'
import { renderMarkdown } from '../../../src/draw/markdown.ts'
import { renderView } from '../../../src/draw/text.ts'
import { wrapSpans } from '../../../src/draw/wrap.ts'
import { type Cell, isNamed, type Lesson } from '../../../src/lesson/lesson.ts'
import type { SavedCell } from '../../../src/notebook/savedNotebook.ts'
import type { Block, DrawnBlock } from '../pages.ts'
import { type CellLook, INDENTED } from './cellParts.ts'
import { cellLines } from './cells.ts'
import type { Piece } from './pieces.ts'

export interface PageLook {
  readonly lesson: Lesson
  /** Another number whenever a cell would look different. */
  readonly version: number
  readonly isOpen: (fold: string) => boolean
  look(cell: Cell): CellLook
  end(width: number): readonly Line[]
}

/** A piece as a block of the page; an empty line ends it. */
export function pieceBlock(piece: Piece, page: PageLook): Block {
  const isOpen = page.isOpen(piece.id)
  return {
    id: piece.id,
    uses: usesOf(piece, page, isOpen),
    draw(width) {
      const { lines, ...drawn } = drawPiece(piece, page, isOpen, width)
      return { ...drawn, lines: [...lines, plain('')] }
    },
  }
}

function usesOf(piece: Piece, page: PageLook, isOpen: boolean): readonly unknown[] {
  switch (piece.kind) {
    case 'intro':
    case 'sources':
      return [page.lesson]
    case 'prose':
      return [piece.markdown]
    case 'cell':
      return [page.version]
    case 'fold':
      return [piece.title, isOpen]
    case 'older':
      return [piece.kept]
    case 'end':
      return [page.version]
  }
}

function drawPiece(piece: Piece, page: PageLook, isOpen: boolean, width: number): DrawnBlock {
  const room = width - 2
  switch (piece.kind) {
    case 'intro':
      return { lines: inMargin(introLines(page.lesson, room)) }
    case 'prose':
      return { lines: inMargin(renderMarkdown(piece.markdown, room, 'follow')) }
    case 'cell':
      return cellLines(page.look(piece.cell), width - 1)
    case 'fold':
      return { lines: inMargin([foldLine(piece.title, isOpen)]) }
    case 'older':
      return { lines: inMargin(olderLines(piece.kept, room)) }
    case 'end':
      return { lines: inMargin(page.end(room)) }
    case 'sources':
      return { lines: inMargin(sourceLines(page.lesson, room)) }
  }
}

function inMargin(lines: readonly Line[]): Line[] {
  return lines.map((line) => [...plain(' '), ...line])
}

/** A cell that the lesson no longer has: its text, the answer that was given, what it printed, what was typed. */
function olderLines(kept: SavedCell, width: number): Line[] {
  const words = (tone: Tone, text: string): Line[] =>
    text.split('\n').flatMap((line) => wrapSpans(toned(tone, line), width, INDENTED))
  const printed = [kept.output, ...kept.typed.map((one) => one.output)].flatMap((view) => view ?? [])
  const typed = kept.typed.map(({ line }) => `> ${line}`)
  return [
    ...wrapSpans(toned('strong', isNamed(kept.id) ? kept.id : 'a cell without a name'), width),
    ...words('plain', [kept.source, ...typed].join('\n')),
    ...(kept.answer === null ? [] : words('plain', `You answered: ${kept.answer}`)),
    ...printed.flatMap((view) => [
      plain(''),
      ...renderView(view, { width: width - 2 }).map((line) => [...plain('  '), ...line]),
    ]),
  ]
}

export function introLines(lesson: Lesson, width: number): Line[] {
  const facts = [lesson.unit, `${lesson.minutes} minutes`]
  return [...renderMarkdown(`# ${lesson.title}`, width), ...wrapSpans(toned('dim', facts.join(' · ')), width)]
}

export function sourceLines({ sources }: Lesson, width: number): Line[] {
  return [
    toned('strong', 'Sources'),
    ...sources.flatMap((source) =>
      wrapSpans(plain(source), width, { first: toned('dim', '• '), rest: plain('  ') }),
    ),
  ]
}

function foldLine(title: string, isOpen: boolean): Line {
  return [...plain(isOpen ? '▾ ' : '▸ '), ...toned('strong', title)]
}
