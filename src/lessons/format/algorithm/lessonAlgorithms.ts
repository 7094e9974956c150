/** Pairs the figures of a lesson with its algorithm cards, and their controls with the cards' lines. */

import { t } from '../../../core/base/text/language.ts'
import { type Algorithm, type AlgorithmLine, linesOfVariant } from '../../../core/base/views/algorithm.ts'
import type { Control } from '../figure/controls.ts'
import { CORRECT, wordsOf } from '../figure/parseControls.ts'
import { parseDraw } from '../figure/parseDraw.ts'
import { type AlgorithmCell, cellsOf, chainTo, type Lesson, type RunCell } from '../lesson.ts'

export function algorithmsOf(lesson: Lesson): AlgorithmCell[] {
  return cellsOf(lesson).filter((cell) => cell.kind === 'algorithm')
}

/** Pairs the author's text of each numbered line of a lesson's cards with a quotation that can stand alone. */
export function cardQuotations(lesson: Lesson): (readonly [original: string, quotation: string])[] {
  return algorithmsOf(lesson)
    .flatMap(({ algorithm }) => algorithm.blocks)
    .flatMap(({ heading, lines }) =>
      lines.flatMap(({ number, text, original = text }) =>
        number === null
          ? []
          : [
              [
                original,
                t('line {number} ({heading}): {text}', { number, heading: heading.text, text }),
              ] as const,
            ],
      ),
    )
}

/** Returns the card of the protocol that a cell runs: the nearest above it, or else the first below. */
export function algorithmFor(lesson: Lesson, cell: RunCell): AlgorithmCell | null {
  const all = algorithmsOf(lesson)
  if (all.length === 0 || cell.kind !== 'scenario' || !parseDraw(cell).hasAlgorithm) return null
  const protocol = chainTo(lesson, cell)
    .flatMap((one) => (one.kind === 'scenario' ? one.commands : []))
    .map(({ text }) => wordsOf(text))
    .findLast(([command]) => command === 'cluster')?.[1]
  const cards = all.filter(({ algorithm }) => algorithm.protocol === protocol)
  const ids = cellsOf(lesson).map(({ id }) => id)
  return cards.findLast(({ id }) => ids.indexOf(id) < ids.indexOf(cell.id)) ?? cards[0] ?? null
}

/** Returns the faulty variants that a control offers, each as `RULE=VARIANT`. */
export function variantsOf({ name, options }: Control): string[] {
  const faulty = name.startsWith('rule.') ? options.filter(({ value }) => value !== CORRECT) : []
  return faulty.map(({ value }) => `${name.slice('rule.'.length)}=${value}`)
}

/** Returns the line on which a control sits, or null if it switches no rule of the card. */
export function lineOfControl(algorithm: Algorithm, control: Control): AlgorithmLine | null {
  return variantsOf(control).flatMap((variant) => linesOfVariant(algorithm, variant))[0] ?? null
}
