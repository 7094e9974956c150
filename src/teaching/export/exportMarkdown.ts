/** Exports a lesson and the output of its cells as a single Markdown document. */

import { say, t, tn } from '../../core/base/text/language.ts'
import { withCurlyQuotes } from '../../core/base/text/phrasing.ts'
import { ellipsize } from '../../core/base/text/text.ts'
import type { FigureRun } from '../../core/base/views/figure.ts'
import { type Line, lineText, type View } from '../../core/base/views/view.ts'
import { blocksAt } from '../../core/draw/algorithm/algorithmAtStep.ts'
import { brokenRules } from '../../core/draw/algorithm/algorithmWords.ts'
import { figureName } from '../../core/draw/declared/drawingSentences.ts'
import { paintBody } from '../../core/draw/declared/paintDrawing.ts'
import { balanceInline, balanceTags } from '../../core/draw/markdown/balanceTags.ts'
import { withFootnotes } from '../../core/draw/markdown/footnotes.ts'
import { withoutAdvice } from '../../core/draw/records/advice.ts'
import { isPicture } from '../../core/draw/svg/svg.ts'
import { escapeXml } from '../../core/draw/svg/svgParts.ts'
import { viewText } from '../../core/draw/text.ts'
import { predictionTitle } from '../../learner/review/flashcards.ts'
import { algorithmMarkdown, cardMarkdown } from '../../lessons/format/algorithm/algorithmMarkdown.ts'
import { breakingFigures } from '../../lessons/format/algorithm/breakingFigures.ts'
import { figureAlgorithm } from '../../lessons/format/algorithm/figureAlgorithm.ts'
import { replaceDrawings } from '../../lessons/format/figure/drawings.ts'
import { figureComments, withoutFigureComments } from '../../lessons/format/figure/figureComments.ts'
import { figureNumbers } from '../../lessons/format/figure/figureNumbers.ts'
import { figureText, isWrittenAsFigure } from '../../lessons/format/figure/figureSpec.ts'
import { otherSettings } from '../../lessons/format/figure/settingWords.ts'
import {
  type Cell,
  type ChallengeCell,
  type ClaimCell,
  isNamed,
  type Lesson,
  type Part,
  type PredictCell,
  type QuestionCell,
  type RunCell,
  type ScenarioCell,
  type TypeScriptCell,
} from '../../lessons/format/lesson.ts'
import { lessonFacts, shownSources } from '../../lessons/format/lessonFacts.ts'
import { embedderOf } from '../../lessons/format/media/documentImages.ts'
import { answerPointer, modelAnswer } from '../../lessons/format/modelAnswer.ts'
import { shownOptions } from '../../lessons/format/optionOrder.ts'
import { SHARED_PROGRAM } from '../../lessons/format/pages/sharedProgram.ts'
import { feedbackOn } from '../../lessons/format/problem/feedback.ts'
import { setupOf, shownCommands } from '../../lessons/format/setup.ts'
import { withoutEvidence } from '../../lessons/format/structure/evidence.ts'
import { closingQuestions } from '../../lessons/format/structure/mainLine.ts'
import { VERDICT_WORDS } from '../../lessons/run/claimWords.ts'
import { allVerdicts, stepSentence, verdictLine } from '../../lessons/run/figure/figureWords.ts'
import { withShownNames } from '../../lessons/run/figure/shownNames.ts'
import { answerPieces, foldPieces } from './answers/answerPieces.ts'
import {
  type ExportInput,
  isTask,
  labCaption,
  partsOf,
  partsWithPicture,
  proofWords,
  stateOf,
  stripInput,
  TRY_IT,
  VERDICT_CHOICES,
} from './exportInput.ts'
import { dataFiles, fileName, picturesOf } from './results/resultFiles.ts'
import { standaloneDocument, standaloneProse } from './standaloneProse.ts'

const WIDTH = 80
const MAX_DESCRIPTION = 600

type FigurePainter = (run: FigureRun, width: number) => readonly Line[]

export function exportMarkdown(input: ExportInput): string {
  return paintedMarkdown(input)
}

/** Without `paint`, a figure's picture is the one that its commands print, or else its timeline. */
export function paintedMarkdown(given: ExportInput, paint?: FigurePainter): string {
  const input = stripInput(given)
  const { lesson } = input
  const questions = lesson.isNotebook ? [] : closingQuestions(lesson)
  const render = (part: Part): string => {
    if (part.kind === 'prose') return partMarkdown(part.markdown)
    return questions.includes(part.cell) ? '' : cellMarkdown(part.cell, input, paint)
  }
  const pieces = answerPieces(input)
  const ending = withoutEvidence(lesson).parts.length
  const sections = [
    titleMarkdown(lesson),
    ...foldPieces(
      pieces.filter(({ index }) => index < ending),
      render,
    ),
    ...exercisesMarkdown(lesson),
    questions.length === 0 ? '' : `## ${t('Interview questions ({n})', { n: questions.length })}`,
    ...questions.map((cell) => cellMarkdown(cell, input)),
    ...foldPieces(
      pieces.filter(({ index }) => index >= ending),
      render,
    ),
    ...sourcesMarkdown(lesson),
  ].filter((text) => text !== '')
  const isLinked = (href: string): boolean =>
    input.figureFolder !== undefined && href.startsWith(addressOf(input, ''))
  const embedImage = embedderOf(lesson)
  const embed = (href: string): string | null => (isLinked(href) ? escapeXml(href) : embedImage(href))
  return standaloneDocument(`${sections.join('\n\n')}\n`, 'lesson', embed)
}

/** Returns the address of one of a cell's files in the input's `figureFolder`. */
function addressOf({ figureFolder }: ExportInput, name: string): string {
  const escapeParenthesis = (sign: string): string => `%${sign.charCodeAt(0).toString(16)}`
  return `${figureFolder}/${name}`.replace(/[^/]+/g, encodeURIComponent).replace(/[()']/g, escapeParenthesis)
}

/** Links the files of a cell's pictures, which their sentences describe. There are none without a `figureFolder`. */
function pictureLinks({ id }: RunCell, input: ExportInput): string[] {
  const pictures = input.figureFolder === undefined ? [] : picturesOf(stateOf(input, id), input.lesson)
  return pictures.map((view, i) => {
    const words = viewText(view, { width: 10_000, sentences: true }).replace(/[\s[\]\\`<>$*_]+/g, ' ')
    return `![${ellipsize(words, MAX_DESCRIPTION)}](${addressOf(input, fileName(id, i, 'svg'))})`
  })
}

/** Shows a cell's pictures and the rest of its output, links its data, and folds its code. */
function linkedMarkdown(cell: RunCell, input: ExportInput): string {
  const state = stateOf(input, cell.id)
  const texts = outputOf(cell.id, input, (view) => !isPicture(view))
  const data = cell.kind === 'ts' ? dataFiles(state) : []
  const [summary, code] =
    cell.kind === 'ts'
      ? [t('Code'), fenceCode(listedSource(cell), 'ts')]
      : [t('Commands'), fenceCode(commandsText(cell.commands))]
  return [
    figureMarkdown(cell, input).trimEnd(),
    ...pictureLinks(cell, input),
    texts.length > 0 ? fenceCode(texts.join('\n\n')) : '',
    data
      .map(({ name }) => `[${t('Download {file}', { file: `\`${name}\`` })}](${addressOf(input, name)})`)
      .join(' · '),
    `<details><summary>${summary}</summary>\n\n${code}\n\n</details>`,
  ]
    .filter(Boolean)
    .join('\n\n')
}

export function titleMarkdown(lesson: Lesson): string {
  const { labels, notes } = lessonFacts(lesson)
  const sentences = notes.map((text) => t('{text}.', { text }))
  return [`# ${lesson.title}`, `*${labels.join(' · ')}*`, ...sentences].join('\n\n')
}

/** Renders a lesson's exercises and sources. Returns an empty string if it has neither. */
export function endMarkdown(lesson: Lesson): string {
  return [...exercisesMarkdown(lesson), ...sourcesMarkdown(lesson)].join('\n\n')
}

function exercisesMarkdown({ exercises }: Lesson): string[] {
  if (exercises.length === 0) return []
  return [
    tn(exercises.length, 'Next, start the exercise:', 'Next, start the exercises:'),
    fenceCode(exercises.map((id) => `${SHARED_PROGRAM} check ${id}`).join('\n')),
  ]
}

function sourcesMarkdown(lesson: Lesson): string[] {
  const sources = shownSources(lesson).map((source, i) => `${i + 1}. ${balanceInline(source)}`)
  return sources.length > 0 ? [`## ${t('Sources')}`, sources.join('\n')] : []
}

/** Renders the prose of one of `shownParts`. */
export function partMarkdown(markdown: string): string {
  return standaloneProse(withDrawingsAsText(markdown)).trim()
}

function proseMarkdown(markdown: string): string {
  return partMarkdown(balanceTags(withFootnotes(markdown)))
}

/** Replaces each declared drawing with its caption and picture, because other programs don't know its syntax. */
export function withDrawingsAsText(markdown: string): string {
  return replaceDrawings(markdown, ({ drawing }) => {
    const name = drawing.number === null ? '' : `**${figureName(drawing)}** `
    return `\n${name}${drawing.caption}\n\n${fenceCode(paintBody(drawing, 76).map(lineText).join('\n'))}`
  })
}

export function cellMarkdown(cell: Cell, input: ExportInput, paint?: FigurePainter): string {
  switch (cell.kind) {
    case 'scenario': {
      const { figure, problem } = stateOf(input, cell.id)
      if (figure && problem === null && isWrittenAsFigure(cell))
        return runMarkdown(cell, figure, input, paint)
      if (input.figureFolder !== undefined) return linkedMarkdown(cell, input)
      const transcript = [commandsText(shownCommands(cell)), ...outputOf(cell.id, input)].join('\n\n')
      return `${figureMarkdown(cell, input)}${nameOf(cell.id, input)}${setupText(cell)}${fenceCode(transcript.replace(/^\n+/, ''))}`
    }
    case 'ts': {
      if (input.figureFolder !== undefined && !cell.isApp) return linkedMarkdown(cell, input)
      const output = outputOf(cell.id, input)
      const code = fenceCode(listedSource(cell), cell.isApp ? `ts app id=${cell.id}` : 'ts')
      const blocks = [code, ...(output.length > 0 ? [fenceCode(output.join('\n\n'))] : [])]
      return `${figureMarkdown(cell, input)}${nameOf(cell.id, input)}${blocks.join('\n\n')}`
    }
    case 'predict':
      return predictText(cell, input)
    case 'claim':
      return `${blockQuote(proseMarkdown(cell.statement))}\n\n${verdictText(cell, input)}`
    case 'challenge':
      return challengeText(cell, input)
    case 'question':
      return questionText(cell, input)
    case 'algorithm':
      return algorithmMarkdown(cell.algorithm, breakingFigures(input.lesson, cell))
    case 'lab': {
      const commands = commandsText(cell.commands)
      return `${labCaption(cell, input)}\n\n${fenceCode(cell.expected ? `${commands}\n\n${cell.expected}` : commands)}`
    }
  }
}

/** A `ts app` block keeps its comments, because its results cite its lines by number. */
export function listedSource(cell: TypeScriptCell): string {
  return cell.isApp ? cell.source : withoutFigureComments(cell.source)
}

/** Tells a figure's run once, and folds its commands and their output away. */
function runMarkdown(cell: ScenarioCell, run: FigureRun, input: ExportInput, paint?: FigurePainter): string {
  const state = stateOf(input, cell.id)
  const output = partsOf(state.output)
  const setup = withCurlyQuotes(setupOf(cell)?.says ?? '')
  const isRunPicture = (view: View): boolean =>
    ['timeline', 'picture', 'board'].includes(view.kind) || (view.kind === 'lines' && !output.includes(view))
  const pictures = paint
    ? [
        paint(withShownNames(cell, run), WIDTH)
          .map((line) => lineText(line).trimEnd())
          .join('\n'),
      ]
    : partsWithPicture(state, input.lesson).filter(isRunPicture).map(printedView)
  const links = pictureLinks(cell, input)
  const steps = run.steps.flatMap(({ written }, n) => {
    const sentence = stepSentence(cell, run, n)
    const isSetup = n === 0 && (written === null || sentence === setup)
    return isSetup ? [] : `${n}. ${cardMarkdown(sentence)}`
  })
  return [
    captionMarkdown(cell, input),
    oneLine(setup),
    brokenMarkdown(cell, input),
    ...links,
    ...[...new Set([...(links.length > 0 ? [] : pictures), ...run.views.map(printedView)])]
      .filter(Boolean)
      .map((text) => fenceCode(text)),
    steps.join('\n'),
    ...allVerdicts(run).map((verdict) => cardMarkdown(verdictLine(verdict, run.checks))),
    ...otherSettings(cell),
    `<details><summary>${t('Commands and output')}</summary>`,
    nameOf(cell.id, input),
    fenceCode([commandsText(cell.commands), ...output.map(printedView)].join('\n\n')),
    '</details>',
  ]
    .map((text) => text.trimEnd())
    .filter(Boolean)
    .join('\n\n')
}

function captionMarkdown(cell: RunCell, { lesson }: ExportInput): string {
  const { caption } = figureComments(cell.source)
  const number = figureNumbers(lesson).get(cell.id)
  const label = number === undefined ? '' : `**${t('Figure {number}', { number })}** `
  return caption === null ? '' : `${label}${figureText(cell, caption)}\n\n`
}

function printedView(view: View): string {
  return viewText(view, { width: WIDTH, spaceTime: true })
}

/** Renders the caption and the narration that the author has written, each followed by a blank line. */
export function figureMarkdown(cell: RunCell, input: ExportInput): string {
  const { narration } = figureComments(cell.source)
  const others = otherSettings(cell).map((text) => `${text}\n\n`)
  const steps = narration.map(({ text }, i) => `${i + 1}. ${figureText(cell, text)}\n`).join('')
  return `${captionMarkdown(cell, input)}${brokenMarkdown(cell, input)}${steps && `${steps}\n`}${others.join('')}`
}

/** Quotes the lines of the card that the run breaks. */
function brokenMarkdown(cell: RunCell, input: ExportInput): string {
  const card = figureAlgorithm(input.lesson, cell)
  const run = stateOf(input, cell.id).figure
  const rules = card && run ? brokenRules(blocksAt(card, run, run.rest)) : []
  return rules.map((rule) => `${blockQuote(cardMarkdown(rule))}\n\n`).join('')
}

function commandsText(commands: readonly { readonly text: string }[]): string {
  return commands.map(({ text }) => `> ${text}`).join('\n')
}

function setupText(cell: ScenarioCell): string {
  const setup = setupOf(cell)
  if (setup === null) return ''
  const commands = commandsText(cell.commands.slice(0, setup.length))
  return `<details><summary>${oneLine(setup.says)}</summary>\n\n${fenceCode(commands)}\n\n</details>\n\n`
}

function verdictText(cell: ClaimCell, input: ExportInput): string {
  if (input.isTaskSheet === true) return `**${t('Is this true?')}** ${t(VERDICT_CHOICES)}`
  const conclusion = cell.conclusion === undefined ? '' : `${proseMarkdown(cell.conclusion)}\n\n`
  return `**${t(VERDICT_WORDS[cell.verdict])}** ${conclusion}${proofWords(stateOf(input, cell.id))}`
}

function questionText(cell: QuestionCell, { lesson, isTaskSheet }: ExportInput): string {
  const asked = `**${t('Interview question.')}** ${proseMarkdown(cell.question)}`
  if (isTaskSheet === true) return asked
  const answer = modelAnswer(cell, answerPointer(lesson, cell, false))
  return `${asked}\n\n<details><summary>${t('Answer')}</summary>\n\n${proseMarkdown(answer)}\n\n</details>`
}

function nameOf(id: string, input: ExportInput): string {
  if (isTask(input, id)) return `${t(TRY_IT)}\n\n`
  return isNamed(id) && !input.lesson.isNotebook ? `${t('Run `{id}`:', { id })}\n\n` : ''
}

/** Returns the output of a cell, followed by its error if it failed. */
function outputOf(id: string, input: ExportInput, isWanted = (_: View): boolean => true): string[] {
  const { lesson } = input
  const state = stateOf(input, id)
  const { problem } = state
  const output = lesson.isNotebook ? withoutAdvice(state.output) : state.output
  const texts = partsWithPicture({ ...state, output }, lesson)
    .filter(isWanted)
    .map(printedView)
  return problem === null ? texts : [...texts, say(problem)]
}

function predictText(cell: PredictCell, { isTaskSheet }: ExportInput): string {
  const answers = shownOptions(cell).map(({ text, right, ...option }) =>
    isTaskSheet === true
      ? `- ${oneLine(text)}`
      : `<details><summary>${oneLine(text)}</summary>\n\n${right ? t('Correct.') : t('Incorrect.')} ${feedbackOn(cell, option).map(oneLine).join('\n\n')}\n\n</details>`,
  )
  const list = answers.join(isTaskSheet === true ? '\n' : '\n\n')
  const { picture, witness } = cell.generated?.version ?? {}
  return [
    `**${predictionTitle(cell)}** ${proseMarkdown(cell.question)}`,
    ...(picture ? [fenceCode(viewText(picture))] : []),
    list,
    ...(witness && isTaskSheet !== true
      ? [`<details><summary>${t('Evidence')}</summary>`, fenceCode(viewText(witness)), '</details>']
      : []),
  ].join('\n\n')
}

function challengeText(cell: ChallengeCell, { isTaskSheet }: ExportInput): string {
  const title = cell.isUnlimited
    ? t('Challenge: break {property}.', { property: cell.property })
    : t('Challenge: break {property} in at most {n} steps.', { property: cell.property, n: cell.steps })
  const goal = `**${title}** ${proseMarkdown(cell.says)}`
  const setup = cell.commands.length === 0 ? [] : [fenceCode(commandsText(cell.commands))]
  const solution = `<details><summary>${t('One solution')}</summary>\n\n${fenceCode(cell.solution.map((line) => `> ${line}`).join('\n'))}\n\n</details>`
  return [goal, ...setup, ...(isTaskSheet === true ? [] : [solution])].join('\n\n')
}

/** Wraps text in a code fence that is longer than any run of backticks in the text. */
function fenceCode(text: string, language = 'text'): string {
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map((run) => run[0].length))
  const fence = '`'.repeat(longest + 1)
  return `${fence}${language}\n${text}\n${fence}`
}

function blockQuote(text: string): string {
  return text
    .trim()
    .split('\n')
    .map((line) => `> ${line}`)
    .join('\n')
}

function oneLine(text: string): string {
  return balanceInline(text.replace(/\s+/g, ' ').trim())
}
