/** Draws tables and the pictures of state that have a shared renderer, for lessons and for the player. */

import { t } from '../../../core/base/text/language.ts'
import type {
  FieldsPicture,
  LogsPicture,
  NodeLog,
  StatePicture,
} from '../../../core/base/views/statePicture.ts'
import type { Span } from '../../../core/base/views/view.ts'
import { comparedWords } from '../../../core/draw/pictures/fieldsPicture.ts'
import { statusHue, statusLetter } from '../../../core/draw/statusTerm.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { crowdsHtml } from '../idea/crowdsHtml.ts'
import { gridHtml } from '../idea/gridHtml.ts'
import { placementHtml } from '../idea/placementHtml.ts'
import { treeHtml } from '../idea/treeHtml.ts'
import { lanesHtml } from './lanesHtml.ts'
import { type GridLog, logColumns, logGridHtml, logKeyHtml } from './logGrid.ts'
import { votesHtml } from './quorumsHtml.ts'
import { tableHtml } from './tableHtml.ts'

/** Returns whether `pictureHtml` draws a picture. The others only have an SVG renderer. */
export function hasHtml(picture: StatePicture): boolean {
  return picture.shape !== 'spans' || picture.lanes.length > 0
}

export function pictureHtml(picture: StatePicture): string {
  switch (picture.shape) {
    case 'logs':
      return pointsHtml(picture)
    case 'votes':
      return votesHtml(picture)
    case 'fields':
      return fieldsHtml(picture)
    case 'spans':
      return lanesHtml(picture, null)
    case 'tree':
      return treeHtml(picture)
    case 'grid':
      return gridHtml(picture)
    case 'crowds':
      return crowdsHtml(picture)
    case 'placement':
      return placementHtml(picture)
  }
}

/** No more columns than this are ever shown. */
const MAX_COLUMNS = 9

/** The points stand side by side if they fit. */
function pointsHtml({ points }: LogsPicture): string {
  const grids = points.map(({ logs }) => logs.map(gridLog))
  const logs = grids.flat()
  if (logs.length === 0) return ''
  const columns = logColumns(logs, logs)
  const marked = logs.flatMap(({ start, entries }) =>
    entries.flatMap((one, i) => (one?.mark ? [start + i] : [])),
  )
  const focus = Math.min(columns.last, ...marked)
  const { first, last, widthAt } = columns
  const widths = Array.from({ length: Math.min(last - first + 1, MAX_COLUMNS) }, (_, i) => widthAt(first + i))
  const least = widths.reduce((sum, width) => sum + width + 5, 90)
  const entries = logs.flatMap((log) => log.entries).filter((entry) => entry !== null)
  const parts = points.map(
    ({ name }, p) => `<div><b>${escapeXml(name)}</b>${logGridHtml(grids[p]!, columns, focus)}</div>`,
  )
  const all = `<div class="log-points" style="--least:${least}px">${parts.join('')}</div>`
  return `<div class="logs">${all}${logKeyHtml(entries, columns.letter)}</div>`
}

function gridLog({ node, up, leads, status = '', start, entries }: NodeLog): GridLog {
  return {
    name: node,
    status,
    start,
    mood: up ? (leads ? 'leads' : 'plain') : 'down',
    hue: statusHue(status),
    letter: statusLetter(status),
    entries: entries.map((one) => one && { ...one, mark: one.fate === 'kept' ? undefined : one.fate }),
  }
}

/** Only the values that have changed, or that differ between nodes, stand out. */
function fieldsHtml(picture: FieldsPicture): string {
  const { points, rows } = picture
  const wordHtml = ({ text, tone }: Span): string =>
    tone === 'plain' ? escapeXml(text) : `<mark class="h-warn">${escapeXml(text)}</mark>`
  if (rows.length === 0) return `<p class="dim">${escapeXml(t('No node has any state.'))}</p>`
  const cells = rows.map(({ node, field, values }, r) => [
    rows[r - 1]?.node === node ? '' : `<b>${escapeXml(node)}</b>`,
    `<span class="dim">${escapeXml(field)}</span>`,
    ...values.map((value, p) => {
      const text = escapeXml(value ?? '·')
      if (p === 0) return comparedWords(picture, r).map(wordHtml).join('')
      return value === values[p - 1]
        ? `<span class="dim">${text}</span>`
        : `<mark class="h-warn">${text}</mark>`
    }),
  ])
  const headings = ['', '', ...points].map((name) => ({ html: escapeXml(name) }))
  return tableHtml(
    headings,
    cells.map((row) => row.map((html) => ({ html }))),
    'fields',
  )
}
