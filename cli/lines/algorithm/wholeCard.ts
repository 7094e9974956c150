/** Lays out a whole algorithm card, either in full or folded into its parts. */

import { tn } from '../../../src/core/base/text/language.ts'
import type { Algorithm } from '../../../src/core/base/views/algorithm.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { type ShownBlock, wholeBlocks } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { coreOf, foldedParts, type ShownPart } from '../../../src/core/draw/algorithm/algorithmParts.ts'
import { conventionsNote, footnotesOf } from '../../../src/core/draw/algorithm/algorithmWords.ts'
import { plainInline } from '../../../src/core/draw/markdown/inlineSpans.ts'
import { beside, padLine, stackBlocks } from '../../../src/core/draw/pictures/cells.ts'
import { justify, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { blockLines, cardText, type LineStyle, naturalWidth } from './algorithmLines.ts'
import type { PlayedCard } from './cardWindow.ts'

const COLUMN_GAP = 4

/** Starts the `href` of a part's name, which the cursor can select. Its index in `foldedParts` follows. */
export const PART_LINK = 'part:'

interface Fold {
  readonly isOpen: boolean
  readonly href: string
}

/** Renders the core, if the card has one, and then every line. */
export function wholeAlgorithmLines(
  algorithm: Algorithm,
  width: number,
  tag: LineStyle['tag'] = () => [],
): Line[] {
  const core = coreOf(algorithm)
  if (core.length === 0) return framed(algorithm, bodyLines(wholeBlocks(algorithm), width, tag), width)
  const rows = core.flatMap((part) => partRow(part, core, width))
  const bodies = foldedParts(algorithm).map(({ blocks }) => bodyLines(blocks, width, tag))
  return framed(algorithm, stackBlocks([rows, ...bodies]), width)
}

/** Renders a row for each of `foldedParts`, and below it the part's lines if it is open. */
export function foldedAlgorithmLines(
  algorithm: Algorithm,
  openParts: readonly boolean[],
  width: number,
  tag: LineStyle['tag'],
): Line[] {
  const rows = foldedParts(algorithm).flatMap((part, i, all) => {
    const row = partRow(part, all, width, { isOpen: openParts[i] === true, href: PART_LINK + i })
    if (!openParts[i]) return withBreakableCount(row, part, width, tag)
    const gapBelow = i < all.length - 1 ? [[]] : []
    return [...row, [], ...bodyLines(part.blocks, width, tag), ...gapBelow]
  })
  return framed(algorithm, rows, width)
}

/** Ends the rows of a closed part with the number of tagged lines that it hides. */
function withBreakableCount(
  rows: Line[],
  { blocks }: ShownPart,
  width: number,
  tag: LineStyle['tag'],
): Line[] {
  const { length } = blocks.flatMap(({ lines }) => lines).filter((line) => tag(line).length > 0)
  if (length === 0) return rows
  const count = toned('dim', tn(length, '{n} line to break', '{n} lines to break'))
  const last = rows.at(-1)!
  const hasRoom = lineWidth(last) + 2 + lineWidth(count) <= width
  return hasRoom ? rows.with(-1, justify(last, count, width)) : [...rows, justify([], count, width)]
}

/**
 * Renders only the title and the lines, or returns null if they don't fit. If `height` allows no gaps between the
 * blocks, a rule after each heading separates them.
 */
export function bareAlgorithmLines(card: PlayedCard, style: LineStyle, height: number): Line[] | null {
  const title = wrapSpans([...plain(' '), ...cardText(card.title, 'strong')], style.width)
  const blocks = card.blocks.map((block) => blockLines(block, style))
  const ruled = blocks.flatMap(([heading = [], ...rest]) => [withRule(heading, style.width), ...rest])
  const forms = [stackBlocks(blocks), ruled].map((body) => [...title, ...body])
  return forms.find(({ length }) => length <= height) ?? null
}

function withRule(line: Line, width: number): Line {
  const length = width - lineWidth(line) - 1
  return length > 0 ? [...line, ...toned('dim', ` ${'─'.repeat(length)}`)] : line
}

/** Adds the title and the footnotes. */
function framed(algorithm: Algorithm, body: Line[], width: number): Line[] {
  const notes = [...footnotesOf(algorithm), ...conventionsNote(algorithm).map(plainInline)]
  const footnotes = notes.flatMap((text) => wrapSpans(cardText(text, 'dim'), width))
  const title = wrapSpans(cardText(algorithm.title, 'strong'), width)
  return stackBlocks([title, body, ...(footnotes.length === 0 ? [] : [footnotes])])
}

/** Renders a part's numbers, aligned with those of `all` parts, and then its name and sentence. */
function partRow(part: ShownPart, all: readonly ShownPart[], width: number, fold?: Fold): Line[] {
  const marker = fold === undefined ? ' ' : fold.isOpen ? '▾ ' : '▸ '
  const numbers = part.range.padEnd(Math.max(...all.map(({ range }) => range.length)) + 1)
  const margin = toned('dim', marker + numbers)
  const name = cardText(part.name, 'strong').map((span) => ({ ...span, ...(fold && { href: fold.href }) }))
  if (part.summary === '') return [[...margin, ...name]]
  const indents = { first: [...margin, ...name, ...plain('  ')], rest: padLine([], lineWidth(margin)) }
  return wrapSpans(cardText(part.summary, 'plain'), width, indents)
}

/** Renders the definitions, and then the handlers, in two columns if that wraps no line. */
function bodyLines(blocks: readonly ShownBlock[], width: number, tag: LineStyle['tag']): Line[] {
  const definitions = blocks.filter(({ isDefinitions }) => isDefinitions)
  const handlers = blocks.filter(({ isDefinitions }) => !isDefinitions)
  const style = { width: Math.min(width, naturalWidth(handlers, tag)), isPlayed: false, tag }
  const drawn = handlers.map((block) => blockLines(block, style))
  // The cursor selects a row, so that can have only one link.
  const hasLinks = drawn.flat(2).some(({ href }) => href !== undefined)
  const hasTwoColumns = drawn.length > 1 && !hasLinks && 2 * style.width + COLUMN_GAP <= width
  return stackBlocks([
    ...definitions.map((block) => blockLines(block, { ...style, width })),
    ...(hasTwoColumns ? [beside(halves(drawn).map(stackBlocks), COLUMN_GAP)] : drawn),
  ])
}

/** Splits blocks into two columns of about the same height, or leaves one if there is nothing to split. */
function halves(blocks: readonly Line[][]): Line[][][] {
  const total = blocks.flat().length
  const middle = blocks.findIndex((block, i) => {
    const rowsAbove = blocks.slice(0, i).flat().length
    return rowsAbove + block.length / 2 > total / 2
  })
  return middle < 1 ? [[...blocks]] : [blocks.slice(0, middle), blocks.slice(middle)]
}
