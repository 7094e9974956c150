/** Renders a window on a figure's card: the lines that a step ran, cut down to a height. */

import { once } from '../../../src/core/base/once.ts'
import { tn } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import {
  hasRun,
  isAtStake,
  isLit,
  type ShownBlock,
  type ShownLine,
} from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { cutLine, lineWidth } from '../../../src/core/draw/wrap.ts'
import { cardText, type LineStyle, rowsOf } from './algorithmLines.ts'

/** A figure's card at one step. */
export interface PlayedCard {
  readonly title: string
  readonly blocks: readonly ShownBlock[]
  readonly tag: LineStyle['tag']
}

/**
 * Renders a rule with the title, and the lines that the step ran, or nothing if it ran none. If they exceed `height`, it
 * keeps the most telling ones, and the rule counts the others. The line that the figure breaks comes first if `isKept`.
 */
export function windowLines(
  card: PlayedCard,
  width: number,
  height = Number.POSITIVE_INFINITY,
  isKept: (broken: ShownLine) => boolean = isLit,
): Line[] {
  const { title, blocks, tag } = card
  const all = blocks.flatMap(({ lines }) => lines)
  const rows = new Map(all.map((line) => [line, once(() => rowsOf(line, { width, isPlayed: true, tag }))]))
  const render = (lines: readonly ShownLine[]): Line[] =>
    all.filter((line) => lines.includes(line)).flatMap((line) => rows.get(line)!())
  const groups = byImportance(blocks)
  const broken = brokenLines(all).filter(isKept)
  const shown = broken.length > 0 ? broken : (groups[0]?.slice(-1) ?? [])
  if (shown.length === 0) return []
  for (const group of groups) if (render([...shown, ...group]).length < height) shown.push(...group)
  const hidden = all.filter((line) => hasRun(line) && !shown.includes(line)).length
  return [titleRule(title, hidden, width), ...render(shown)]
}

/** Returns the only line at stake, or those that are struck out. */
function brokenLines(lines: readonly ShownLine[]): ShownLine[] {
  const atStake = lines.filter(isAtStake)
  return atStake.length === 1 ? atStake : atStake.filter(({ instead }) => instead !== null)
}

/**
 * Lists groups of lit lines that are shown whole or not at all. A step's sentence is about what came of it, so after the
 * line that decides come the last lit line of each block, starting with the last block. Then come their headings,
 * and only then the other lines.
 */
function byImportance(blocks: readonly ShownBlock[]): (readonly ShownLine[])[] {
  const lit = blocks.flatMap(({ lines }) => lines.filter(isLit))
  const withHeading = (line: ShownLine): ShownLine[] => {
    const { lines, isDefinitions } = blocks.find((block) => block.lines.includes(line))!
    return isDefinitions ? [line] : [lines[0]!, line].filter(isLit)
  }
  const outcomes = blocks.flatMap(({ lines }) => lines.findLast(isOutcome) ?? []).reverse()
  const telling = [...lit.filter(({ isDecisive }) => isDecisive), ...outcomes]
  return [...telling.map((line) => [line]), ...[...telling, ...lit.toReversed()].map(withHeading)]
}

/** An fsync only completes the line above it. */
function isOutcome(line: ShownLine): boolean {
  const onlySyncs = line.evidence.length > 0 && line.evidence.every(({ verb }) => verb === 'sync')
  return isLit(line) && !onlySyncs
}

function titleRule(title: string, hidden: number, width: number): Line {
  const start = cardText(`── ${title} `, 'dim', 'dim')
  const end = hidden === 0 ? [] : toned('dim', ` ${tn(hidden, '{n} more line ran', '{n} more lines ran')} ──`)
  const rule = toned('dim', '─'.repeat(Math.max(0, width - lineWidth(start) - lineWidth(end))))
  return cutLine([...start, ...rule, ...end], width)
}
