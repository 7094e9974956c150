/** Folds everything that could answer a prediction or a challenge: up to the end of the section that shows its outcome. */

import { t } from '../../core/base/language.ts'
import type { Cell } from '../../lessons/format/lesson.ts'
import { fill } from '../html/fillHtml.ts'

export interface RenderedPart {
  readonly kind: 'prose' | 'problem' | Cell['kind']
  readonly html: string
  /** For a prediction, the index of the part with its figure or lab, if it has one. */
  readonly figure?: number | undefined
}

interface Fold {
  /** The number of elements around it. */
  readonly depth: number
  /** The deepest level of heading that ends it. */
  level: number
  /** The index of the last part that it must contain. */
  readonly through: number
  /** Whether it has nothing but cards and headings so far. */
  isEmpty: boolean
}

/** Matches the empty string before each heading, and around each tag of an element that can hold one. */
const BOUNDARY = /(?=<h[1-6] |<\/?(?:details|blockquote|ul|ol)\b)|(?<=<\/h[1-6]>)/

/**
 * Returns the HTML of the parts. A fold ends with its section, or with the author's own fold around it, but a
 * heading doesn't end it before the prediction's figure, or after only a card. A later prediction in the same
 * section is inside the fold, because it usually builds on the answer. If a heading directly follows the
 * prediction, the answer is in that section, so the fold begins below the heading. A challenge folds only the
 * rest of its own section.
 */
export function foldAnswers(parts: readonly RenderedPart[]): readonly string[] {
  const folds: Fold[] = []
  /** The level of the latest heading, for the page and for each element that is open. */
  const levels = [2]
  let asked: RenderedPart | null = null
  const close = (ends: (fold: Fold) => boolean): string => {
    const kept = folds.findLastIndex((fold) => fold.depth !== levels.length || !ends(fold)) + 1
    return '</details>\n'.repeat(folds.splice(kept).length)
  }
  const open = (isCard = false): string => {
    const prediction = asked
    asked = null
    if (prediction !== null)
      folds.push({
        depth: levels.length,
        level: levels.at(-1)!,
        through: prediction.figure ?? -1,
        isEmpty: true,
      })
    if (!isCard) for (const fold of folds) fold.isEmpty = false
    if (prediction === null) return ''
    return `<details class="answer"><summary>${fill(t('Show the answer'))}</summary>\n`
  }
  const prose = (piece: string, index: number): string => {
    if (piece.trim() === '') return piece
    const level = Number(/^<h([1-6]) /.exec(piece)?.[1] ?? 0)
    if (level > 0) {
      if (asked?.kind === 'challenge') asked = null
      levels[levels.length - 1] = level
      const end = close((fold) => fold.level >= level && index > fold.through && !fold.isEmpty)
      for (const fold of folds) if (fold.depth === levels.length) fold.level = Math.min(fold.level, level)
      return end + piece
    }
    if (/^<\/(?:details|blockquote|ul|ol)>/.test(piece) && levels.length > 1) {
      const end = close(() => true)
      levels.pop()
      asked = null
      return end + piece
    }
    const start = open()
    if (/^<(?:details|blockquote|ul|ol)\b/.test(piece)) levels.push(levels.at(-1)!)
    return start + piece
  }
  const html = parts.map((part, index) => {
    if (part.kind === 'prose')
      return part.html
        .split(BOUNDARY)
        .map((piece) => prose(piece, index))
        .join('')
    const isNextPrediction = part.kind === 'predict' && asked?.kind !== 'challenge'
    const start = isNextPrediction ? '' : open(part.kind === 'algorithm')
    if (part.kind === 'predict' || part.kind === 'challenge') asked = part
    return start + part.html
  })
  return [...html, '</details>'.repeat(folds.length)]
}
