/** Renders a whole algorithm card as HTML. A long one is folded into its parts, which open without a script. */
import type { Algorithm } from '../../core/base/views/algorithm.ts'
import { type ShownBlock, type ShownLine, wholeBlocks } from '../../core/draw/algorithm/algorithmAtStep.ts'
import { foldedParts, type ShownPart } from '../../core/draw/algorithm/algorithmParts.ts'
import { conventionsNote, footnotesOf } from '../../core/draw/algorithm/algorithmWords.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { codeHtml, lineHtml } from './algorithmHtml.ts'

/** Returns the HTML that ends a line. */
type LinkOf = (line: ShownLine) => string

export function algorithmAnchor(cell: string): string {
  return `algorithm-${cell}`
}

export function wholeAlgorithmHtml(
  algorithm: Algorithm,
  anchor: string,
  writer: { inline(markdown: string): string },
  linkOf: LinkOf = () => '',
): string {
  const parts = foldedParts(algorithm).map((part) => partHtml(part, linkOf))
  const footnotes = [
    ...footnotesOf(algorithm).map(codeHtml),
    ...conventionsNote(algorithm).map((note) => writer.inline(note)),
  ].join('<br>')
  return [
    `<div class="algo algo-whole" id="${escapeXml(anchor)}" role="group" aria-label="${escapeXml(algorithm.title)}">`,
    `<div class="algo-name">${codeHtml(algorithm.title)}</div>`,
    ...(parts.length > 0 ? parts : blocksHtml(wholeBlocks(algorithm), linkOf)),
    `${footnotes && `<p>${footnotes}</p>`}</div>`,
  ].join('\n')
}

function partHtml({ name, range, summary, blocks }: ShownPart, linkOf: LinkOf): string {
  const row = `<summary><i>${range}</i> <b>${codeHtml(name)}</b> <span>${codeHtml(summary)}</span></summary>`
  return `<details class="algo-part">${row}${blocksHtml(blocks, linkOf).join('\n')}</details>`
}

function blocksHtml(blocks: readonly ShownBlock[], linkOf: LinkOf): string[] {
  const linesHtml = (lines: readonly ShownLine[]): string =>
    lines.map((line) => lineHtml(line, linkOf(line))).join('\n')
  const definitions = blocks
    .filter(({ isDefinitions }) => isDefinitions)
    .map(({ lines }) => `<div class="algo-state">${linesHtml(lines)}</div>`)
  const steps = blocks
    .filter(({ isDefinitions }) => !isDefinitions)
    .map(({ lines }) => `<div class="algo-block">${linesHtml(lines)}</div>`)
  return steps.length === 0
    ? definitions
    : [...definitions, `<div class="algo-columns">${steps.join('\n')}</div>`]
}
