/** Draws a cluster as one table. Unlike a figure, it shows every log entry on a phone, because a problem needs them all. */

import { t } from '../../../core/base/text/language.ts'
import type { ClusterView } from '../../../core/base/views/view.ts'
import { statusLetter } from '../../../core/draw/statusTerm.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { entryHtml, logKeyHtml } from './logGrid.ts'
import { tableHtml } from './tableHtml.ts'

/** Takes a view from `sayView`. Returns null if it has a partition, a note or a snapshot, which a table can't show. */
export function boardHtml({ nodes, notes }: ClusterView): string | null {
  if (notes.length > 0 || nodes.some(({ side, logStart }) => side !== 0 || logStart !== 1)) return null
  const columns = [...new Set(nodes.flatMap(({ values }) => values.map(([column]) => column)))]
  const indexes = [...Array(Math.max(0, ...nodes.map(({ log }) => log?.length ?? 0))).keys()]
  const letter = statusLetter(nodes.find(({ up, log }) => up && log)?.status ?? '') ?? 'T'
  const rows = nodes.map(({ name, up, status, log, values }) => [
    `<b>${escapeXml(name)}</b> <small class="${up ? 'dim' : 'bad'}">${escapeXml(up ? status : t('down'))}</small>`,
    ...indexes.map((i) => (log?.[i] ? entryHtml(log[i], letter, log[i].committed ? '' : ' log-open') : '')),
    ...columns.map((column) => escapeXml(new Map(values).get(column) || '·')),
  ])
  const [headings, ...cells] = [
    ['', ...indexes.map((i) => String(i + 1)), ...columns.map(escapeXml)],
    ...rows,
  ].map((row) => row.map((html) => ({ html })))
  const entries = nodes.flatMap(({ log }) => log ?? []).filter((entry) => entry !== null)
  const key = entries.length === 0 ? '' : `<div class="logs">${logKeyHtml(entries, letter)}</div>`
  return tableHtml(headings!, cells, 'result board') + key
}
