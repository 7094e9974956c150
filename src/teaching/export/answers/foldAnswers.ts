/** Folds what follows a prediction or a challenge, up to the end of its section. */

import { t } from '../../../core/base/text/language.ts'
import type { Cell } from '../../../lessons/format/lesson.ts'
import { fill } from '../../html/fillHtml.ts'

export interface RenderedPart {
  readonly kind: 'prose' | 'problem' | Cell['kind']
  readonly html: string
}

interface Fold {
  /** The number of elements around it. */
  readonly depth: number
  /** The deepest level of heading that ends it. */
  level: number
  /** Whether it has nothing but cards and headings so far. */
  isEmpty: boolean
}

/** Matches the empty string before each heading, and around each tag of an element that can hold one. */
const BOUNDARY = /(?=<h[1-6] |<\/?(?:details|blockquote|ul|ol)\b)|(?<=<\/h[1-6]>)/

/**
 * Returns the HTML of the parts. A fold ends with its section, or with the author's own fold around it. A later
 * prediction in the same section is inside the fold, because it usually builds on the answer. A prediction that is
 * directly above a heading, or above only a card, introduces the next section, so the fold covers that one.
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
    const isAsked = asked !== null
    if (isAsked) folds.push({ depth: levels.length, level: levels.at(-1)!, isEmpty: true })
    asked = null
    if (!isCard) for (const fold of folds) fold.isEmpty = false
    if (!isAsked) return ''
    return `<details class="answer"><summary>${fill(t('Show the answer'))}</summary>\n`
  }
  const prose = (piece: string): string => {
    if (piece.trim() === '') return piece
    const level = Number(/^<h([1-6]) /.exec(piece)?.[1] ?? 0)
    if (level > 0) {
      if (asked?.kind === 'challenge') asked = null
      levels[levels.length - 1] = level
      const end = close((fold) => fold.level >= level && !fold.isEmpty)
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
  const html = parts.map((part) => {
    if (part.kind === 'prose') return part.html.split(BOUNDARY).map(prose).join('')
    const isNextPrediction = part.kind === 'predict' && asked?.kind !== 'challenge'
    const start = isNextPrediction ? '' : open(part.kind === 'algorithm')
    if (part.kind === 'predict' || part.kind === 'challenge') asked = part
    return start + part.html
  })
  return [...html, '</details>'.repeat(folds.length)]
}
