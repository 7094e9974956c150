/** Renders a `ts app` block: its numbered code, and the result of each check. On a live page, it also carries their runs. */
import { t } from '../../../core/base/text/language.ts'
import { highlight } from '../../../core/draw/markdown/highlight.ts'
import { showResult } from '../../../core/draw/race/resultView.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { figureNumbers } from '../../../lessons/format/figure/figureNumbers.ts'
import type { TypeScriptCell } from '../../../lessons/format/lesson.ts'
import { numberShownLines, setupOf } from '../../../lessons/format/setup.ts'
import { describeBlock } from '../../figure/app/describeBlock.ts'
import type { BlockData } from '../../figure/app/shownBlock.ts'
import { outputHtml } from '../../figure/describeRun.ts'
import { sentenceHtml } from '../../figure/sentenceHtml.ts'
import { linesHtml } from '../../html/htmlWriter.ts'
import { type ExportInput, partsOf, stateOf } from '../exportInput.ts'
import { captionHtml, dataHtml } from '../figureHtml.ts'

type NumberedLines = ReturnType<typeof numberShownLines>

export function appBlockHtml(cell: TypeScriptCell, input: ExportInput): string {
  const { id, source } = cell
  const state = stateOf(input, id)
  const caption = captionHtml(cell, figureNumbers(input.lesson).get(id), input)
  const title = `${input.lesson.title}: ${id}`
  const results = [
    ...(state.checks?.map(showResult) ?? [partsOf(state.output)]).map((views) =>
      outputHtml(views, null, title),
    ),
    outputHtml([], state.problem, title),
  ]
  const data: BlockData | null = input.isLive ? { id, source, block: describeBlock(state) } : null
  return [
    `<figure class="fig app" id="run-${escapeXml(id)}">${caption && `<figcaption>${caption}</figcaption>`}`,
    `<div class="fig-source" role="group" aria-label="${escapeXml(t('Code'))}"><div>${sourceHtml(cell)}</div></div>`,
    `<div class="app-results">${results.map((html) => `<div class="fig-views">${html}</div>`).join('\n')}`,
    `${data === null ? '' : dataHtml(data)}</div></figure>`,
  ].join('\n')
}

function sourceHtml(cell: TypeScriptCell): string {
  const all = cell.source.split('\n').map((text, i) => ({ number: i + 1, text }))
  const width = String(all.length).length
  const setup = setupOf(cell)
  const shown = numberedCodeHtml(setup?.rest === '' ? [] : numberShownLines(cell), width)
  if (setup === null) return shown
  const folded = setup.source.split('\n')
  const first = all.findIndex(({ text }) => text === folded[0])
  const code = numberedCodeHtml(all.slice(first, first + folded.length), width)
  return `<details class="setup"><summary>${sentenceHtml(setup.says)}</summary>${code}</details>${shown}`
}

/** The numbers are left out of a selection, so the code can be copied. */
export function numberedCodeHtml(lines: NumberedLines, width: number): string {
  if (lines.length === 0) return ''
  const colored = highlight(lines.map(({ text }) => text).join('\n'), 'ts')
  const rows = lines.map(({ number }, i) => {
    const gutter = `<span class="dim" style="user-select:none">${String(number).padStart(width)}  </span>`
    return `<span data-line="${number}">${gutter}${linesHtml([colored[i] ?? []])}</span>`
  })
  return `<pre tabindex="0">${rows.join('\n')}</pre>`
}
