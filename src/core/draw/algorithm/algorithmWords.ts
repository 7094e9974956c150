/** Puts what a figure does to its card into words. */

import { t, tn } from '../../base/text/language.ts'
import { commaList, sentences } from '../../base/text/phrasing.ts'
import type { Algorithm, AlgorithmLine } from '../../base/views/algorithm.ts'
import { hasRun, namedText, type ShownBlock, type ShownLine } from './algorithmAtStep.ts'

/** Returns the words that follow the text of a line that is lit without having run. */
export function skippedNote({ isSkipped }: ShownLine): string {
  return isSkipped ? ` ${t('({text})', { text: t('not run here') })}` : ''
}

function numberWords(blocks: readonly ShownBlock[], counts: typeof hasRun): string | null {
  const numbers = blocks.flatMap(({ lines }) => lines.filter(counts).flatMap(({ number }) => number ?? []))
  const starts = numbers.filter((number) => !numbers.includes(number - 1))
  const ends = numbers.filter((number) => !numbers.includes(number + 1))
  const ranges = starts.map((first, i) => {
    const last = ends[i]!
    return first === last ? String(first) : t('{first} to {last}', { first, last })
  })
  return numbers.length === 0
    ? null
    : tn(numbers.length, 'line {list}', 'lines {list}', { list: commaList(ranges) })
}

/** Tells a listener what the colors of the card show. Empty if nothing is lit. */
export function litSentence(blocks: readonly ShownBlock[]): string {
  const lines = numberWords(blocks, hasRun)
  const skipped = numberWords(blocks, ({ isSkipped }) => isSkipped)
  return sentences([
    lines === null ? '' : t('This step reaches {lines}.', { lines }),
    skipped === null ? '' : t('Not run here: {lines}.', { lines: skipped }),
  ])
}

/** Returns the sentences that end a card: what it assumes, and what it leaves out. */
export function footnotesOf({ assumes, leftOut }: Algorithm): string[] {
  const bare = (text: string): string => text.replace(/[.。]$/, '')
  return [
    ...(assumes ? [t('Assumes: {conditions}.', { conditions: bare(assumes) })] : []),
    ...(leftOut ? [t('Left out: {topics}.', { topics: bare(leftOut) })] : []),
  ]
}

const CONVENTIONS = '01-first-faults.md#fold-how-to-read-an-algorithm-card'

/** Returns a sentence of Markdown that links to the standard conventions, if the card relies on them. */
export function conventionsNote({ hasStandardConventions }: Algorithm): string[] {
  const link = `[${t('How to read an algorithm card')}](${CONVENTIONS})`
  return hasStandardConventions ? [t('Conventions: {link}.', { link })] : []
}

/** Quotes the broken lines without their numbers, because a text may print the card only later. */
export function brokenRules(blocks: readonly ShownBlock[]): string[] {
  const quotes = blocks.flatMap(({ lines }) =>
    lines.flatMap((line) => {
      if (line.instead === null) return []
      const instead = line.instead === '' ? '' : t('Instead: {text}.', { text: line.instead })
      return sentences([t('Switched off: “{rule}”.', { rule: namedText(line) }), instead])
    }),
  )
  return [...new Set(quotes)]
}

/** Names the run in which a line is broken. */
export function brokenLineWords({ number, name }: AlgorithmLine): string {
  return number === null
    ? t('Breaking “{name}”', { name: name ?? '' })
    : t('Breaking line {number}', { number })
}
