/** Renders the prose and cells of a lesson as HTML. */

import { sayView, t, tn } from '../../core/base/text/language.ts'
import type { View } from '../../core/base/views/view.ts'
import { brokenLineWords } from '../../core/draw/algorithm/algorithmWords.ts'
import { sourceAnchor } from '../../core/draw/markdown/citations.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { predictionTitle } from '../../learner/review/flashcards.ts'
import { breakingFigures } from '../../lessons/format/algorithm/breakingFigures.ts'
import { currentCourse, lessonNumber } from '../../lessons/format/course/currentCourse.ts'
import { settingKey } from '../../lessons/format/figure/controls.ts'
import { figureNumbers } from '../../lessons/format/figure/figureNumbers.ts'
import {
  type AlgorithmCell,
  type Cell,
  type ChallengeCell,
  type ClaimCell,
  cellsOf,
  isAppCell,
  isProblemCell,
  isRun,
  type LabCell,
  type Lesson,
  type PredictCell,
  type QuestionCell,
  type RunCell,
} from '../../lessons/format/lesson.ts'
import { lessonFacts, shownSources } from '../../lessons/format/lessonFacts.ts'
import { answerPointer, modelAnswer } from '../../lessons/format/modelAnswer.ts'
import { shownOptions } from '../../lessons/format/optionOrder.ts'
import { feedbackOn, hasWorking } from '../../lessons/format/problem/feedback.ts'
import { citedEvidence, withoutEvidence } from '../../lessons/format/structure/evidence.ts'
import { closingQuestions } from '../../lessons/format/structure/mainLine.ts'
import { shownParts } from '../../lessons/format/structure/outline.ts'
import { VERDICT_WORDS } from '../../lessons/run/claimWords.ts'
import { JUDGMENTS } from '../../lessons/run/judgments.ts'
import { recordedOutput } from '../../lessons/run/labOutput.ts'
import type { TermMarker } from '../../lessons/search/termLinks.ts'
import { commandsHtml, outputHtml } from '../figure/describeRun.ts'
import { standInHtml } from '../figure/standInHtml.ts'
import { algorithmAnchor, wholeAlgorithmHtml } from '../figure/wholeAlgorithmHtml.ts'
import { boardHtml } from '../html/figure/boardHtml.ts'
import { fill } from '../html/fillHtml.ts'
import type { HtmlWriter } from '../html/htmlWriter.ts'
import { foldAnswers, type RenderedPart } from './answers/foldAnswers.ts'
import { appBlockHtml } from './app/appBlockHtml.ts'
import { type ExportInput, labCaption, partsOf, proofWords, stateOf, VERDICT_CHOICES } from './exportInput.ts'
import { figureHtml, previewHtml } from './figureHtml.ts'
import { notebookCellHtml } from './notebookCellHtml.ts'

interface LessonOptions {
  /** The links to what comes next. The takeaways' interview questions, the evidence and the sources follow them. */
  readonly ending?: string
  /** Links terms to the glossary, which only the website has. */
  readonly markTerms?: TermMarker
}

/** Renders a lesson's title, parts and sources. Verdicts, and whatever follows a prediction, are folded. */
export function lessonHtml(
  input: ExportInput,
  writer: HtmlWriter,
  { ending, markTerms }: LessonOptions = {},
): readonly string[] {
  const { lesson } = input
  const isFolded = input.isTaskSheet !== true
  const parts = shownParts(lesson.parts).map((part): RenderedPart => {
    if (part.kind === 'prose')
      return { kind: part.kind, html: writer.part(part.markdown, (tokens) => markTerms?.(tokens, part)) }
    const html = cellHtml(part.cell, input, writer, isFolded)
    const kind = isProblemCell(part.cell) ? 'problem' : part.cell.kind
    return { kind, html }
  })
  const render: typeof foldAnswers = isFolded ? foldAnswers : (all) => all.map(({ html }) => html)
  const { labels, notes } = lessonFacts(lesson)
  const place = lesson.isNotebook ? [] : [`${currentCourse().title} ${lessonNumber(lesson)}`]
  const byline = [...place, ...labels].join(' · ')
  const sources = shownSources(lesson)
    .map((source, i) => `<li id="${sourceAnchor(i + 1)}">${writer.inline(source)}</li>`)
    .join('\n')
  return [
    '<header>',
    `<h1>${escapeXml(lesson.title)}</h1>`,
    `<p class="facts">${[byline, ...notes].map(escapeXml).join('<br>')}</p>`,
    '</header>',
    ...(ending === undefined
      ? [...render(parts), ...exerciseLine(lesson)]
      : aroundEnding(lesson, parts, ending, render)),
    ...(sources === ''
      ? []
      : [
          '<section>',
          `<h2>${fill(t('Sources'))}</h2>`,
          `<ol class="sources">\n${sources}\n</ol>`,
          '</section>',
        ]),
  ]
}

function exerciseLine({ exercises }: Lesson): string[] {
  const title = exercises.map((id) => `<code>${escapeXml(id)}</code>`).join(', ')
  return title === '' ? [] : [`<p class="facts">${fill(t('Exercise: {title}'), { title })}</p>`]
}

/** The text and the evidence are rendered apart, so that no answer's fold reaches over the ending. */
function aroundEnding(
  lesson: Lesson,
  parts: readonly RenderedPart[],
  ending: string,
  render: typeof foldAnswers,
): string[] {
  const closing = closingQuestions(lesson)
  const questions = lesson.parts.flatMap((part, i) =>
    part.kind === 'cell' && closing.includes(part.cell) ? parts[i]! : [],
  )
  const evidenceAt = withoutEvidence(lesson).parts.length
  const only = (isKept: (part: RenderedPart, index: number) => boolean): readonly string[] =>
    render(parts.filter(isKept)).filter(Boolean)
  const summary = `<summary>${fill(t('Interview questions ({n})', { n: questions.length }))}</summary>`
  return [
    ...only((part, i) => i < evidenceAt && !questions.includes(part)),
    ending,
    ...(questions.length === 0
      ? []
      : [`<details class="interview">${summary}`, ...questions.map(({ html }) => html), '</details>']),
    ...only((_, i) => i >= evidenceAt),
  ]
}

function cellHtml(cell: Cell, input: ExportInput, writer: HtmlWriter, isFolded: boolean): string {
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      if (isAppCell(cell)) return appBlockHtml(cell, input)
      if (input.lesson.isNotebook) return notebookCellHtml(cell, input) + liveCopyHtml(cell, input)
      return figureHtml(cell, figureNumbers(input.lesson).get(cell.id), input)
    case 'predict':
      return predictHtml(cell, input, writer, isFolded ? previewHtml(cell, input) : '')
    case 'claim':
      return claimHtml(cell, input, writer, isFolded)
    case 'challenge':
      return challengeHtml(cell, input, writer)
    case 'question':
      return questionHtml(cell, input, writer)
    case 'algorithm':
      return algorithmHtml(cell, input, writer)
    case 'lab':
      return labHtml(cell, input)
  }
}

/** The page's script puts this figure in place of the static one, which remains for print. */
function liveCopyHtml(cell: RunCell, input: ExportInput): string {
  if (!input.isLive || cell.kind !== 'scenario' || cell.problem) return ''
  return `<template>${figureHtml(cell, figureNumbers(input.lesson).get(cell.id), input)}</template>`
}

function algorithmHtml(cell: AlgorithmCell, { lesson }: ExportInput, writer: HtmlWriter): string {
  const figures = breakingFigures(lesson, cell)
  return wholeAlgorithmHtml(cell.algorithm, algorithmAnchor(cell.id), writer, (line) => {
    const figure = figures.get(line.id)
    if (figure === undefined) return ''
    const { id, setting, question } = figure
    const data = `data-setting="${escapeXml(settingKey(setting))}" data-question="${escapeXml(question ?? '')}"`
    return `<a href="#run-${escapeXml(id)}" title="${escapeXml(brokenLineWords(line))}" ${data}>${escapeXml(t('Break it'))}</a>`
  })
}

function labHtml(cell: LabCell, input: ExportInput): string {
  const output = outputHtml(partsOf(recordedOutput(cell)), null, `${input.lesson.title}: ${cell.id}`)
  const caption = `<figcaption>${escapeXml(labCaption(cell, input))}</figcaption>`
  return `<figure class="run" id="run-${escapeXml(cell.id)}">${[caption, commandsHtml(cell.commands), output].join('\n')}</figure>`
}

function predictHtml(
  cell: PredictCell,
  { isTaskSheet, lesson }: ExportInput,
  { prose, inline }: HtmlWriter,
  preview: string,
): string {
  const answers = shownOptions(cell).map(({ text, right, reason, index }) => {
    if (isTaskSheet === true) return `<li>${inline(text)}</li>`
    const verdict = right
      ? `<b class="good">${fill(t('Correct.'))}</b>`
      : `<b class="bad">${fill(t('Incorrect.'))}</b>`
    const feedback = feedbackOn(cell, { index, reason }).map((paragraph) => inline(paragraph))
    const written = cell.order === undefined ? '' : ` data-option="${index}"`
    return `<li${written}><details><summary>${inline(text)}</summary><p>${verdict} ${feedback.join('<br>')}</p></details></li>`
  })
  const picture = cell.generated ? situationHtml(cell.generated.version.picture, lesson.title) : preview
  const proof = isTaskSheet === true ? '' : proofHtml(cell, lesson.title)
  const list = hasWorking(cell) ? '<ol data-worked>' : '<ol>'
  return `<section class="predict"><p class="kind">${fill(predictionTitle(cell))}</p>\n${prose(cell.question)}${picture}\n${list}\n${answers.join('\n')}\n</ol>${proof}</section>`
}

function situationHtml(view: View, title: string): string {
  if (view.kind === 'stack') return view.views.map((one) => situationHtml(one, title)).join('\n')
  const said = sayView(view)
  return (said.kind === 'board' && boardHtml(said)) || outputHtml([view], null, title)
}

/** Folds the runs that explain the answer to a problem. */
function proofHtml({ generated, see }: PredictCell, title: string): string {
  const witness = generated?.version.witness
  if (!witness && see === undefined) return ''
  const proof = witness
    ? outputHtml([witness], null, title)
    : `<p><a href="#run-${escapeXml(see!)}">${fill(t('Show the evidence'))}</a></p>`
  return `<details class="proof"><summary>${fill(t('Evidence'))}</summary>${proof}</details>`
}

function questionHtml(cell: QuestionCell, input: ExportInput, { prose }: HtmlWriter): string {
  const target = cellsOf(input.lesson).find(({ id }) => id === cell.see)
  const isDrawing = target === undefined && figureNumbers(input.lesson).has(cell.see ?? '')
  const canFollow = isDrawing || (target !== undefined && (isRun(target) || target.kind === 'lab'))
  const anchor = `${isDrawing ? 'drawing' : 'run'}-${cell.see}`
  const pointer = answerPointer(input.lesson, cell, canFollow)
  const answer = modelAnswer(cell, canFollow ? `[${pointer}](#${anchor})` : pointer)
  return [
    `<section class="predict" id="question-${escapeXml(cell.id)}"><p class="kind">${fill(t('Interview question'))}</p>`,
    prose(cell.question),
    input.isTaskSheet === true
      ? ''
      : `<details><summary>${fill(t('Answer'))}</summary>${prose(answer)}</details>`,
    '</section>',
  ].join('\n')
}

function claimHtml(cell: ClaimCell, input: ExportInput, { prose }: HtmlWriter, isFolded: boolean): string {
  const verdict =
    input.isTaskSheet === true ? `<p>${fill(t(VERDICT_CHOICES))}</p>` : verdictHtml(cell, input, prose)
  return [
    `<section class="claim" id="claim-${escapeXml(cell.id)}"><p class="kind">${fill(t('Is this true?'))}</p>`,
    `<blockquote>${prose(cell.statement)}</blockquote>`,
    ...(isFolded && input.isLive && !input.lesson.isNotebook
      ? [
          standInHtml(
            'choices',
            JUDGMENTS.map(({ text }) => `<span class="button">${fill(t(text))}</span>`).join(''),
          ),
        ]
      : []),
    `${isFolded ? `<details><summary>${fill(t('Verdict'))}</summary>${verdict}</details>` : verdict}</section>`,
  ].join('\n')
}

function verdictHtml(cell: ClaimCell, input: ExportInput, prose: HtmlWriter['prose']): string {
  const verdict = `<b class="${cell.verdict}">${fill(t(VERDICT_WORDS[cell.verdict]))}</b>`
  const cited = citedEvidence(input.lesson, cell)
  const link =
    cited === null
      ? ''
      : ` ${fill(t('{text}.'), { text: `<a href="#run-${escapeXml(cited)}">${fill(t('Open the further evidence'))}</a>` })}`
  const state = stateOf(input, cell.id)
  const evidence = `${escapeXml(proofWords(state))}${link}`
  if (cell.conclusion === undefined) return `<p>${verdict} ${evidence}</p>`
  // A claim that its cells don't prove must say so in the open.
  const fold = `<details class="facts"${state.status === 'done' ? '' : ' open'}><summary>${fill(t('Evidence'))}</summary>`
  return `<p>${verdict}</p>\n${prose(cell.conclusion)}\n${fold}<p>${evidence}</p></details>`
}

function challengeHtml(
  cell: ChallengeCell,
  { isTaskSheet, isLive }: ExportInput,
  { prose }: HtmlWriter,
): string {
  const title = cell.isUnlimited
    ? t('Challenge')
    : tn(cell.steps, 'Challenge: at most {n} step', 'Challenge: at most {n} steps')
  const solution = commandsHtml(cell.solution.map((text) => ({ text })))
  return [
    `<section class="challenge"><p class="kind">${escapeXml(title)}</p>`,
    prose(cell.says),
    ...(isLive ? [standInHtml('tools', `<span class="button primary">${fill(t('Loading…'))}</span>`)] : []),
    `<details${isTaskSheet === true ? ' open' : ''}><summary>${fill(t('Setup'))}</summary>`,
    commandsHtml(cell.commands),
    // Only a student who types the commands needs the property's name.
    isTaskSheet === true
      ? `<p>${escapeXml(t('The goal is to violate {property}.', { property: cell.property }))}</p></details>`
      : '</details>',
    ...(isTaskSheet === true
      ? []
      : [`<details><summary>${fill(t('One solution'))}</summary>${solution}</details>`]),
    '</section>',
  ].join('\n')
}
