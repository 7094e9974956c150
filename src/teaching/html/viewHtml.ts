/** Renders the output of a cell as HTML that adapts to the width of the window without a script. */

import { sayView, t } from '../../core/base/text/language.ts'
import {
  type Line,
  lineText,
  type TableCell,
  type VerdictView,
  type View,
} from '../../core/base/views/view.ts'
import { hasCjk } from '../../core/draw/cjk.ts'
import { historySpans } from '../../core/draw/history.ts'
import { ringPlacement } from '../../core/draw/idea/ringPlacement.ts'
import { isAligned } from '../../core/draw/markdown/typedDrawing.ts'
import { fittedSvg, isPicture } from '../../core/draw/svg/svg.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { renderView, viewText } from '../../core/draw/text.ts'
import { hasHtml, pictureHtml } from './figure/pictureHtml.ts'
import { isDiagram, timelineHtml } from './figure/spaceTimeHtml.ts'
import { type HtmlCell, tableHtml } from './figure/tableHtml.ts'
import { fill } from './fillHtml.ts'
import { linesHtml } from './htmlWriter.ts'
import { raceHtml } from './raceHtml.ts'

/** A picture is laid out for each of these widths, in pixels: a phone, a column of text, and a large window. */
const WIDTHS = [370, 760, 1250]
/** The smallest scale at which a wider layout is preferred. It turns text of 13 pixels into 11. */
const MIN_SCALE = 0.85
/** A container query can't read a variable, so the widths at which layouts alternate are multiples of this. */
const BREAK = 50

const breakFor = (width: number): number => Math.ceil((width * MIN_SCALE) / BREAK) * BREAK

export const BREAKS = Array.from({ length: breakFor(Math.max(...WIDTHS)) / BREAK }, (_, i) => (i + 1) * BREAK)

/** Renders a view that isn't a stack. A picture comes with a text version for screen readers and for copying. */
export function viewHtml(original: View, title: string): string {
  const view = sayView(original)
  if (view.kind === 'table') return resultHtml(view)
  if (view.kind === 'race') return raceHtml(view)
  if (view.kind === 'verdict')
    return verdictHtml(view) + (view.picture === null ? '' : `\n${viewHtml(view.picture, title)}`)
  if (!isPicture(view)) return textHtml(view)
  if (view.kind === 'timeline' && !isDiagram(view)) return textFormsHtml(view)
  return [
    `<div class="picture">${layoutsHtml(view, title)}</div>`,
    `<details class="text"><summary>${fill(t('as text'))}</summary>\n${textFormsHtml(view)}</details>`,
  ].join('\n')
}

/** Renders a picture as the terminal draws it, and in sentences for a screen reader. */
function textFormsHtml(view: View): string {
  const text = escapeXml(viewText(view, { width: 100, spaceTime: true }))
  const sentences = escapeXml(viewText(view, { width: 10_000, sentences: true })).replace(/\n/g, '<br>')
  return `<pre class="output" aria-hidden="true">${text}</pre>\n<p class="aloud">${sentences}</p>`
}

/** Returns the layouts of a picture, of which the stylesheet shows the widest that fits. */
function layoutsHtml(view: View, title: string): string {
  const spans = view.kind === 'timeline' && historySpans(view)
  if (spans) return layoutsHtml({ kind: 'picture', picture: spans }, title)
  if (view.kind === 'ring') return layoutsHtml({ kind: 'picture', picture: ringPlacement(view) }, title)
  if (view.kind === 'timeline') return timelineHtml(view)
  if (view.kind === 'picture' && hasHtml(view.picture)) {
    // A table is readable as it is. For the rest, a screen reader gets the sentences below the picture.
    const hidden = view.picture.shape === 'fields' ? '' : ' aria-hidden="true"'
    return `<div class="shared"${hidden}>${pictureHtml(view.picture)}</div>`
  }
  const layouts = WIDTHS.map((width) => fittedSvg(view, title, width))
    .map(({ width, svg }) => ({ from: breakFor(width), svg }))
    .filter(({ from }, i, all) => i === 0 || (from > all[i - 1]!.from && BREAKS.includes(from)))
  return layouts
    .map(({ from, svg }, i) => {
      const next = layouts[i + 1]
      const range = [...(i === 0 ? [] : [`from-${from}`]), ...(next ? [`below-${next.from}`] : [])]
      return range.length === 0 ? svg : `<div class="${range.join(' ')}">${svg}</div>`
    })
    .join('\n')
}

function verdictHtml(view: VerdictView): string {
  const lines = renderView({ ...view, picture: null }, { width: 10_000 })
  return `<pre class="output wraps">${linesHtml(lines)}</pre>`
}

function resultHtml({ columns, rows, prose }: View & { readonly kind: 'table' }): string {
  // Such a heading is indented, or has a mark, and would otherwise wrap there.
  const isRowHeading = (text: string): boolean => columns[0] === '' && /^[ !] \S+$/.test(text)
  const cell = ({ text, tone = 'plain' }: TableCell): HtmlCell => ({
    html: linesHtml([[{ text, tone }]]),
    look: isAligned(text) || isRowHeading(text) ? 'drawn' : undefined,
  })
  const headings = columns.map((text) => ({ html: escapeXml(text) }))
  return tableHtml(
    headings,
    rows.map((row) => row.map(cell)),
    prose === 'verdicts' ? 'result verdicts' : 'result',
  )
}

/** Sentences wrap. Text that is drawn or aligned in columns keeps its lines, and scrolls if it must. */
function textHtml(view: View): string {
  const lines = renderView(view, { width: 80 })
  const scrolls = lines.some((line) => isAligned(lineText(line)))
  if (scrolls) return `<pre class="output" tabindex="0">${linesHtml(lines)}</pre>`
  return `<pre class="output wraps">${joinItems(lines).map(itemHtml).join('\n')}</pre>`
}

/** Returns the column at which the text of a list item starts, or 0 for any other line. */
function hangOf(line: Line): number {
  return /^ +(?:-|\d+\.) /.exec(lineText(line))?.[0].length ?? 0
}

/** Joins the lines of each list item, so that a narrow window doesn't wrap them a second time. */
function joinItems(lines: readonly Line[]): Line[] {
  const items: Line[] = []
  for (const line of lines) {
    const hang = hangOf(items.at(-1) ?? [])
    const [first, ...rest] = line.filter(({ text }, i) => i > 0 || text.trim() !== '')
    if (hang === 0 || hangOf(line) > 0 || lineText(line).search(/\S/) !== hang) items.push(line)
    else
      items.push([
        ...items.pop()!,
        { ...first!, text: `${hasCjk(first!.text) ? '' : ' '}${first!.text.trimStart()}` },
        ...rest,
      ])
  }
  return items
}

function itemHtml(line: Line): string {
  const hang = hangOf(line)
  return hang === 0
    ? linesHtml([line])
    : `<span class="item" style="--hang:${hang}ch">${linesHtml([line])}</span>`
}
