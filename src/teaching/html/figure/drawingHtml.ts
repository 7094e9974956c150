/** Renders a declared drawing as a figure of a page, or as an SVG file. */

import { lineText } from '../../../core/base/views/view.ts'
import type { DeclaredDrawing, Flow } from '../../../core/draw/declared/declaredDrawing.ts'
import { drawingSentences, figureName } from '../../../core/draw/declared/drawingSentences.ts'
import { isCorner, type Point } from '../../../core/draw/declared/flowGrid.ts'
import { type FlowLayout, type FlowPart, layOutFlow } from '../../../core/draw/declared/layOutFlow.ts'
import { withLiteralColors } from '../../../core/draw/svg/literalColors.ts'
import { nameFont } from '../../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import FLOW_STYLE from '../styles/flow.css' with { type: 'text' }
import { lanesHtml } from './lanesHtml.ts'
import { PALETTE_STYLE } from './palette.ts'
import { MIN_ZOOM } from './tileDiagramHtml.ts'

/** The size of a layout's cell in pixels. */
const [CELL, ROW] = [7, 16]
/** The columns that a phone and the text column have room for. */
const [NARROW, WIDE] = [46, 92]
/** The width in pixels from which a page shows the wide layout. */
export const WIDE_FLOW = WIDE * CELL

/** The picture is followed by its sentences, which only a screen reader presents. */
export function drawingHtml(drawing: DeclaredDrawing): string {
  const { id, number, caption, picture } = drawing
  const label = number === null ? '' : `<span>${escapeXml(figureName(drawing))}</span> `
  const body = picture.shape === 'flow' ? flowHtml(picture) : lanesHtml(picture, null)
  const words = drawingSentences(drawing).map(escapeXml).join('<br>')
  return [
    `<figure class="fig" id="drawing-${escapeXml(id)}"><figcaption>${label}${escapeXml(caption)}</figcaption>`,
    `${body}<p class="${body === '' ? 'flow' : 'drawing-words'}">${words}</p></figure>\n`,
  ].join('')
}

/** Returns nothing if the arrows can't be routed. A flow that is too wide in both orientations shrinks, and then scrolls. */
function flowHtml(flow: Flow): string {
  const wide = layOutFlow(flow, WIDE) ?? layOutFlow(flow, 3 * WIDE)
  if (wide === null) return ''
  const narrow = layOutFlow(flow, NARROW) ?? layOutFlow(flow, (NARROW + WIDE) / 2) ?? wide
  const shrinks = `height:auto;max-width:max(100%,${narrow.width * CELL * MIN_ZOOM}px)`
  const svgs =
    svgOf(wide, 'class="flow-wide" aria-hidden="true"') +
    svgOf(narrow, `class="flow-narrow" aria-hidden="true" style="${shrinks}"`)
  return `<div class="flow"${narrow.width > NARROW ? ' tabindex="0"' : ''}>${svgs}</div>`
}

/** Returns a file with its own colors, or null if the arrows can't be routed. */
export function flowSvgFile(flow: Flow, title: string): string | null {
  const layout = layOutFlow(flow, WIDE) ?? layOutFlow(flow, 3 * WIDE)
  const style = `:root{--ink:#1f2430;--dim:#5d6572;--back:#fff}\n${PALETTE_STYLE}\n${FLOW_STYLE}`
  const paper = '<rect width="100%" height="100%" style="fill:var(--back);fill-opacity:1;stroke:none"/>'
  const head = `<title>${escapeXml(title)}</title><style>${style}</style>${paper}`
  const attributes = 'xmlns="http://www.w3.org/2000/svg" class="flow" role="img"'
  return layout && `${withLiteralColors(svgOf(layout, attributes, head))}\n`
}

function svgOf({ width, height, parts, arrows }: FlowLayout, attributes: string, head = ''): string {
  const size = `width="${width * CELL}" height="${height * ROW}" viewBox="0 0 ${width * CELL} ${height * ROW}"`
  return `<svg ${attributes} ${size}>${head}${arrows.map((one) => arrowSvg(one, parts)).join('')}${parts.map(partSvg).join('')}</svg>`
}

const pixelsOf = ({ x, y }: Point): string => `${(x + 0.5) * CELL} ${(y + 0.5) * ROW}`

function arrowSvg(
  { arrow, side, path: cells }: FlowLayout['arrows'][number],
  parts: readonly FlowPart[],
): string {
  const { sign, hue } = arrow
  // The middle of a box with an even number of rows lies between two cells.
  const isAboveMiddle = ({ kind, y, height }: FlowPart): boolean =>
    (kind === 'box' || kind === 'note') && cells.every((cell) => cell.y === y + height / 2 - 1)
  const path = side === 0 && parts.some(isAboveMiddle) ? cells.map(({ x, y }) => ({ x, y: y + 0.5 })) : cells
  const head = (tip: Point, before: Point): string => {
    const [dx, dy] = [tip.x - before.x, tip.y - before.y]
    if (sign === '-x') return `M${pixelsOf(before)}m-4 -4l8 8m0 -8l-8 8`
    return `M${pixelsOf(tip)}m${-7 * dx - 4 * dy} ${-7 * dy - 4 * dx}l${6 * dx + 4 * dy} ${6 * dy + 4 * dx}l${4 * dy - 6 * dx} ${4 * dx - 6 * dy}`
  }
  const corners = [path[0]!, ...path.filter((_, i) => isCorner(path, i)), path.at(sign === '-x' ? -2 : -1)!]
  const heads =
    (sign === '--' ? '' : head(path.at(-1)!, path.at(-2)!)) + (sign === '<->' ? head(path[0]!, path[1]!) : '')
  return `<path class="h-${hue}" d="M${corners.map(pixelsOf).join('L')}${heads}"/>`
}

function partSvg({ kind, hue, isDown, lines, x, y, width, height }: FlowPart): string {
  // A border runs through the middle of its cells, but a label hides all of the line behind it.
  const inset = kind === 'label' ? 1 / 16 : 0.5
  const size = `width="${(width - 2 * inset) * CELL}" height="${(height - 2 * inset) * ROW}"`
  const rect = `<rect x="${(x + inset) * CELL}" y="${(y + inset) * ROW}" ${size} rx="9"/>`
  const texts = lines.map((line, i) => {
    const look = line[0]?.tone === 'strong' && kind !== 'note' ? ' class="flow-title"' : ''
    const baseline = (y + (height - lines.length) / 2 + i) * ROW + 12.5
    return `<text x="${(x + width / 2) * CELL}" y="${baseline}"${look}${nameFont(lineText(line))}>${escapeXml(lineText(line))}</text>`
  })
  return `<g class="flow-${kind}${isDown ? ' flow-down' : ''} h-${hue}">${kind === 'note' ? '' : rect}${texts.join('')}</g>`
}
