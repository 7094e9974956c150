/** A lesson cut into the pieces a page is made of: prose, cells, and folded sections such as *Also said*. */
import type { Cell, Lesson, PredictCell } from '../../../src/lesson/lesson.ts'
import type { SavedCell } from '../../../src/notebook/savedNotebook.ts'

export type Piece =
  | { readonly kind: 'intro'; readonly id: string; readonly fold: null }
  | {
      readonly kind: 'prose'
      readonly id: string
      readonly markdown: string
      readonly fold: string | null
      /** The title of the section that begins with this piece, or null. */
      readonly heading: string | null
    }
  | { readonly kind: 'cell'; readonly id: string; readonly cell: Cell; readonly fold: string | null }
  | { readonly kind: 'fold'; readonly id: string; readonly title: string; readonly fold: null }
  /** What is kept of a cell that the lesson no longer has. */
  | { readonly kind: 'older'; readonly id: string; readonly kept: SavedCell; readonly fold: string }
  | { readonly kind: 'end'; readonly id: string; readonly fold: null }
  | { readonly kind: 'sources'; readonly id: string; readonly fold: null }

const TAG = /<details[^>]*>\s*(?:<summary>([\s\S]*?)<\/summary>)?|<\/details>/gi

/** The pieces of a lesson, from top to bottom. What stands in a folded section carries the id of its fold. */
export function piecesOf(lesson: Lesson, older: readonly SavedCell[] = []): Piece[] {
  const pieces: Piece[] = [{ kind: 'intro', id: '#intro', fold: null }]
  let fold: string | null = null
  let folds = 0
  // A place on the page is kept by these numbers, which count a text once, however many sections it has.
  let count = 1
  const prose = (markdown: string): void => {
    if (markdown.trim() === '') return
    const id = `#prose-${count++}`
    for (const [i, part] of splitSections(markdown).entries())
      pieces.push({ kind: 'prose', id: i === 0 ? id : `${id}.${i}`, fold, ...part })
  }
  for (const part of lesson.parts) {
    if (part.kind === 'cell') {
      pieces.push({ kind: 'cell', id: part.cell.id, cell: part.cell, fold })
      count++
      continue
    }
    let at = 0
    for (const tag of part.markdown.matchAll(TAG)) {
      prose(part.markdown.slice(at, tag.index))
      at = tag.index + tag[0].length
      if (tag[0].startsWith('</')) {
        fold = null
        continue
      }
      fold = `#fold-${++folds}`
      count++
      pieces.push({
        kind: 'fold',
        id: fold,
        title: (tag[1] ?? 'More').replace(/<[^>]*>|\*/g, '').trim(),
        fold: null,
      })
    }
    prose(part.markdown.slice(at))
  }
  pieces.push(...olderPieces(older), { kind: 'end', id: END, fold: null })
  if (lesson.sources.length > 0) pieces.push({ kind: 'sources', id: '#sources', fold: null })
  return pieces
}

/** What you did in the lesson, and what comes next. Only its sources follow. */
export const END = '#end'

/** Cuts a text before each heading of the second level. */
function splitSections(markdown: string): { readonly markdown: string; readonly heading: string | null }[] {
  const parts: string[][] = [[]]
  let isCode = false
  for (const line of markdown.split('\n')) {
    if (/^ {0,3}(?:```|~~~)/.test(line)) isCode = !isCode
    if (!isCode && line.startsWith('## ')) parts.push([])
    parts.at(-1)!.push(line)
  }
  return parts
    .map((lines) => lines.join('\n'))
    .filter((text) => text.trim() !== '')
    .map((text) => ({ markdown: text, heading: /^\s*## (.*)/.exec(text)?.[1]?.replace(/[*`]/g, '') ?? null }))
}

/** A part of a lesson under a heading; the text before the first one has no title. */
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

/**
 * Every piece made by `part`, and at the end of each section, in the same order, `answers` to its questions. So somebody who
 * reads on paper has time to think.
 */
export function withAnswers<T>(
  pieces: readonly Piece[],
  part: (piece: Piece) => T,
  answers: (question: PredictCell) => T,
): T[] {
  return sectionsOf(pieces).flatMap((section) => {
    const end = section.pieces.findIndex(({ kind }) => kind === 'end')
    const own = end < 0 ? section.pieces : section.pieces.slice(0, end)
    const questions = own.flatMap((piece) =>
      piece.kind === 'cell' && piece.cell.kind === 'predict' ? [piece.cell] : [],
    )
    return [...own.map(part), ...questions.map(answers), ...section.pieces.slice(own.length).map(part)]
  })
}

/** The title of the section in which a piece stands, or null. */
export function sectionOf(id: string, sections: readonly Section[]): string | null {
  const section = sections.find(({ pieces }) => pieces.some((piece) => piece.id === id))
  return section === undefined || section.title === '' ? null : section.title
}

/** The fold that holds what belongs to older texts. */
export const OLDER = '#older'

function olderPieces(older: readonly SavedCell[]): Piece[] {
  if (older.length === 0) return []
  const title = `From an older text of this lesson (${older.length})`
  return [
    { kind: 'fold', id: OLDER, title, fold: null },
    ...older.map((kept, i) => ({ kind: 'older' as const, id: `${OLDER}-${i + 1}`, kept, fold: OLDER })),
  ]
}

/** The cells that count for having done a lesson: claims prove themselves, folded sections are extra. */
export function countedCells({ parts }: Lesson): string[] {
  let isFolded = false
  return parts.flatMap((part) => {
    if (part.kind === 'cell') return isFolded || part.cell.kind === 'claim' ? [] : [part.cell.id]
    const tag = part.markdown.match(TAG)?.at(-1)
    if (tag !== undefined) isFolded = !tag.startsWith('</')
    return []
  })
}
