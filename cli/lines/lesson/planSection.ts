/** Marks where a section of the crash course ends on its lesson's page, and names the next one. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { isTakeawaysHeading } from '../../../src/lessons/format/structure/mainLine.ts'
import { markdownOf } from '../../../src/lessons/format/structure/outline.ts'
import { END, foldChain, type Piece, splitBefore } from './pieces.ts'
import type { SectionStart } from './sectionStart.ts'

export const PLAN_END = '#plan'

/** Returns the id of the piece that begins with a section's heading, after `withPlanEnd` has split the prose. */
export function planStart({ piece, before }: Pick<SectionStart, 'piece' | 'before'>): string {
  return before.trim() === '' ? piece.id : `${piece.id}+${before.length}`
}

/** A section ends at the next heading outside its own folds, except that the takeaways include their tables. */
export function withPlanEnd(whole: readonly Piece[], start: string): readonly Piece[] {
  const pieces = whole.flatMap(splitAtHeadings)
  const at = pieces.findIndex(({ id }) => id === start)
  const first = pieces[at]
  if (first === undefined) return pieces
  const isTakeaways = first.kind === 'prose' && first.segments.some(isTakeawaysHeading)
  const isAfter = (piece: Piece): boolean => {
    if (piece.id === END || (first.fold !== null && !foldChain(piece.fold).includes(first.fold))) return true
    if (piece.kind !== 'prose' || piece.fold !== first.fold) return false
    return isTakeaways ? piece.heading !== null : piece.segments.some(({ role }) => role === 'heading')
  }
  const end = pieces.findIndex((piece, i) => i > at && isAfter(piece))
  return pieces.toSpliced(end < 0 ? pieces.length : end, 0, { kind: 'end', id: PLAN_END, fold: null })
}

function splitAtHeadings(piece: Piece): Piece[] {
  if (piece.kind !== 'prose' || piece.isOwn) return [piece]
  const runs = splitBefore(
    piece.segments,
    ({ role }, last) => role === 'heading' && markdownOf(last).trim() !== '',
  )
  return runs.map((segments, i) => ({
    ...piece,
    id: planStart({ piece, before: markdownOf(runs.slice(0, i).flat()) }),
    markdown: markdownOf(segments),
    heading: i === 0 ? piece.heading : null,
    segments,
  }))
}

/** `next` describes the next section, and is null after the last one. */
export function planEndLines(next: string | null, width: number): Line[] {
  const words =
    next === null
      ? toned('strong', t('You have reached the end of your plan.'))
      : [...toned('accent', t('Next in your plan')), ...plain('  '), ...toned('strong', next)]
  return [toned('dim', '─'.repeat(width)), ...wrapSpans(words, width)]
}

export function planEnterLabel(next: string | null): string {
  return next === null ? t('see your plan') : t('next in your plan')
}
