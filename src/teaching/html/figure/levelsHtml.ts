/** Draws the levels of a breadth-first search, with a dot for each state. Later levels only reserve their room. */

import type { SceneLevels } from '../../../core/base/views/scene.ts'
import { levelRows } from '../../../core/draw/pictures/levelRows.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { markHtml } from './markHtml.ts'

const MAX_DOTS = 120

export function levelsHtml(levels: SceneLevels): string {
  const { rows, caption } = levelRows(levels, MAX_DOTS)
  const html = rows.map(({ label, count, dots, age, violates }) => {
    const marks = '<i></i>'.repeat(dots - Number(violates)) + (violates ? markHtml('violation') : '')
    return `<div class="lv-${age}"><span>${escapeXml(label)}</span><span class="lv-dots">${marks}</span><span>${count}</span></div>`
  })
  return `<div class="levels">${html.join('')}<p>${escapeXml(caption)}</p></div>`
}
