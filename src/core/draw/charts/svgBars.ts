/** Draws a bar chart as SVG. */
import type { BarsView } from '../../base/views/view.ts'
import { type Drawing, fillOf, ROW, round, svgText } from '../svg/svgParts.ts'
import { amountsOf, type Bar, barExtent, groupIndex, headingAbove, noteOf } from './barFacts.ts'
import { type Scale, scaleFor } from './curveLayout.ts'
import { sansPixels, wrapSans } from './sansText.ts'
import { seriesClass } from './seriesColors.ts'
import { svgHorizontalTicks } from './svgCurve.ts'

const MAX_BAR_WIDTH = 420
/** The bars of a plot are shorter, so that their numbers fit beside them on a page. */
const MAX_PLOT_WIDTH = 300
const PITCH = ROW + 3
const GAP = 14
/** How much wider a heading may be than ordinary text. */
const BOLD = 1.1

/** Takes a translated view. With `width`, each label goes above its bar, so that the chart fits. */
export function svgBars(view: BarsView, width?: number): Drawing {
  return width === undefined ? wideBars(view) : narrowBars(view, width)
}

/** A whisker has no number of its own, so a chart with whiskers gets an axis. */
function scaleOf(view: BarsView): Scale {
  const [low, high] = barExtent(view)
  if (view.bars.some(({ range }) => range !== undefined))
    return scaleFor({ name: '', from: null, to: null }, [low, high], 4, true)
  return { ticks: [], place: (value) => (high === low ? 0 : (value - low) / (high - low)) }
}

function wideBars(view: BarsView): Drawing {
  const { bars } = view
  const scale = scaleOf(view)
  const isAligned = barExtent(view)[0] < 0 || bars.some(({ shown, range }) => shown ?? range)
  const length = isAligned ? MAX_PLOT_WIDTH : MAX_BAR_WIDTH
  const [amounts, notes] = [amountsOf(view), bars.map(noteOf)]
  const left =
    Math.max(widest(bars.map(({ label }) => label)), BOLD * widest(bars.map(({ group = '' }) => group))) + GAP
  const across = (share: number): number => round(left + share * length)
  const amountsEnd = left + length + GAP + widest(amounts)
  let y = -PITCH
  const rows = bars.map((bar, i) => {
    const heading = headingAbove(view, i)
    y += heading === undefined ? PITCH : 2 * PITCH
    const words = isAligned
      ? svgText(amountsEnd, y + 14, amounts[i]!, 'plain', 'end') +
        svgText(amountsEnd + GAP, y + 14, notes[i]!, 'dim')
      : svgText(across(scale.place(bar.value)) + 8, y + 14, `${amounts[i]}  ${notes[i]}`.trimEnd(), 'plain')
    return [
      heading === undefined ? '' : svgText(0, y - PITCH + 16, heading, 'strong'),
      svgText(left - GAP, y + 14, bar.label, 'plain', 'end'),
      svgBar(view, bar, (value) => across(scale.place(value)), y + 3, 14),
      words,
    ].join('')
  })
  const bottom = y + PITCH
  return {
    width: amountsEnd + GAP + widest(notes),
    height: bottom + (scale.ticks.length > 0 ? ROW : 0),
    body: svgHorizontalTicks(scale, across, 0, bottom) + rows.join(''),
  }
}

function narrowBars(view: BarsView, width: number): Drawing {
  const scale = scaleOf(view)
  const amounts = amountsOf(view)
  const inset = widest(scale.ticks.map(({ text }) => text)) / 2
  const across = (share: number): number => round(inset + share * (width - 2 * inset))
  let y = 0
  const write = (text: string, tone: 'plain' | 'strong'): string[] =>
    wrapSans(text, width - inset).map((line) => {
      y += ROW
      return svgText(inset, y - 5, line, tone)
    })
  const rows = view.bars.flatMap((bar, i) => {
    const heading = headingAbove(view, i)
    const texts = [
      ...(heading === undefined ? [] : write(heading, 'strong')),
      ...write(`${bar.label}: ${amounts[i]}  ${noteOf(bar)}`.trimEnd(), 'plain'),
    ]
    y += 16
    return [...texts, svgBar(view, bar, (value) => across(scale.place(value)), y - 16, 10)]
  })
  if (scale.ticks.length === 0) return { width, height: y, body: rows.join('') }
  const axis = `<path class="rule" d="M${across(0)} ${y}H${across(1)}"/>${svgHorizontalTicks(scale, across, y, y + 4)}`
  return { width, height: y + ROW + 4, body: rows.join('') + axis }
}

/** A whisker runs from the lowest value to the highest, and ends in an arrow if some are higher but unknown. */
function svgBar(
  view: BarsView,
  bar: Bar,
  xOf: (value: number) => number,
  top: number,
  height: number,
): string {
  const { value, range, tone = 'accent', isOpenEnded } = bar
  const length = value === 0 ? 0 : Math.max(1, Math.abs(xOf(value) - xOf(0)))
  const opacity = range === undefined ? '' : ' fill-opacity=".55"'
  const box = `x="${Math.min(xOf(0), xOf(value))}" y="${top}" width="${round(length)}" height="${height}"`
  const group = groupIndex(view, bar)
  const color =
    group === undefined ? `class="${fillOf(tone)}"` : `class="${seriesClass(group)}" fill="currentColor"`
  const rect = `<rect ${color} ${box}${opacity}/>`
  if (range === undefined || (range[0] === range[1] && !isOpenEnded)) return rect
  const end = isOpenEnded ? 'm-5 -4l5 4l-5 4' : 'm0 -4v8'
  const path = `M${xOf(range[0])} ${top + height / 2 - 4}v8m0 -4H${xOf(range[1])}${end}`
  return `${rect}<path class="s-plain" stroke-width="1.3" d="${path}"/>`
}

function widest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(sansPixels))
}
