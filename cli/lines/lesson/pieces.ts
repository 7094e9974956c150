/** Splits a lesson into the pieces that make up its page: prose, cells and collapsible sections. */

import { t } from '../../../src/core/base/text/language.ts'
import { foldedParts } from '../../../src/core/draw/algorithm/algorithmParts.ts'
import {
  type Cell,
  isProblemCell,
  isRun,
  type Lesson,
  type RunCell,
} from '../../../src/lessons/format/lesson.ts'
import { answerEnd } from '../../../src/lessons/format/structure/answerEnd.ts'
import { evidenceOf } from '../../../src/lessons/format/structure/evidence.ts'
import { plainHeading } from '../../../src/lessons/format/structure/headings.ts'
import {
  formerNames,
  isBlank,
  isHeading,
  markdownOf,
  outlineOf,
  type Segment,
} from '../../../src/lessons/format/structure/outline.ts'
import { isNote, noteMarkdown } from '../../../src/lessons/notebook/notes.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'

export type Piece =
  | { readonly kind: 'intro'; readonly id: string; readonly fold: null; readonly isOwn?: boolean }
  | {
      readonly kind: 'prose'
      readonly id: string
      readonly markdown: string
      readonly fold: string | null
      /** The title of the section that begins with this piece, or null. */
      readonly heading: string | null
      readonly segments: readonly Segment[]
      /** Whether the learner wrote the text, so that it can take the focus. */
      readonly isOwn?: boolean
    }
  | {
      readonly kind: 'cell'
      readonly id: string
      readonly cell: Cell
      readonly fold: string | null
      /** For a prediction, the last segment that belongs to its answer. */
      readonly answerEnd: Segment | null
    }
  | {
      readonly kind: 'fold'
      readonly id: string
      readonly title: string
      readonly fold: string | null
      /** The title before it was renamed or translated. */
      readonly formerly?: string | undefined
    }
  /** The saved state of a cell that was removed from the lesson. */
  | { readonly kind: 'older'; readonly id: string; readonly saved: SavedCell; readonly fold: string }
  | { readonly kind: 'end'; readonly id: string; readonly fold: null }
  | { readonly kind: 'sources'; readonly id: string; readonly fold: string | null }

/**
 * Returns a lesson's pieces in order. For a piece inside a collapsible section, `fold` is the id of the innermost one.
 */
export function piecesOf(lesson: Lesson, older: readonly SavedCell[] = []): Piece[] {
  const isOwn = lesson.isNotebook === true
  const pieces: Piece[] = [{ kind: 'intro', id: '#intro', fold: null, isOwn }]
  const openFolds: string[] = []
  let folds = 0
  // Saved scroll positions refer to these numbers, so a run of prose counts once even if it is split.
  let position = 1
  const firstEvidencePart = lesson.parts.length - evidenceOf(lesson).length
  let firstEvidencePiece = Infinity
  for (const run of runsOf(outlineOf(lesson.parts))) {
    const [first] = run
    const fold = openFolds.at(-1) ?? null
    if (first.index >= firstEvidencePart) firstEvidencePiece = Math.min(firstEvidencePiece, pieces.length)
    if (first.role === 'cell') {
      const { cell, index } = first
      const end = cell.kind === 'predict' ? answerEnd(lesson.parts, index) : null
      if (isNote(cell)) pieces.push(ownText(cell.id, noteMarkdown(cell.source), fold))
      else pieces.push({ kind: 'cell', id: cell.id, cell, fold, answerEnd: end })
      position++
    } else if (first.role === 'fold') {
      folds++
      const id = `${fold ?? ''}#fold-${folds}`
      const summary = first.summary ?? t('More')
      pieces.push({ kind: 'fold', id, title: plainHeading(summary), fold, formerly: formerNames(summary)[0] })
      openFolds.push(id)
      position++
    } else if (first.role === 'foldEnd') {
      openFolds.pop()
    } else if (!run.every(isBlank)) {
      pieces.push(...prosePieces(run, `#prose-${position}`, fold, isOwn))
      position++
    }
  }
  pieces.splice(firstEvidencePiece, 0, ...olderPieces(older), { kind: 'end', id: END, fold: null })
  if (lesson.sources.length > 0) pieces.push({ kind: 'sources', id: '#sources', fold: null })
  return pieces
}

function ownText(id: string, markdown: string, fold: string | null): Piece {
  return { kind: 'prose', id, markdown, fold, heading: null, segments: [], isOwn: true }
}

/** The id of the piece that holds the editor of a new cell, which is created only once it has text. */
export const DRAFT = '#draft'

export function withDraft(pieces: readonly Piece[], below: string | null): readonly Piece[] {
  const above = pieces.find(({ id }) => id === below)
  return above === undefined
    ? pieces
    : pieces.toSpliced(pieces.indexOf(above) + 1, 0, ownText(DRAFT, '', above.fold))
}

/** The id of the closing summary, which is followed only by optional parts. */
export const END = '#end'

/** Returns the optional parts below the ending, which lists them. */
export function listClosingFolds(pieces: readonly Piece[]): Extract<Piece, { kind: 'fold' }>[] {
  const below = pieces.slice(pieces.findIndex(({ id }) => id === END) + 1)
  return below.filter((piece) => piece.kind === 'fold').filter(({ fold }) => fold === null)
}

/** Returns the ids of a fold and of those around it. The id of a nested fold begins with that of its parent. */
export function foldChain(fold: string | null): string[] {
  const names = fold?.split(/(?=#)/) ?? []
  return names.map((_, i) => names.slice(0, i + 1).join(''))
}

type Run = [Segment, ...Segment[]]

/** Groups the text and headings between two cells or folds. Any other segment is alone in its group. */
function runsOf(outline: readonly Segment[]): Run[] {
  const isProse = ({ role }: Segment): boolean => role === 'text' || role === 'heading'
  return splitBefore(outline, (one, [first]) => !isProse(one) || !isProse(first) || one.index !== first.index)
}

/** Returns a piece for each second-level heading, and one for the text before the first. */
function prosePieces(run: Run, id: string, fold: string | null, isOwn: boolean): Piece[] {
  return splitBefore(run, (one) => isHeading(one, 2))
    .filter((segments) => !segments.every(isBlank))
    .map((segments, i): Piece => {
      const [first] = segments
      const heading = first.role === 'heading' && first.depth === 2 ? plainHeading(first.title) : null
      return {
        kind: 'prose',
        id: i === 0 ? id : `${id}.${i}`,
        fold,
        markdown: markdownOf(segments),
        heading,
        segments,
        isOwn,
      }
    })
}

export function splitBefore(
  segments: readonly Segment[],
  begins: (one: Segment, last: Run) => boolean,
): Run[] {
  const runs: Run[] = []
  for (const segment of segments) {
    const last = runs.at(-1)
    if (last === undefined || begins(segment, last)) runs.push([segment])
    else last.push(segment)
  }
  return runs
}

/** The part of a lesson under one heading. The text before the first heading has an empty title. */
export interface Section {
  readonly title: string
  readonly pieces: readonly Piece[]
}

export function sectionsOf(pieces: readonly Piece[]): Section[] {
  const sections: { title: string; pieces: Piece[] }[] = [{ title: '', pieces: [] }]
  for (const piece of pieces) {
    if (piece.kind === 'prose' && piece.heading !== null) sections.push({ title: piece.heading, pieces: [] })
    sections.at(-1)!.pieces.push(piece)
  }
  return sections
}

/** Returns the title of the section that contains a piece, or null. */
export function sectionOf(id: string, sections: readonly Section[]): string | null {
  const section = sections.find(({ pieces }) => pieces.some((piece) => piece.id === id))
  return section === undefined || section.title === '' ? null : section.title
}

/** The id of the collapsible section that holds cells from earlier versions of the lesson. */
export const OLDER = '#older'

function olderPieces(older: readonly SavedCell[]): Piece[] {
  if (older.length === 0) return []
  const title = t('From an earlier version of this lesson ({n})', { n: older.length })
  return [
    { kind: 'fold', id: OLDER, title, fold: null },
    ...older.map((saved, i) => ({ kind: 'older' as const, id: `${OLDER}-${i + 1}`, saved, fold: OLDER })),
  ]
}

/**
 * Returns the ids of the cells required to complete a lesson. Claims are proven automatically, and interview
 * questions, labs, algorithms and collapsible sections are optional, so none of them count.
 */
export function countedCells({ parts }: Lesson): string[] {
  return outlineOf(parts).flatMap((one) =>
    one.kind === 'prose' ||
    one.folds > 0 ||
    isProblemCell(one.cell) ||
    ['claim', 'question', 'lab', 'algorithm'].includes(one.cell.kind)
      ? []
      : one.cell.id,
  )
}

/** Returns the ids under which a page remembers that the parts of a card are open. Other cells have none. */
export function partFolds(cell: Cell): string[] {
  return cell.kind === 'algorithm' ? foldedParts(cell.algorithm).map((_, i) => `#part-${i}-${cell.id}`) : []
}

/** Returns the runnable cells from the top of the page down to and including the piece with this id. */
export function cellsDownTo(lesson: Lesson, id: string): RunCell[] {
  const pieces = piecesOf(lesson)
  const above = pieces.slice(0, pieces.findIndex((piece) => piece.id === id) + 1)
  return above.flatMap((piece) => (piece.kind === 'cell' && isRun(piece.cell) ? [piece.cell] : []))
}
