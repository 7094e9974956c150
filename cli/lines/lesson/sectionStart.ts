/** Locates a section on a lesson's page by its heading or the title of its fold. */

import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { currentHeading, plainHeading } from '../../../src/lessons/format/structure/headings.ts'
import { markdownOf } from '../../../src/lessons/format/structure/outline.ts'
import { foldChain, type Piece, piecesOf } from './pieces.ts'

export interface SectionStart {
  readonly title: string
  readonly piece: Piece
  /** The Markdown of the piece that comes before the heading. */
  readonly before: string
}

export function sectionStarts(lesson: Lesson): SectionStart[] {
  return piecesOf(lesson).flatMap((piece): SectionStart[] => {
    if (piece.kind === 'fold') return [{ title: piece.title, piece, before: '' }]
    if (piece.kind !== 'prose') return []
    return piece.segments.flatMap((segment, i) =>
      segment.role === 'heading'
        ? { title: plainHeading(segment.title), piece, before: markdownOf(piece.segments.slice(0, i)) }
        : [],
    )
  })
}

/**
 * Finds a section by its current or a former name, ignoring case. `repeat` skips that many sections with the
 * same name. The empty name stands for the beginning of the lesson.
 */
export function findSection(lesson: Lesson, name: string, repeat = 0): SectionStart | null {
  if (name === '') return { title: '', piece: piecesOf(lesson)[0]!, before: '' }
  const wanted = plainHeading(currentHeading(lesson, name) ?? name).toLowerCase()
  const found = sectionStarts(lesson).filter(({ title, piece }) =>
    [title, ...(piece.kind === 'fold' && piece.formerly ? [plainHeading(piece.formerly)] : [])].some(
      (one) => one === name || one.toLowerCase() === wanted,
    ),
  )
  return found[repeat] ?? found[0] ?? findQuestion(lesson, name)
}

/** Finds an interview question by its text, which is its title in search results. */
function findQuestion(lesson: Lesson, title: string): SectionStart | null {
  const piece = piecesOf(lesson).find(
    (one) => one.kind === 'cell' && one.cell.kind === 'question' && plainHeading(one.cell.question) === title,
  )
  return piece === undefined ? null : { title, piece, before: '' }
}

/** Returns the pieces from a section's start up to the next second-level heading or the end of its fold. */
export function sectionPieces(lesson: Lesson, { piece: first, before }: SectionStart): Piece[] {
  if (first.kind === 'cell') return [first]
  const pieces = piecesOf(lesson)
  const rest = pieces.slice(pieces.findIndex(({ id }) => id === first.id) + 1)
  const fold = first.kind === 'fold' ? first.id : first.fold
  const end = rest.findIndex((piece) =>
    fold === null
      ? piece.kind === 'end' || (piece.kind === 'prose' && piece.heading !== null)
      : !foldChain(piece.fold).includes(fold),
  )
  const opening = first.kind === 'prose' ? { ...first, markdown: first.markdown.slice(before.length) } : first
  return [opening, ...(end < 0 ? rest : rest.slice(0, end))]
}
