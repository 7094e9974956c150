/** Renders the blocks and lines of an algorithm's card. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { isLit, type ShownBlock, type ShownLine } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { skippedNote } from '../../../src/core/draw/algorithm/algorithmWords.ts'
import { padLine, widest } from '../../../src/core/draw/pictures/cells.ts'
import { justify, lineWidth, MIN_TEXT_WIDTH, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { breakingKey } from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import type { CellProps } from '../lesson/cellParts.ts'

export interface LineStyle {
  readonly width: number
  /** Whether the lines that the step didn't run are dimmed. */
  readonly isPlayed: boolean
  /** Returns a label for the right edge of a line, such as its switch. */
  tag(line: ShownLine): Line
}

const HEADING_TONES = { usual: 'strong', dim: 'plain' } as const
const BODY_TONES = { usual: 'plain', dim: 'dim' } as const

/** Starts the `href` of a tag that the cursor can select. The id of its line follows. */
export const LINE_LINK = 'line:'

/** Tags each line that a run breaks. Plain text can't open a run, so it names the figure, if there is one. */
export function breakingTag({
  breaking,
  broken,
  isPlain,
  isOpenQuestion,
}: Pick<CellProps, 'breaking' | 'broken' | 'isPlain' | 'isOpenQuestion'>): LineStyle['tag'] {
  return ({ id }) => {
    const figure = breaking?.get(id)
    if (figure === undefined) return []
    const { number, question } = figure
    if (isPlain) return number === null ? [] : toned('fault', t('break it: Figure {number}', { number }))
    if (broken?.includes(breakingKey(figure)))
      return [{ text: `✓ ${t('break it')}`, tone: 'good', href: LINE_LINK + id }]
    const isLocked = question !== null && isOpenQuestion?.(question)
    return [
      {
        text: isLocked ? t('predict first') : t('break it'),
        tone: isLocked ? 'dim' : 'fault',
        href: LINE_LINK + id,
      },
    ]
  }
}

/** Returns the width at which no line of the blocks wraps. */
export function naturalWidth(blocks: readonly ShownBlock[], tag: LineStyle['tag']): number {
  const style = { width: 1_000, isPlayed: false, tag: () => [] }
  const needed = (line: ShownLine): number => {
    const own = widest(rowsOf({ ...line, nodes: [], isSkipped: false }, style))
    // With less room than this, a short line would lose its number.
    const least = lineWidth([...barOf(line), ...marginOf(line, 0)]) + MIN_TEXT_WIDTH
    return Math.max(own, least) + roomFor(tag(line))
  }
  return Math.max(0, ...blocks.flatMap(({ lines }) => lines.map(needed)))
}

export function blockLines({ lines }: ShownBlock, style: LineStyle): Line[] {
  const names = Math.max(...lines.map(({ name }) => textWidth(name ?? '')))
  return lines.flatMap((line) => rowsOf(line, style, names))
}

/**
 * Renders a line, and below it the text that replaces it. Defined names take `nameWidth` columns.
 *
 *     ▌ 4   wait for a majority        [off]
 *     ▌   ✗ go on after one reply
 */
export function rowsOf(line: ShownLine, { width, isPlayed, tag }: LineStyle, nameWidth = 0): Line[] {
  const bar = barOf(line)
  const margin = [...bar, ...marginOf(line, nameWidth)]
  const indent = padLine(bar, lineWidth(margin))
  const label = tag(line)
  const rows = wrapSpans(textOf(line, isPlayed), width - roomFor(label), { first: margin, rest: indent })
  const lastRow = justify(rows.at(-1) ?? [], label.length > 0 ? label : nodeNames(line), width)
  const own = [...rows.slice(0, -1), lastRow]
  if (!line.instead) return own

  const cross = [...padLine(bar, lineWidth(margin) - 2), ...toned('fault', '✗ ')]
  const replacement = cardText(line.instead, 'fault', 'fault')
  return [...own, ...wrapSpans(replacement, width, { first: cross, rest: indent })]
}

/** Returns the color of a line's bar and number. */
function markerTone(line: ShownLine): Tone {
  if (!isLit(line)) return 'dim'
  if (line.instead !== null) return 'fault'
  if (line.isSkipped) return 'warn'
  return line.isDecisive ? 'good' : 'accent'
}

function barOf(line: ShownLine): Line {
  if (!isLit(line)) return plain(' ')
  return toned(markerTone(line), line.isSkipped ? '╎' : '▌')
}

/** Renders what stands between the bar and the text: the line's number, or the name that it defines. */
function marginOf(line: ShownLine, nameWidth: number): Line {
  const { number, name, isHeading } = line
  return [
    ...toned(markerTone(line), String(number ?? '').padStart(2)),
    ...plain(isHeading ? ' ' : '   '),
    ...(name === null ? [] : [...padLine(toned('code', name), nameWidth), ...plain('  ')]),
  ]
}

function textOf(line: ShownLine, isPlayed: boolean): Line {
  if (line.instead !== null) return cardText(line.text, 'struck', 'struck')
  const tones = line.isHeading ? HEADING_TONES : BODY_TONES
  const isDim = line.isSkipped || (isPlayed && !isLit(line) && line.control === null)
  const text = isDim ? cardText(line.text, tones.dim, tones.dim) : cardText(line.text, tones.usual)
  return [...text, ...cardText(skippedNote(line), 'warn')]
}

/** A lit heading names the nodes that ran its block. */
function nodeNames(line: ShownLine): Line {
  const hasRun = line.isHeading && isLit(line) && !line.isSkipped
  return hasRun ? toned('accent', line.nodes.toSorted().join(' ')) : []
}

function roomFor(tag: Line): number {
  return tag.length === 0 ? 0 : lineWidth(tag) + 2
}

/** A card's text isn't Markdown: only backticks have a meaning. */
export function cardText(text: string, tone: Tone, code: Tone = 'code'): Line {
  return text.split('`').flatMap((part, i) => (part === '' ? [] : toned(i % 2 === 0 ? tone : code, part)))
}
