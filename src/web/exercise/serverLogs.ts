/** Draws the logs and values that a learner's servers describe, at one step of a failed check. */

import type { Scene } from '../../core/base/views/scene.ts'
import type { ClusterView } from '../../core/base/views/view.ts'
import { statusHue } from '../../core/draw/statusTerm.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { viewText } from '../../core/draw/text.ts'
import { logsHtml } from '../../teaching/html/figure/logsHtml.ts'
import { tableHtml } from '../../teaching/html/figure/tableHtml.ts'
import { el } from '../page/element.ts'

/** Marks the entries that have changed since `before`. */
export function serverLogs(board: ClusterView, before = board): HTMLElement {
  const logs = el('div', {
    role: 'img',
    innerHTML: logsHtml([before, board].map(sceneOf), 1, 0, board.focus),
  })
  logs.ariaLabel = viewText(board, { width: 10_000, sentences: true })
  return el('div', 'picture', logs, el('div', { innerHTML: valuesHtml(board) }))
}

function sceneOf(board: ClusterView): Scene {
  const nodes = board.nodes.map(({ name, up, leads, status, side, log, logStart }) => ({
    name,
    status,
    side,
    log,
    logStart,
    role: '',
    term: null,
    values: [],
    hue: statusHue(status),
    mood: up ? (leads ? ('leads' as const) : ('plain' as const)) : ('down' as const),
  }))
  return { timeMs: 0, nodes, clients: [], messages: [], cuts: [] }
}

function valuesHtml({ nodes }: ClusterView): string {
  const columns = [...new Set(nodes.flatMap(({ values }) => values.map(([column]) => column)))]
  if (columns.length === 0) return ''
  const cells = (texts: readonly string[]) => texts.map((text) => ({ html: escapeXml(text) }))
  const rows = nodes.map(({ name, values }) => [
    name,
    ...columns.map((one) => new Map(values).get(one) ?? ''),
  ])
  return tableHtml(cells(['', ...columns]), rows.map(cells))
}
