/** Divides a long card into the parts that it folds into, for every kind of screen. */

import { t } from '../../base/text/language.ts'
import type { Algorithm } from '../../base/views/algorithm.ts'
import { type ShownBlock, wholeBlocks } from './algorithmAtStep.ts'

export interface ShownPart {
  readonly name: string
  /** Empty for the shared definitions. */
  readonly summary: string
  /** The numbers of its lines, such as `5–7`. Empty for the shared definitions. */
  readonly range: string
  readonly blocks: readonly ShownBlock[]
}

/** Returns the rows of the card's core, which is empty if the card has no parts. */
export function coreOf(algorithm: Algorithm): ShownPart[] {
  const { parts = [] } = algorithm
  const all = wholeBlocks(algorithm)
  return parts.map(({ name, summary, firstBlock }, i) => {
    const blocks = all.slice(firstBlock, parts[i + 1]?.firstBlock)
    const numbers = blocks.flatMap(({ lines }) => lines.flatMap(({ number }) => number ?? []))
    const range = numbers.length === 1 ? `${numbers[0]}` : `${numbers[0]}–${numbers.at(-1)}`
    return { name, summary, range, blocks }
  })
}

/** Returns everything that a reader can open: the definitions that all parts share, and then the core. */
export function foldedParts(algorithm: Algorithm): ShownPart[] {
  const blocks = wholeBlocks(algorithm).slice(0, algorithm.parts?.[0]?.firstBlock ?? 0)
  const shared = blocks.length === 0 ? [] : [{ name: t('Definitions'), summary: '', range: '', blocks }]
  return [...shared, ...coreOf(algorithm)]
}

/** Puts a row of the core into a sentence, for text that has no columns. */
export function partSentence({ name, range, summary }: ShownPart): string {
  return t('{name} (lines {range}): {summary}', { name, range, summary })
}
