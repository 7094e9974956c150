/** Fits an algorithm card into a figure: as a column beside it, or as a quotation in plain text. */

import { t } from '../../../src/core/base/text/language.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import {
  blocksAt,
  type FigureAlgorithm,
  isAtStake,
  numberOfSwitch,
  type ShownBlock,
  type ShownLine,
} from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { brokenRules } from '../../../src/core/draw/algorithm/algorithmWords.ts'
import { stackBlocks } from '../../../src/core/draw/pictures/cells.ts'
import { cutLine, textWidth } from '../../../src/core/draw/wrap.ts'
import type { Setting } from '../../../src/lessons/format/figure/controls.ts'
import { CORRECT } from '../../../src/lessons/format/figure/parseControls.ts'
import { type ControlPanel, digitOf } from '../figure/controlLines.ts'
import type { Figure } from '../figure/describeFigure.ts'
import { blockLines, cardText, type LineStyle, naturalWidth, rowsOf } from './algorithmLines.ts'
import { type PlayedCard, windowLines } from './cardWindow.ts'

/** The room beside a heading for the names of the nodes that ran it. */
const NODE_NAMES_WIDTH = 8
/** A page that scrolls to the lit lines shows this many rows after them. */
const ROWS_BELOW_LIT = 3

/** Returns null if the run lights no card, as after a learner has changed the cell's protocol. */
export function cardOf({ algorithm }: Figure, run: FigureRun): FigureAlgorithm | null {
  return run.algorithm === undefined || run.steps.length === 0 ? null : (algorithm ?? null)
}

/** Without a `panel`, the card has no switches, and only marks the lines that are struck out. */
export function playedCard(
  card: FigureAlgorithm,
  run: FigureRun,
  index: number,
  panel?: ControlPanel,
): PlayedCard {
  const tag = ({ control, instead }: ShownLine): Line => {
    if (control !== null && panel !== undefined) return switchTag(panel, control)
    return instead === null ? [] : toned('fault', `[${t('off')}]`)
  }
  return { title: card.algorithm.title, blocks: blocksAt(card, run, index), tag }
}

/** Both positions of a switch take the same room, so that its line wraps in the same way. */
function switchTag(panel: ControlPanel, control: number): Line {
  const isOn = panel.setting[control] === CORRECT
  const label = (word: string): string => (panel.hasDigits ? word : `[${word}]`)
  const on = label(t('on'))
  const off = label(t('off'))
  const text = isOn ? on : off
  const padding = Math.max(textWidth(on), textWidth(off)) - textWidth(text)
  const tone = isOn ? 'good' : 'fault'
  return [...plain(' '.repeat(padding)), ...digitOf(panel, control), ...toned(tone, text)]
}

/** Returns the width that the card needs beside a figure, with some room for the names of nodes. */
export function columnWidth({ blocks, tag }: PlayedCard): number {
  return naturalWidth(blocks, (line) => (line.isHeading ? plain(' '.repeat(NODE_NAMES_WIDTH)) : tag(line)))
}

/** Renders the most detailed form of the card that fits `height`. */
export function columnLines(card: PlayedCard, width: number, height: number): Line[] {
  const style = { width, isPlayed: true, tag: card.tag }
  const title = cutLine([...plain(' '), ...cardText(card.title, 'strong')], width)
  const blocks = card.blocks.map((block) => blockLines(block, style))
  const outline = (isOpen: (block: ShownBlock) => boolean): Line[] =>
    card.blocks.flatMap((block) => outlineLines(block, isOpen(block), style))
  const forms = [
    () => stackBlocks(blocks),
    () => blocks.flat(),
    () => outline(() => true),
    () => outline(({ isUsed }) => isUsed),
    () => outline(({ isFocus, lines }) => isFocus || lines.some(isAtStake)),
  ]
  for (const form of forms) {
    const lines = [title, ...form()]
    if (lines.length <= height) return lines
  }
  // The figure's switch sits on its line, so a column can't do without that.
  return windowLines(card, width, height, () => true)
}

/** An outline has only the definitions that are at stake, and only the heading of a block that isn't open. */
function outlineLines(block: ShownBlock, isOpen: boolean, style: LineStyle): Line[] {
  if (block.isDefinitions) return block.lines.filter(isAtStake).flatMap((line) => rowsOf(line, style))
  if (isOpen) return blockLines(block, style)
  const heading = block.lines[0]!
  return rowsOf({ ...heading, text: `${heading.text} …` }, style)
}

/** Returns the row of a column from which a page shows its lit lines, which are those that start with a bar. */
export function firstRowOf(column: readonly Line[], height: number): number {
  const hasBar = ([first]: Line): boolean => /^\S/.test(first?.text ?? '')
  const endsWithLitLines = column.findLastIndex(hasBar) + 1 + ROWS_BELOW_LIT - height
  return Math.max(0, Math.min(column.findIndex(hasBar), endsWithLitLines))
}

/** Text quotes only the lines that the run breaks. */
export function brokenRulesOf(figure: Figure, run: FigureRun): string[] {
  const card = cardOf(figure, run)
  return card === null ? [] : brokenRules(blocksAt(card, run, run.rest))
}

/** Says what a control does to its line, or returns null if it has no numbered line. */
export function switchLabel(card: FigureAlgorithm, setting: Setting, control: number): string | null {
  const number = numberOfSwitch(card, control)
  if (number === null) return null
  return setting[control] === CORRECT
    ? t('break line {number}', { number })
    : t('restore line {number}', { number })
}
