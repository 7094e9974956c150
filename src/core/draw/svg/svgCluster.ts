/** Draws a cluster picture as SVG. It follows the text layout, and draws each log entry as a box. */
import type { ClusterView } from '../../base/views/view.ts'
import { type ClusterSpan, paintCluster } from '../paint/paintCluster.ts'
import { textWidth } from '../wrap.ts'
import { columnsIn, type Drawing, ROW, round, svgLines, svgText, textPixels } from './svgParts.ts'

const COLUMNS = 100
const HEIGHT = ROW + 7
const CHARACTER = textPixels(' ')

/** With `width`, the same contents continue in further blocks below. */
export function svgCluster(view: ClusterView, width?: number): Drawing {
  const rows = paintCluster(
    view,
    COLUMNS,
    width === undefined ? COLUMNS : Math.min(COLUMNS, columnsIn(width)),
  )
  return svgLines(rows, HEIGHT, svgSpan)
}

function svgSpan({ text, tone, entry }: ClusterSpan, x: number, y: number): string {
  const indent = text.length - text.trimStart().length
  if (indent === text.length) return ''
  const label = svgText(x + indent * CHARACTER, y + 17, text.trim(), tone)
  if (entry === undefined) return label
  const size = `width="${round(textWidth(text) * CHARACTER - 2)}" height="${HEIGHT - 4}"`
  const stroke = entry === 'committed' ? 'stroke-width="2"' : 'stroke-dasharray="3 3"'
  return `${label}<rect class="s-${tone}" x="${round(x + 1)}" y="${y + 2}" ${size} rx="4" ${stroke}/>`
}
