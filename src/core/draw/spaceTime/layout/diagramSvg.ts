/** Draws a laid-out space-time diagram as it stands after a step. */

import { t } from '../../../base/text/language.ts'
import type { Arrow, Note } from '../../../base/views/spaceTime.ts'
import { nameFont } from '../../svg/nameFont.ts'
import { escapeXml } from '../../svg/svgParts.ts'
import { arrowText, FATE_HUES } from '../spaceTimeWords.ts'
import {
  type DiagramLayout,
  hasSign,
  type Label,
  LINE,
  LOOP,
  type Path,
  SIGN,
  textLabel,
} from './diagramLayout.ts'
import { along, boundsOf, heading, lengthOf, type Point, type Segment } from './geometry.ts'

const DOT_RADIUS = 2.5
/** How much of its way a message in flight has come. It doesn't grow, so that stepping moves nothing. */
const IN_FLIGHT = 0.8

/** The paths of a clock, a cross and an exclamation mark. */
const SIGNS: { readonly [kind in Note['kind']]?: string } = {
  timer: 'a4.5 4.5 0 1 0 .1 0m0 2v2.8h2.2',
  crash: 'm-3.5 1l7 7m0 -7l-7 7',
  violation: 'v6m0 1.5v2',
}

/** The times of the step that is shown, which stands out. */
export interface Step {
  readonly at: number
  readonly since: number
}

const END: Step = { at: Number.POSITIVE_INFINITY, since: Number.POSITIVE_INFINITY }

const tenths = (value: number): number => Math.round(value * 10) / 10
const xy = ({ x, y }: Point): string => `${tenths(x)} ${tenths(y)}`
const dot = ({ x, y }: Point): string => `<circle cx="${tenths(x)}" cy="${tenths(y)}" r="${DOT_RADIUS}"/>`
const line = ({ a, b }: Segment, look: string): string => `<path class="${look}" d="M${xy(a)}L${xy(b)}"/>`

/** If `height` is less than the layout's, the picture scrolls to the step. Without a step, it shows the whole run. */
export function diagramSvg(layout: DiagramLayout, height: number, step: Step = END): string {
  const { at } = step
  const { axis, top, width } = layout
  const front = Math.max(
    top,
    ...[...layout.fronts].filter(([time]) => time <= at).map(([, reached]) => reached),
  )
  const shift = Math.round(Math.max(0, Math.min(layout.height - height, front + 30 - height)))
  const upper = shift === 0 ? top : top + LINE + 3
  const isInView = (label: Label): boolean => {
    const { y, h } = boundsOf(label)
    return y >= upper + shift && y + h <= shift + height
  }
  const bars = layout.bars
    .filter(({ period }) => period.from <= at)
    .map(({ a, b, period: { kind, to } }) => {
      const end =
        to !== null && to <= at ? b : { ...b, [axis]: Math.max(a[axis], Math.min(b[axis], front + 4)) }
      // The dashes of a node that is down replace its lifeline.
      return (kind === 'down' ? line({ a, b: end }, 'sd-gap') : '') + line({ a, b: end }, `sd-${kind}`)
    })
  const body = [
    ...layout.bands.map(
      ({ x, y, w, h }) =>
        `<rect class="sd-band" x="${x}" y="${tenths(y)}" width="${w}" height="${tenths(h)}" rx="6"/>`,
    ),
    ...layout.lanes.map((lane) => line(lane, 'sd-lane')),
    ...bars,
    ...layout.rules
      .filter(({ note }) => note.at <= at)
      .map((rule) =>
        line(rule, `${rule.note.kind === 'violation' ? 'sd-bar' : 'sd-rule'} h-${rule.note.hue}`),
      ),
    ...layout.paths.filter(({ arrow }) => arrow.sent <= at).map((path) => arrowSvg(path, step)),
    ...layout.dots.filter((one) => one.at <= at).map(dot),
    ...layout.labels
      .filter((label) => label.at <= at && isInView(label))
      .map((label) => labelSvg(label, step)),
  ]
  const names = layout.labels.filter(({ y }) => y < top).map((label) => labelSvg(label, step))
  if (height === layout.height) return [...body, ...names].join('')
  const window = `y="${upper}" height="${height - upper}" viewBox="0 ${upper + shift} ${width} ${height - upper}"`
  const edge =
    shift === 0
      ? ''
      : `<text class="h-plain" x="${width / 2}" y="${top + 11}">${escapeXml(t('↑ earlier steps'))}</text>`
  return `<svg ${window}>${body.join('')}</svg>${edge}${names.join('')}`
}

function hasEnded({ ended }: Arrow, { at }: Step): boolean {
  return ended !== null && ended <= at
}

/** A message shows its fate only once it has met it. */
function arrowLook(arrow: Arrow, step: Step, own?: string): string {
  const isNow = (arrow.ended !== null && hasEnded(arrow, step) ? arrow.ended : arrow.sent) > step.since
  const hue = (hasEnded(arrow, step) ? FATE_HUES[arrow.fate] : null) ?? own ?? (isNow ? 'c0' : 'plain')
  return `h-${hue}${isNow ? ' sd-now' : ''}`
}

/** A message in flight is dashed, and lies on the line that it will complete. */
function arrowSvg(path: Path, step: Step): string {
  const { arrow } = path
  const isOver = hasEnded(arrow, step)
  const isLost = isOver && arrow.fate === 'lost'
  const isWhole = isOver || arrow.ended === null || arrow.fate === 'lost'
  const { curve, tip, direction } = shaftOf(path, isWhole ? 1 - DOT_RADIUS / lengthOf(path) : IN_FLIGHT)
  const { x: dx, y: dy } = direction
  const back = (far: number, side: number): string =>
    xy({ x: tip.x - far * dx + side * dy, y: tip.y - far * dy - side * dx })
  const head = isLost
    ? `<path class="sd-cross" d="M${xy(tip)}m-4 -4l8 8m0 -8l-8 8"/>`
    : `<path${isOver ? ' class="sd-head"' : ''} d="M${back(8, 3.2)}L${xy(tip)}L${back(8, -3.2)}"/>`
  const look = isLost || !isOver ? ' class="sd-dashed"' : ''
  const shaft = `<path${look} d="M${xy(path.a)}${curve}${back(3, 0)}"/>`
  return `<g class="${arrowLook(arrow, step, path.hue)}">${dot(path.a)}${shaft}${head}</g>`
}

/** Describes the first `share` of an arrow. `curve` is its SVG command, without the end point. */
function shaftOf(path: Path, share: number): { curve: string; tip: Point; direction: Point } {
  const { a, b, bow } = path
  if (a.x === b.x) {
    const turns = [a, b].map(({ x, y }) => xy({ x: x + LOOP, y }))
    return { curve: `C${turns.join(' ')} `, tip: { x: b.x + DOT_RADIUS, y: b.y }, direction: { x: -1, y: 0 } }
  }
  const control = bow && { x: a.x + (share * (b.x - a.x)) / 2, y: a.y + share * bow * (b.y - a.y) }
  return {
    curve: control ? `Q${xy(control)} ` : 'L',
    tip: along(path, share),
    direction: heading(path, share),
  }
}

function labelSvg(label: Label, step: Step): string {
  const { note, arrow, w, h, tilt } = label
  const isOpen = arrow !== undefined && arrow.ended !== null && !hasEnded(arrow, step)
  const lines =
    isOpen && arrowText(arrow) !== arrow.label.text ? textLabel(arrow.label.text, 0, w, w).lines : label.lines
  const indent = note && hasSign(note) ? SIGN : 0
  // The name of a variable is lighter than its value.
  let name = note?.name?.text.length ?? 0
  const texts = lines.map((text, i) => {
    const [light, rest] = [text.slice(0, name), text.slice(name)].map(escapeXml)
    name = Math.max(0, name - text.length - 1)
    const y = (h - lines.length * LINE) / 2 + i * LINE + 11
    return `<text x="${(w + indent) / 2}" y="${y}"${nameFont(text)}>${light && `<tspan>${light}</tspan>`}${rest}</text>`
  })
  const sign = `M9.5 ${h / 2 - 4.5}${note && SIGNS[note.kind]}`
  const look = note
    ? `sd-note sd-${note.kind} h-${note.hue}${note.at > step.since ? ' sd-now' : ''}`
    : arrow
      ? `sd-label ${arrowLook(arrow, step, label.hue)}`
      : label.look
  const back = note || label.isOpaque ? `<rect width="${w}" height="${h}" rx="5"/>` : ''
  const turn = tilt ? `rotate(${tenths((Math.asin(tilt.y) * 180) / Math.PI)} ${w / 2} ${h / 2})` : ''
  return `<g class="${look}" transform="translate(${xy(label)})${turn}">${back}${indent ? `<path d="${sign}"/>` : ''}${texts.join('')}</g>`
}
