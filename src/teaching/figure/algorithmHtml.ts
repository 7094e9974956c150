/** Renders a card's lines, and the card at a step of a figure, as HTML. A lesson's first script includes this. */
import type { Algorithm } from '../../core/base/views/algorithm.ts'
import {
  isAtStake,
  isLit,
  type ShownBlock,
  type ShownLine,
} from '../../core/draw/algorithm/algorithmAtStep.ts'
import { skippedNote } from '../../core/draw/algorithm/algorithmWords.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'

/** More nodes than this are counted, because their names would squeeze the line. */
const MAX_NAMES = 4

/** Has an element for every block and line, which a script finds by its position. */
export function figureAlgorithmHtml({ title }: Algorithm, blocks: readonly ShownBlock[]): string {
  const html = blocks.map((block) => {
    const lines = block.lines.map((line) =>
      lineHtml(line, `<span class="algo-who">${nodesHtml(line)}</span>`),
    )
    return `<div class="${blockClass(block)}">${lines.join('')}</div>`
  })
  return `<div class="algo fig-algo" role="group" aria-label="${escapeXml(title)}"><p class="algo-title">${codeHtml(title)}</p>${html.join('')}</div>`
}

export function lineHtml(line: ShownLine, end: string): string {
  return `<div class="${lineClass(line)}"><i>${line.number ?? ''}</i> <span class="algo-text">${textHtml(line)}</span> ${end}</div>`
}

export function blockClass({ isDefinitions, isUsed, isFocus }: ShownBlock): string {
  return classes('algo-block', { definitions: isDefinitions, unused: !isUsed, focus: isFocus })
}

export function lineClass(line: ShownLine): string {
  const { isHeading: head, isDecisive: deciding, isSkipped: skipped, instead } = line
  return classes('algo-line', {
    head,
    lit: isLit(line),
    deciding,
    skipped,
    off: instead !== null,
    rule: isAtStake(line),
  })
}

export function textHtml(line: ShownLine): string {
  const { name, text, instead } = line
  const term = name === null ? '' : `<code class="algo-term">${escapeXml(name)}</code> `
  if (line.isSkipped) return `${term}${codeHtml(text)}<em>${escapeXml(skippedNote(line))}</em>`
  if (instead === null) return term + codeHtml(text)
  return `${term}<del>${codeHtml(text)}</del>${instead === '' ? '' : ` <ins>${codeHtml(instead)}</ins>`}`
}

export function nodesHtml({ isHeading, isSkipped, nodes }: ShownLine): string {
  if (!isHeading || isSkipped) return ''
  const names = nodes.toSorted()
  const more = names.length > MAX_NAMES ? [`+${names.splice(MAX_NAMES - 1).length}`] : []
  return escapeXml([...names, ...more].join(' '))
}

function classes(name: string, states: Readonly<Record<string, boolean>>): string {
  return [name, ...Object.keys(states).flatMap((state) => (states[state] ? `is-${state}` : []))].join(' ')
}

export function codeHtml(text: string): string {
  return escapeXml(text).replace(/`([^`]*)`/g, '<code>$1</code>')
}
