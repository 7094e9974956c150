/** Renders a cell of a notebook for a page without scripts, with its result under each setting. */

import { t } from '../../core/base/text/language.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import { withoutAdvice } from '../../core/draw/records/advice.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import {
  type Control,
  isInitial,
  type Setting,
  settingKey,
  settingsOf,
} from '../../lessons/format/figure/controls.ts'
import { figureNumbers } from '../../lessons/format/figure/figureNumbers.ts'
import { figureSpecOf } from '../../lessons/format/figure/figureSpec.ts'
import type { RunCell } from '../../lessons/format/lesson.ts'
import { cellRemarks } from '../../lessons/notebook/cellRemarks.ts'
import { withIndentedValues } from '../../lessons/notebook/indentedValues.ts'
import { isNarrated } from '../../lessons/run/figure/figureWords.ts'
import { describeRun, recordingOf } from '../figure/describeRun.ts'
import { pictureHtml, pictureWords, stepListHtml, verdictsHtml } from '../figure/runHtml.ts'
import { sentenceHtml } from '../figure/sentenceHtml.ts'
import type { ShownRun } from '../figure/shownRun.ts'
import { logKeyHtml } from '../html/figure/logGrid.ts'
import { type ExportInput, stateOf } from './exportInput.ts'
import { fold, missingRecording } from './figureHtml.ts'
import { downloadsHtml } from './results/downloadsHtml.ts'

const VALUE_COLUMNS = 72
/** With more settings than this, only the one that the cell is written with is open. */
const MAX_OPEN = 4

export function notebookCellHtml(cell: RunCell, input: ExportInput): string {
  const { lesson } = input
  const state = stateOf(input, cell.id)
  const { caption, controls } = figureSpecOf(cell)
  const name = t('Figure {number}', { number: figureNumbers(lesson).get(cell.id) ?? '' })
  const title = `${lesson.title}: ${name}`
  const output = withoutAdvice(state.output)
  const recording = recordingOf({
    ...state,
    output: output && withIndentedValues(output, VALUE_COLUMNS),
  })
  const written = describeRun(cell, recording, { title })
  const remarks = cellRemarks(lesson, cell).map(({ text }) => `<small>${escapeXml(text)}</small>`)

  const variants = state.status === 'done' ? input.variants?.get(cell.id) : undefined
  const settings = variants === undefined ? [] : settingsOf(controls)
  const results = settings.map((setting) => {
    const isWritten = isInitial(controls, setting)
    const run = isWritten ? recording : (variants![settingKey(setting)] ?? missingRecording())
    const html = resultHtml(cell, isWritten ? written : describeRun(cell, run, { title, setting }), run)
    const open = isWritten || settings.length <= MAX_OPEN ? ' open' : ''
    return `<details class="fig-setting"${open}><summary>${escapeXml(settingName(controls, setting))}</summary>${html}</details>`
  })
  const { commands } = written.panels
  const body = results.length > 0 ? results : [resultHtml(cell, written, recording)]
  // A reader wants a chart before the code that computes it, whereas a few commands say what a run is about.
  const code = fold('commands', t('Code'), commands, state.problem !== null)
  const parts =
    cell.kind === 'ts'
      ? [...body, `<div class="fig-folds">${code}${downloadsHtml(state, lesson)}</div>`]
      : [`<div class="fig-source">${commands}</div>`, ...body]
  return [
    `<figure class="fig" id="run-${escapeXml(cell.id)}">`,
    `<figcaption>${[`<span>${escapeXml(name)}</span>`, sentenceHtml(caption ?? ''), ...remarks].filter(Boolean).join(' ')}</figcaption>`,
    ...parts,
    '</figure>',
  ].join('\n')
}

function settingName(controls: readonly Control[], setting: Setting): string {
  const names = controls.map(({ label, kind, options }, i) => {
    const position = options.findIndex(({ value }) => value === setting[i])
    const option = kind !== 'switch' ? options[position]!.label : position === 0 ? t('off') : t('on')
    return t('{control}: {option}', { control: label, option })
  })
  return names.join(' · ')
}

/** Generated sentences would bury the author's own, so they are folded. */
function resultHtml(cell: RunCell, run: ShownRun, recording: FigureRun): string {
  const steps = stepListHtml(run, run.rest)
  const isFolded = run.steps.length > 1 && !isNarrated(recording)
  const { timeline } = run.panels
  const isTimeline = timeline !== '' && !run.spaceTime && /^\s*show timeline\b/m.test(cell.source)
  const folds = [
    isFolded ? fold('all-steps', t('Step by step'), steps) : '',
    timeline && !isTimeline ? fold('timeline', t('Timeline'), timeline) : '',
  ].join('')
  const picture = pictureHtml(run, run.rest)
  return [
    `<div class="fig-run"><div class="fig-verdicts"><div>${verdictsHtml(run)}</div></div>`,
    isTimeline
      ? `<div class="fig-paper">${timeline}</div>`
      : `<div class="fig-paper"><div class="fig-picture" role="img" aria-label="${escapeXml(pictureWords(run, run.rest))}">${picture}</div>${tileLegendHtml(run)}</div>`,
    `<div class="fig-steps">${isFolded ? '' : steps}</div><div class="fig-views">${run.panels.views}</div></div>`,
    folds && `<div class="fig-folds">${folds}</div>`,
  ].join('')
}

/** Explains the log entries in the nodes' tiles, which a lesson does in its text. The other pictures have a legend. */
function tileLegendHtml({ picture, spaceTime, scenes }: ShownRun): string {
  const hasEntries = scenes.some(({ nodes }) => nodes.some(({ log }) => log?.some(Boolean)))
  if (picture !== 'stage' || spaceTime || !hasEntries) return ''
  const kinds = [true, false].map((committed) => ({ text: '', committed }))
  return `<div class="logs">${logKeyHtml(kinds, '')}</div>`
}
