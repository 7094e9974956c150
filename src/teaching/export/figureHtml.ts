/** Renders a cell as a figure that rests on one step. On the website, it also carries the data to play it. */

import { t } from '../../core/base/text/language.ts'
import type { AlgorithmLine } from '../../core/base/views/algorithm.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import { worstVerdict } from '../../core/base/views/figure.ts'
import { toPool, withSharedKeys } from '../../core/base/views/pool.ts'
import { blocksAt, type FigureAlgorithm } from '../../core/draw/algorithm/algorithmAtStep.ts'
import { stripControls } from '../../core/draw/controlCharacters.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { breaksAnyLine } from '../../lessons/format/algorithm/breakingFigures.ts'
import { figureAlgorithm } from '../../lessons/format/algorithm/figureAlgorithm.ts'
import {
  type Control,
  changeSetting,
  initialSetting,
  optionsAt,
  type Setting,
  settingKey,
  settingsOf,
} from '../../lessons/format/figure/controls.ts'
import { figureSpecOf, isCodeShown } from '../../lessons/format/figure/figureSpec.ts'
import { outcomeWords } from '../../lessons/format/figure/settingWords.ts'
import { cellsOf, isNamed, type PredictCell, type RunCell } from '../../lessons/format/lesson.ts'
import { cellRemarks } from '../../lessons/notebook/cellRemarks.ts'
import { damageWords } from '../../lessons/run/figure/damageWords.ts'
import { allVerdicts, verdictWords } from '../../lessons/run/figure/figureWords.ts'
import { firstFrame, previewedCell } from '../../lessons/run/figure/firstFrame.ts'
import { figureAlgorithmHtml } from '../figure/algorithmHtml.ts'
import { describeRun, recordingOf } from '../figure/describeRun.ts'
import { pictureHtml, pictureWords, stepListHtml, VERDICT_CLASS, verdictsHtml } from '../figure/runHtml.ts'
import { sentenceHtml } from '../figure/sentenceHtml.ts'
import type { FigureData, ShownRun } from '../figure/shownRun.ts'
import { controlsStandIn, gridStandIn, spacersHtml, standInHtml } from '../figure/standInHtml.ts'
import { type ExportInput, isTask, stateOf, TRY_IT } from './exportInput.ts'

/** Beside a diagram, a card with no more lines than this leaves room for the narration below it. */
const SHORT_CARD = 12

/** The page's script finds each part by its class, so an empty part is present too. */
export function figureHtml(cell: RunCell, number: string | undefined, input: ExportInput): string {
  const title = `${input.lesson.title}: ${cell.id}`
  // The evidence, which has no numbers, has most of a page's timelines and few readers.
  const isCompact = number === undefined
  const state = stateOf(input, cell.id)
  const recording = recordingOf(state)
  const isLit = recording.algorithm !== undefined && recording.steps.length > 0
  const hasCard = isLit && (!isCompact || input.opening !== undefined || breaksAnyLine(input.lesson, cell))
  const card = hasCard ? figureAlgorithm(input.lesson, cell) : null
  const isProof = cellsOf(input.lesson).some((one) => one.kind === 'predict' && one.see === cell.id)
  // Unless a card or a problem links to it, the evidence has tiles, because dozens of diagrams are heavy.
  const { spaceTime: _, ...withCards } = recording
  const run = describeRun(cell, isCompact && !hasCard && !isProof ? withCards : recording, {
    title,
    isCompact,
    card,
    setting: input.opening,
  })
  const { views, timeline, commands } = run.panels
  const picture = pictureHtml(run, run.rest)
  const words = escapeXml(pictureWords(run, run.rest))
  const data = input.isLive === true ? dataOf(cell, run, title, input, card) : null
  const runs = Object.values(data?.runs ?? {})
  const blocks = card === null ? [] : blocksAt(card, run, run.rest)
  const hasShortCard = card && run.spaceTime && blocks.flatMap(({ lines }) => lines).length <= SHORT_CARD
  const [caption, ...others] = [run, ...runs].map((one) => captionHtml(cell, number, input, one.caption))
  const spacers = spacersHtml(others)
  const captions = spacers === '' ? caption : `<div>${caption}</div>${spacers}`
  const isBare = picture === '' && views === '' && run.verdicts.length === 0
  const { isNotebook = false } = input.lesson
  const showsSource = isNotebook || isBare || isCodeShown(cell)
  const source = fold('commands', cell.kind === 'ts' ? t('Code') : t('Commands'), commands, showsSource)
  // A notebook has each cell's text above its result.
  const above = isNotebook ? `<div class="fig-source fig-folds">${source}</div>` : ''
  return [
    `<figure class="fig" id="run-${escapeXml(cell.id)}">${captions && `<figcaption>${captions}</figcaption>`}${above}`,
    data?.controls.length ? controlsStandIn(data, blocks) : '',
    `<div class="fig-run${hasShortCard ? ' has-short-card' : ''}">`,
    `<div class="fig-verdicts"><div>${verdictsHtml(run)}</div>${spacersHtml(runs.map(verdictsHtml))}</div>`,
    `<div class="fig-paper">${data ? gridStandIn(data) : ''}<div class="fig-picture" role="img" aria-label="${words}">${picture}</div></div>`,
    data && run.steps.length > 1 ? standInHtml('fig-transport') : '',
    `<div class="fig-steps">${stepListHtml(run, run.rest)}</div>`,
    ...(card === null ? [] : [figureAlgorithmHtml(card.algorithm, blocks)]),
    `<div class="fig-views">${views}</div>`,
    `</div>${data ? standInHtml('fig-footer') : ''}<div class="fig-folds">`,
    fold('settings', t('Other settings'), settingsHtml(cell, input)),
    fold('timeline', t('Timeline'), timeline),
    isNotebook ? '' : source,
    `</div>${data ? dataHtml(data) : ''}</figure>`,
  ].join('\n')
}

/** Renders the first frame of the figure that a prediction hides, if it may be shown. */
export function previewHtml(prediction: PredictCell, input: ExportInput): string {
  const cell = previewedCell(input.lesson, prediction)
  const frame = cell && firstFrame(cell, stateOf(input, cell.id).figure)
  if (cell === null || frame === null) return ''
  const run = describeRun(cell, frame, { title: '' })
  const picture = `<div class="fig-picture" role="img" aria-label="${escapeXml(pictureWords(run, 0))}">${pictureHtml(run, 0)}</div>`
  return `<div class="fig-preview"><p class="facts">${escapeXml(t('Before the first step'))}</p>${picture}</div>`
}

/** Renders a run that belongs to no lesson. */
export function runHtml(cell: RunCell, figure: FigureRun, title: string): string {
  const input = {
    lesson: { title, parts: [] },
    cells: [{ cell, figure, output: null, problem: null }],
    isLive: true,
  }
  return figureHtml(cell, undefined, input as unknown as ExportInput)
}

export function captionHtml(
  cell: RunCell,
  number: string | undefined,
  input: ExportInput,
  caption = figureSpecOf(cell).caption,
): string {
  if (isTask(input, cell.id)) return escapeXml(t(TRY_IT))
  // Claims and questions cite a lesson's cell by its id.
  const showsId = caption === null && isNamed(cell.id) && !input.lesson.isNotebook
  const parts = [
    number === undefined ? '' : `<span>${escapeXml(t('Figure {number}', { number }))}</span>`,
    caption === null ? '' : sentenceHtml(caption),
    showsId ? `<small>${escapeXml(cell.id)}</small>` : '',
    ...cellRemarks(input.lesson, cell).map(({ text }) => `<small>${escapeXml(text)}</small>`),
  ].filter((part) => part !== '')
  return parts.join(' ')
}

export function fold(name: string, summary: string, html: string, isOpen = false): string {
  const state = html === '' ? ' hidden' : isOpen ? ' open' : ''
  return `<details class="fig-${name}"${state}><summary>${escapeXml(summary)}</summary><div>${html}</div></details>`
}

/** A worksheet has no recordings of other settings, so its figures have no controls. */
function controlsOf(cell: RunCell, { variants, opening }: ExportInput): readonly Control[] {
  const controls = variants?.has(cell.id) === true ? figureSpecOf(cell).controls : []
  return controls.map((control, i) => ({ ...control, initial: opening?.[i] ?? control.initial }))
}

/** Renders the verdict after each change of a single control, for pages without scripts. */
function settingsHtml(cell: RunCell, input: ExportInput): string {
  const controls = controlsOf(cell, input)
  const initial = initialSetting(controls)
  const rows = controls.flatMap((control, index) =>
    optionsAt(controls, initial, index).flatMap(({ value, label }, position) => {
      const setting = changeSetting(controls, initial, index, value)
      const run = input.variants!.get(cell.id)![settingKey(setting)]
      const result = value === control.initial || run === undefined ? '' : resultHtml(cell, run, setting)
      if (result === '') return []
      const option = control.kind !== 'switch' ? label : position === 0 ? t('off') : t('on')
      const name = escapeXml(t('{control}: {option}', { control: control.label, option }))
      return `<tr><th>${name}</th><td>${result}</td></tr>`
    }),
  )
  return rows.length === 0 ? '' : `<table>${rows.join('\n')}</table>`
}

/** Renders the first verdict or check of a run, and the author's sentence about its setting. */
function resultHtml(cell: RunCell, run: FigureRun, setting: Setting): string {
  const [verdict] = allVerdicts(run)
  const outcome = outcomeWords(cell, setting, worstVerdict(run))
  if (verdict === undefined) return sentenceHtml(outcome ?? '')
  const { headline, detail } = verdictWords(verdict, run)
  const damage = damageWords(cell, run, verdict)
  const mark = `<b class="fig-mark ${VERDICT_CLASS[verdict.kind]}">${escapeXml(damage ?? headline)}</b> `
  return mark + (outcome === null ? escapeXml(damage === null ? detail : headline) : sentenceHtml(outcome))
}

/** Replaces a setting whose run was stopped by a limit. */
export function missingRecording(): FigureRun {
  return recordingOf({ output: null, problem: t("This setting couldn't run.") })
}

function dataOf(
  cell: RunCell,
  written: ShownRun,
  title: string,
  input: ExportInput,
  card: FigureAlgorithm | null,
): FigureData {
  const controls = controlsOf(cell, input)
  const runs = settingsOf(controls).map((setting) => {
    const key = settingKey(setting)
    if (key === settingKey(initialSetting(controls))) return [key, { ...written, panels: null }] as const
    const recording = input.variants!.get(cell.id)![key] ?? missingRecording()
    return [key, describeRun(cell, recording, { title, setting, isCompact: true, card })] as const
  })
  const data = {
    controls,
    caption: controls.length === 0 ? '' : (figureSpecOf(cell).caption ?? ''),
    runs: Object.fromEntries(runs),
  }
  return card === null ? data : { ...data, card: shownPart(card, controls) }
}

/** Leaves out the evidence, which no reader sees, and the switches that a worksheet lacks. */
function shownPart({ algorithm, switches }: FigureAlgorithm, controls: readonly Control[]): FigureAlgorithm {
  const bare = (line: AlgorithmLine): AlgorithmLine => ({ ...line, evidence: [] })
  const blocks = algorithm.blocks.map((block) => ({
    ...block,
    heading: bare(block.heading),
    lines: block.lines.map(bare),
  }))
  return { algorithm: { ...algorithm, blocks, omits: [] }, switches: switches.slice(0, controls.length) }
}

/** The data is inert: it has no `<` that could end the element, and no control characters. */
export function dataHtml(data: object): string {
  const json = JSON.stringify(
    withSharedKeys(toPool(data)).map((one) => (typeof one === 'string' ? stripControls(one) : one)),
  )
  return `<script type="application/json">${json.replaceAll('<', '\\u003c')}</script>`
}
