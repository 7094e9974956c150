/** Draws a tree as nested lists, with lines from each node to its children. */

import { sayLabel } from '../../../core/base/text/language.ts'
import { termHue } from '../../../core/base/views/scene.ts'
import type { TreePicture, TreeRow } from '../../../core/base/views/statePicture.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { markHtml } from '../figure/markHtml.ts'

export function treeHtml({ rows, violates }: TreePicture): string {
  const values = [...new Set(rows.map(({ value }) => value))].sort()
  const rowHtml = ({ depth, label, value, note, isByzantine }: TreeRow): string => {
    const look = `id-chip h-${termHue(1 + 2 * values.indexOf(value))}${depth > 1 ? ' id-faint' : ''}`
    const faults = [isByzantine && 'Byzantine', depth === 0 && violates !== null && `violates ${violates}`]
    return [
      `<span>${escapeXml(label)}</span>`,
      value && `<span class="${look}">${escapeXml(value)}</span>`,
      depth === 0 && violates !== null ? markHtml('violation') : '',
      ...faults.map((text) => (text ? `<small class="h-bad">${escapeXml(sayLabel(text))}</small>` : '')),
      note && `<small>${escapeXml(note)}</small>`,
    ].join('')
  }
  const items = rows.map((row, i) => {
    const rise = row.depth - (rows[i + 1]?.depth ?? 0)
    return `<li><div>${rowHtml(row)}</div>${rise < 0 ? '<ul>' : `</li>${'</ul></li>'.repeat(rise)}`}`
  })
  return `<div class="idea"><ul class="id-tree">${items.join('')}</ul></div>`
}
