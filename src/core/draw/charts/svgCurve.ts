/** Draws a line chart as SVG. Lines differ in their dashes or markers too, so that it can be printed in gray. */
import type { CurveView } from '../../base/views/view.ts'
import { type Drawing, ROW, round, svgText } from '../svg/svgParts.ts'
import { axisName, layOutCurve, type Place, type PlacedLine, type Scale } from './curveLayout.ts'
import { layOutLegend } from './legendLayout.ts'
import { sansPixels, wrapSans } from './sansText.ts'
import { seriesClass } from './seriesColors.ts'

const [WIDTH, HEIGHT] = [600, 250]
const PIXELS_PER_TICK = 90
/** The distance from the vertical axis to its labels, which leaves room for a marker on the axis. */
const LABEL_GAP = 13
/** How far the grid lines reach below the horizontal axis, for the same reason. */
const TICK = 4
const DASHES = ['none', '7 3', '2 2.5', '9 3 2 3', '4 2', '14 3']
/** Each outline is drawn from the point that it marks. They differ in size, so that points that coincide all show. */
const MARKERS = [
  'm-2.6 0a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0',
  'm-4 -4h8v8h-8z',
  'm0 -6l5.5 9.5h-11z',
  'm0 -6l6 6l-6 6l-6 -6z',
  'm0 6l5.5 -9.5h-11z',
  'm-4 -4l8 8m0 -8l-8 8',
]
/** The length of the piece of a line that the legend shows. */
const SAMPLE = 28

/** Takes a translated view. */
export function svgCurve(view: CurveView, width = WIDTH): Drawing {
  const { x, y, lines } = layOutCurve(view, Math.max(2, Math.floor(width / PIXELS_PER_TICK)))
  const yName = view.y.name === '' ? [] : wrapSans(axisName(view.y), HEIGHT)
  const left =
    yName.length * ROW + Math.max(0, ...y.ticks.map(({ text }) => sansPixels(text))) + LABEL_GAP + 5
  const right = width - Math.max(8, sansPixels(x.ticks.at(-1)?.text ?? '') / 2)
  const [top, bottom] = [8, 8 + HEIGHT]
  const across = (share: number): number => round(left + share * (right - left))
  const up = (share: number): number => round(bottom - share * HEIGHT)
  const pixelsOf = (place: Place): string => `${across(place[0])} ${up(place[1])}`
  const xName = view.x.name === '' ? [] : wrapSans(axisName(view.x), right - left)
  const legendTop = bottom + TICK + (xName.length + 1) * ROW + 14
  const legend = svgLegend(view, lines, width, left)
  const body = [
    ...y.ticks.map(
      ({ at, text }) =>
        gridLine(`M${left} ${up(at)}H${right}`) + svgText(left - LABEL_GAP, up(at) + 4, text, 'plain', 'end'),
    ),
    svgHorizontalTicks(x, across, top, bottom + TICK),
    `<path class="s-dim" d="M${left} ${top}V${bottom}H${right}"/>`,
    ...xName.map((line, i) =>
      svgText((left + right) / 2, bottom + TICK + (i + 2) * ROW + 1, line, 'plain', 'middle'),
    ),
    `<g transform="rotate(-90)">`,
    ...yName.map((line, i) => svgText(-(top + bottom) / 2, 12 + i * ROW, line, 'plain', 'middle')),
    '</g>',
    ...lines.map((line) => svgLine(line, pathOf(line, pixelsOf), line.dots.map(pixelsOf))),
    `<g transform="translate(0 ${legendTop})">${legend.body}</g>`,
  ]
  return { width, height: legendTop + legend.height, body: body.join('') }
}

/** Draws grid lines from `top` to `bottom`, and below them the labels that don't collide. */
export function svgHorizontalTicks(
  { ticks }: Scale,
  across: (share: number) => number,
  top: number,
  bottom: number,
): string {
  let free = Number.NEGATIVE_INFINITY
  const parts = ticks.map(({ at, text }) => {
    const [x, half] = [across(at), sansPixels(text) / 2]
    const line = gridLine(`M${x} ${top}V${bottom}`)
    if (x - half < free) return line
    free = x + half + 2
    return line + svgText(x, bottom + ROW - 2, text, 'plain', 'middle')
  })
  return parts.join('')
}

function gridLine(path: string): string {
  return `<path class="rule" stroke-opacity=".6" d="${path}"/>`
}

function pathOf({ segments }: PlacedLine, pixelsOf: (place: Place) => string): string {
  let pen = ''
  const moves = segments.map((segment) => {
    const [from, to] = [pixelsOf(segment[0]), pixelsOf(segment[1])]
    const move = from === pen ? '' : `M${from}`
    pen = to
    return move + (move === '' && from === to ? '' : `L${to}`)
  })
  return moves.join('')
}

function svgLine({ group, dash }: PlacedLine, path: string, dots: readonly string[]): string {
  const markers = dots.map((dot) => `M${dot}${MARKERS[group % MARKERS.length]}`).join('')
  return [
    `<g class="${seriesClass(group)}" fill="none" stroke="currentColor" stroke-linejoin="round">`,
    path && `<path stroke-width="1.8" stroke-dasharray="${DASHES[dash % DASHES.length]}" d="${path}"/>`,
    markers && `<path stroke-width="1.3"${group === 0 ? ' fill="currentColor"' : ''} d="${markers}"/>`,
    '</g>',
  ].join('')
}

/** The legend starts below the vertical axis, which is at `left`, if it fits there. */
function svgLegend(view: CurveView, lines: readonly PlacedLine[], width: number, left: number): Drawing {
  const medium = {
    width,
    keyWidth: SAMPLE + 8,
    gap: width < WIDTH ? 10 : 20,
    measure: sansPixels,
    wrap: wrapSans,
  }
  const items = layOutLegend(view, medium)
  const used = Math.max(0, ...items.map(({ x, text = '' }) => x + sansPixels(text)))
  const indent = Math.max(0, Math.min(left, width - used))
  const body = items.map(({ x, row, text, series, right }) => {
    const [start, middle] = [round(indent + x), row * ROW + 9]
    const tone = series === null ? 'dim' : 'plain'
    if (right !== undefined) return svgText(indent + right, middle + 4, text!, tone, 'end')
    if (text !== undefined) return svgText(start, middle + 4, text, tone)
    const line = lines[series!]!
    const dots = line.dots.length > 0 ? [`${start + SAMPLE / 2} ${middle}`] : []
    return svgLine(line, `M${start} ${middle}h${SAMPLE}`, dots)
  })
  return { width, height: Math.max(0, ...items.map(({ row }) => row + 1)) * ROW, body: body.join('') }
}
