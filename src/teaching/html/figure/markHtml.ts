/** Draws the marks that every kind of picture shares, and reserves the room for what other steps show. */

import type { NodeMark } from '../../../core/base/views/statePicture.ts'
import { markWord } from '../../../core/draw/pictures/nodeMarks.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'

const SIGNS: Record<NodeMark, string> = { down: '✕', restarted: '↻', violation: '!' }

export function markHtml(mark: NodeMark): string {
  return `<span class="mark mark-${mark}">${SIGNS[mark]} ${escapeXml(markWord(mark))}</span>`
}

export function marksHtml(marks: readonly NodeMark[] = []): string {
  return marks.map(markHtml).join(' ')
}

/** Shows `now` in the room of the largest of `all`, so that nothing moves while a figure plays. */
export function steadyHtml(now: string, all: readonly string[]): string {
  const layers = [...new Set([now, ...all.filter(Boolean)])]
  return `<div class="steady">${layers.map((html) => `<div>${html}</div>`).join('')}</div>`
}
