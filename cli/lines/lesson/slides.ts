/** Divides a lesson into presentation slides, each with one heading, cell or short text. */

import { t } from '../../../src/core/base/text/language.ts'
import type { Term } from '../../../src/lessons/format/glossary.ts'
import type { Cell, Lesson } from '../../../src/lessons/format/lesson.ts'
import { isTakeawaysHeading } from '../../../src/lessons/format/structure/mainLine.ts'
import { markdownOf } from '../../../src/lessons/format/structure/outline.ts'
import { describeFigure, type Figure } from '../figure/describeFigure.ts'
import { piecesOf } from './pieces.ts'
import { SlideTerms } from './slideTerms.ts'
import { findListing, selectSlideTexts } from './slideTexts.ts'

export type Slide =
  | { readonly kind: 'heading'; readonly section: string; readonly text: string }
  | { readonly kind: 'text'; readonly section: string; readonly markdown: string }
  | {
      readonly kind: 'cell'
      readonly section: string
      readonly cell: Cell
      readonly figure: Figure | null
      /** For a prediction, the Markdown of the last code block or formula above it in its section. */
      readonly listing: string | null
    }

/**
 * Returns a slide for the title and for each heading, cell and text that is kept, omitting collapsible sections.
 * A question is preceded by the definitions from `glossary` that it needs and that no slide has given yet.
 */
export function slidesOf(lesson: Lesson, glossary: readonly Term[] = []): readonly Slide[] {
  const terms = new SlideTerms(glossary, lesson.id)
  const pieces = piecesOf(lesson).filter(({ fold }) => fold === null)
  let section = ''
  let isTakeaways = false
  let before = ''
  let listing: string | null = null
  const toSlide = (markdown: string): Slide => ({ kind: 'text', section, markdown })
  const slides = pieces.flatMap((piece, i): readonly Slide[] => {
    if (piece.kind === 'cell') {
      const { cell } = piece
      const figure = describeFigure(lesson, cell)
      return [
        ...terms.defineFor(cell).map(toSlide),
        { kind: 'cell', section, cell, figure, listing: cell.kind === 'predict' ? listing : null },
      ]
    }
    if (piece.kind !== 'prose') return []
    if (piece.heading !== null) {
      section = piece.heading
      isTakeaways = piece.segments.some(isTakeawaysHeading)
      listing = null
    }
    const heading: Slide[] = piece.heading === null ? [] : [{ kind: 'heading', section, text: section }]
    const markdown = piece.heading === null ? piece.markdown : markdownOf(piece.segments.slice(1))
    const after = pieces.slice(i).map((one) => (one.kind === 'cell' ? one.cell.source : ''))
    const isOpening = piece.heading !== null || before === ''
    const texts =
      isTakeaways && markdown.trim() !== ''
        ? [markdown]
        : selectSlideTexts(markdown, { before, after: after.join('\n'), isOpening })
    before += markdown
    for (const text of texts) terms.noteDefinitions(text)
    listing = findListing(markdown) ?? listing
    return [...heading, ...texts.map(toSlide)]
  })
  return [{ kind: 'heading', section: '', text: lesson.title }, ...slides]
}

/** Returns the label for what Enter reveals next, or null if the slide has nothing left to reveal. */
export function nextOf(slide: Slide, isOpen: boolean): string | null {
  if (slide.kind !== 'cell' || isOpen) return null
  switch (slide.cell.kind) {
    case 'scenario':
    case 'ts':
      return t('run')
    case 'algorithm':
      return null
    case 'lab':
      return t('show the recording')
    case 'predict':
    case 'question':
      return t('show the answer')
    case 'claim':
      return t('is it true?')
    case 'challenge':
      return t('show a solution')
  }
}
