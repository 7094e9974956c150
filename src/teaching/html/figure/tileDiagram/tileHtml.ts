/** Renders the inside of a node's tile and of a client's pill. */

import { tn } from '../../../../core/base/text/language.ts'
import { type SceneClient, type SceneNode, termHue } from '../../../../core/base/views/scene.ts'
import { nameFont } from '../../../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../../../core/draw/svg/svgParts.ts'
import { textPixels } from '../../../../core/draw/svg/textPixels.ts'
import { badgeOf, entryWidth, replyText } from './survey.ts'
import { rowWidth, type TileShape } from './tileShape.ts'

/** The room for the ellipsis that stands for earlier entries. */
const ELLIPSIS = 14

/** The tile is highlighted if it differs from the one for `before`. */
export function nodeTile(
  node: SceneNode,
  before: SceneNode,
  shape: TileShape,
): { className: string; title: string; html: string } {
  const html = nodeHtml(node, shape)
  const changed = node !== before && html !== nodeHtml(before, shape) ? ' st-changed' : ''
  const values = node.values.filter(({ text }) => text !== '').map(({ column, text }) => `${column}: ${text}`)
  return {
    className: `st-node h-${node.mood === 'down' ? 'bad' : node.hue} st-${node.mood}${changed}`,
    title: [`${node.name} ${node.role}`.trim(), ...values].join('\n'),
    html,
  }
}

function nodeHtml(node: SceneNode, shape: TileShape): string {
  const badge = badgeOf(node)
  const role = shape.hasRole && node.role !== node.name ? node.role : ''
  const term = node.term === null ? '' : `<u>${escapeXml(node.term.text)}</u>`
  return [
    `<span class="st-head"><b${nameFont(node.name)}>${escapeXml(node.name)}</b> <span>${escapeXml(role)}</span> ${term}</span>`,
    badge === '' ? '' : `<span class="st-badge">${escapeXml(badge)}</span>`,
    shape.hasLog ? logHtml(node, shape.inner) : '',
    valuesHtml(node, shape),
  ].join('')
}

function valuesHtml({ values }: SceneNode, { lines, rows, inner }: TileShape): string {
  const filled = values.filter(({ text }) => text !== '').map(({ column }) => column)
  const hidden = filled.length > rows ? filled.length - rows + 1 : 0
  const columns = lines.size <= rows ? [...lines.keys()] : filled.slice(hidden)
  const html = columns.map((column) => {
    const { text = '', hue = 'plain' } = values.find((value) => value.column === column) ?? {}
    const dash = rowWidth(column, '') > inner ? '' : '<span>–</span>'
    const value = text === '' ? dash : `<b class="h-${escapeXml(hue)}">${escapeXml(text)}</b>`
    const isTall = text !== '' && rowWidth(column, text) > inner
    const look = isTall ? `class="st-row st-tall" style="--lines:${lines.get(column)}"` : 'class="st-row"'
    const size = Math.floor((120 * inner) / textPixels(column)) / 10
    const small = size < 12 ? ` style="font-size:${size}px"` : ''
    return `<span ${look}><span${small}>${escapeXml(column)}</span> ${value}</span>`
  })
  if (hidden > 0 && rows > 0) html.push(`<span class="st-row">${tn(hidden, '+{n} more', '+{n} more')}</span>`)
  return html.join('')
}

/** Shows the latest entries that fit, and always the last one. */
function logHtml({ log, logStart }: SceneNode, width: number): string {
  const entries = log ?? []
  const widths = entries.map((entry) => entryWidth(entry?.text ?? ''))
  let [first, used] = [entries.length, 0]
  while (first > 0 && (used === 0 || used + widths[first - 1]! + (first > 1 ? ELLIPSIS : 0) <= width + 2))
    used += widths[--first]!
  const cells = entries.slice(first).map((entry) => {
    if (!entry) return '<i class="st-hole"></i>'
    return `<i class="h-${termHue(entry.term ?? 1)}${entry.committed ? ' st-done' : ''}">${escapeXml(entry.text)}</i>`
  })
  const earlier = first > 0 || logStart > 1 ? '…' : ''
  return `<span class="st-log">${earlier}${cells.join('') || '<i class="st-hole"></i>'}</span>`
}

/** `client` is undefined before the first request. A `tall` pill has a line for the reply. */
export function clientHtml(name: string, client: SceneClient | undefined, isTall: boolean): string {
  const heading = `<b${nameFont(name)}>${escapeXml(name)}</b>`
  if (client === undefined) return heading
  const [request, reply] = [escapeXml(client.request), escapeXml(replyText(client.reply))]
  const lines = isTall ? [request, reply] : [client.reply === null ? `${request} …` : `${request}: ${reply}`]
  return heading + lines.map((line) => ` <span>${line}</span>`).join('')
}
