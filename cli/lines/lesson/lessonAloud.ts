/** Renders a whole lesson for screen readers, with diagrams as sentences and no symbols. */

import { isDeepStrictEqual } from 'node:util'
import { say, t, tn } from '../../../src/core/base/text/language.ts'
import { sentences, withCurlyQuotes } from '../../../src/core/base/text/phrasing.ts'
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import { type Line, plain, type View } from '../../../src/core/base/views/view.ts'
import { plainInline } from '../../../src/core/draw/markdown/inlineSpans.ts'
import { markdownForScreenReader } from '../../../src/core/draw/markdown/screenReader.ts'
import { fateWords, saySpaceTime } from '../../../src/core/draw/spaceTime/spaceTimeWords.ts'
import { spokenLine, spokenText } from '../../../src/core/draw/spokenText.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { breakingFigures } from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { isWrittenAsFigure } from '../../../src/lessons/format/figure/figureSpec.ts'
import { otherSettings } from '../../../src/lessons/format/figure/settingWords.ts'
import {
  type Cell,
  type ClaimCell,
  isNamed,
  type LabCell,
  type Lesson,
  type PredictCell,
  type RunCell,
} from '../../../src/lessons/format/lesson.ts'
import { lessonFacts, shownSources } from '../../../src/lessons/format/lessonFacts.ts'
import { answerPointer, modelAnswer } from '../../../src/lessons/format/modelAnswer.ts'
import { shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import { feedbackOn } from '../../../src/lessons/format/problem/feedback.ts'
import { numberShownLines, setupOf, shownCommands } from '../../../src/lessons/format/setup.ts'
import { type CellState, viewsOf } from '../../../src/lessons/run/cellState.ts'
import { claimWords, VERDICT_WORDS } from '../../../src/lessons/run/claimWords.ts'
import { flatViews } from '../../../src/lessons/run/figure/figureSubject.ts'
import {
  allVerdicts,
  exampleWords,
  isNarrated,
  stepSentence,
  verdictLine,
  verdictWords,
} from '../../../src/lessons/run/figure/figureWords.ts'
import { shownValues } from '../../../src/lessons/run/figure/shownOutput.ts'
import { recordedOutput, recordedWords } from '../../../src/lessons/run/labOutput.ts'
import type { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { algorithmAloud } from '../algorithm/algorithmAloud.ts'
import { brokenRulesOf } from '../algorithm/figureCard.ts'
import { describeFigure, type Figure } from '../figure/describeFigure.ts'
import type { Piece } from './pieces.ts'
import { nextStepLines, type PrintedBlock, printedBlocks, printedPieces } from './printedBlocks.ts'
import { problemLines } from './problemLines.ts'

/** Returns the lesson's blocks, which fit in `width` columns. Without an exercise, it leads on to `next`. */
export function blocksAloud(
  notebook: LessonRun,
  width: number,
  pieces = printedPieces(notebook.lesson),
  showsCommands = false,
  next?: Lesson,
): PrintedBlock[] {
  return printedBlocks(
    pieces,
    (piece) => pieceAloud(piece, notebook, width, showsCommands, next),
    (cell) => answersAloud(cell, width),
    (title) => wrapForSpeech(t('{text}.', { text: t('End of “{title}”', { title }) }), width),
  )
}

function pieceAloud(
  piece: Piece,
  notebook: LessonRun,
  width: number,
  showsCommands: boolean,
  next?: Lesson,
): Line[] {
  switch (piece.kind) {
    case 'intro':
      return intro(notebook.lesson, width)
    case 'prose':
      return markdownForScreenReader(piece.markdown, width).slice(0, -1)
    case 'cell':
      return cellAloud(piece.cell, notebook, width, showsCommands)
    case 'fold':
      return wrapForSpeech(t('{text}.', { text: t('Optional: {title}', { title: piece.title }) }), width)
    case 'older':
      return []
    case 'end':
      return nextStepLines(notebook.lesson, next, width)
    case 'sources':
      return shownSources(notebook.lesson).flatMap((source, i) =>
        wrapForSpeech(t('Source: {source}.', { source: `[${i + 1}] ${plainInline(source)}` }), width),
      )
  }
}

function intro(lesson: Lesson, width: number): Line[] {
  const { labels, notes } = lessonFacts(lesson)
  const facts = [lesson.title, ...labels, ...notes]
  if (lesson.isNotebook) return wrapForSpeech(facts.join('. '), width)
  return wrapForSpeech(
    t('Lesson {number}: {facts}.', { number: lessonNumber(lesson), facts: facts.join('. ') }),
    width,
  )
}

function cellAloud(cell: Cell, notebook: LessonRun, width: number, showsCommands: boolean): Line[] {
  const state = notebook.cells.find((one) => one.cell.id === cell.id)!
  switch (cell.kind) {
    case 'scenario':
    case 'ts':
      return figureAloud(describeFigure(notebook.lesson, cell)!, state, width, showsCommands)
    case 'predict':
      return questionAloud(cell, width)
    case 'claim':
      return claimAloud(cell, state, width, showsCommands)
    case 'algorithm':
      return algorithmAloud(cell.algorithm, breakingFigures(notebook.lesson, cell)).flatMap((row) =>
        wrapForSpeech(row, width),
      )
    case 'lab':
      return [
        ...wrapForSpeech(t('Lab {id}, {recorded}.', { id: cell.id, recorded: recordedWords(cell) }), width),
        ...commandsAloud(showsCommands ? cell.commands : untoldCommands(cell), width),
        ...outcome({ ...state, output: recordedOutput(cell) }, width),
      ]
    case 'question':
      return [
        ...paragraph(t('Interview question: {question}', { question: cell.question }), width),
        ...paragraph(
          t('Answer: {answer}', { answer: modelAnswer(cell, answerPointer(notebook.lesson, cell, false)) }),
          width,
        ),
      ]
    case 'challenge': {
      return [
        ...wrapForSpeech(
          cell.isUnlimited
            ? t('Challenge: break {property}.', { property: cell.property })
            : tn(
                cell.steps,
                'Challenge: break {property} in at most {n} step.',
                'Challenge: break {property} in at most {n} steps.',
                { property: cell.property },
              ),
          width,
        ),
        ...markdownForScreenReader(cell.says, width).slice(0, -1),
        ...(showsCommands ? commandsAloud(cell.commands, width) : []),
        ...outcome(showsCommands ? state : { ...state, output: null }, width),
      ]
    }
  }
}

/** Leaves out the requests that a lab's recorded timeline reads out anyway. */
function untoldCommands({ commands, expected }: LabCell): LabCell['commands'] {
  const drawn = expected ? commands.findLastIndex(({ text }) => text === 'show timeline') : -1
  return commands.filter(({ text }, i) => i > drawn || !text.startsWith('ask '))
}

function figureAloud(figure: Figure, state: CellState, width: number, showsCommands: boolean): Line[] {
  const { cell, name, caption } = figure
  const own = caption === setupOf(cell)?.says ? null : caption
  const title = [name === null ? [] : `${name}.`, own ?? []].flat().join(' ')
  const isScript = showsCommands || cell.kind === 'ts' || !isWrittenAsFigure(cell)
  const head = [...paragraph(title, width), ...runAloud(cell, width, isScript)]
  const { figure: run } = state
  if (run === undefined || run.steps.length === 0) return [...head, ...outcome(state, width)]
  const views = untoldViews(run, viewsOf(state.output).flatMap(flatViews), isScript)
  const spoken = (text: string): Line[] => wrapForSpeech(text.replaceAll('`', ''), width)
  const output: View | null = views.length === 0 ? null : { kind: 'stack', views }
  return [
    ...head,
    ...runSentences(figure, run, !isScript && isNarrated(run)).flatMap(spoken),
    ...outcome({ ...state, output }, width),
    ...otherSettings(cell).flatMap(spoken),
  ]
}

/** Returns the views that add to the steps and verdicts. Lanes show the events that an author's sentences tell. */
function untoldViews(run: FigureRun, output: readonly View[], isScript: boolean): View[] {
  const hasSelection =
    run.scenes[0]!.shown !== undefined && run.picture !== 'quorums' && run.picture !== 'lanes'
  const isUntold = (view: View): boolean => {
    if (isScript || run.views.some((other) => isDeepStrictEqual(other, view))) return true
    if (view.kind === 'picture') return view.picture.shape !== 'spans' || !isNarrated(run)
    return view.kind === 'board' || run.picture === 'levels'
  }
  return (hasSelection ? run.views : output.filter(isUntold)).filter(
    ({ kind }) => kind !== 'verdict' && kind !== 'timeline',
  )
}

function runSentences(figure: Figure, run: FigureRun, isBrief: boolean): string[] {
  const { cell } = figure
  const diagram = run.spaceTime && saySpaceTime(run.spaceTime)
  const setup = withCurlyQuotes(setupOf(cell)?.says ?? '')
  const values = shownValues(cell, run)
  const stepWords = (n: number): string[] => {
    const sentence = stepSentence(cell, run, n)
    return sentence === setup ? [] : [t('Step {n}: {sentence}', { n, sentence })]
  }
  return [
    ...brokenRulesOf(figure, run),
    ...(isBrief ? [] : detailedVerdicts(run)),
    ...run.steps.flatMap(({ written }, n) => [
      ...stepWords(n),
      ...(diagram && written === null ? fateWords(diagram, run.steps[n - 1]?.at ?? 0, run.steps[n]!.at) : []),
      ...(!isBrief && run.checks.some(({ violatedAt }) => violatedAt === n)
        ? [t('Violated in step {n}', { n })]
        : []),
    ]),
    ...(isBrief ? allVerdicts(run).map((verdict) => verdictLine(verdict, run.checks)) : []),
    ...(values.length === 0 ? [] : [t('Values in the picture:'), ...values]),
  ]
}

function detailedVerdicts(run: FigureRun): string[] {
  const words = allVerdicts(run).map((verdict) => verdictWords(verdict, run))
  return [...words.flatMap(({ headline, detail }) => [headline, detail]), exampleWords(run) ?? ''].filter(
    Boolean,
  )
}

function runAloud(cell: RunCell, width: number, isScript: boolean): Line[] {
  const name = isNamed(cell.id) ? ` ${cell.id}` : ''
  const says = setupOf(cell)?.says.replaceAll('`', '')
  const setup = says === undefined ? [] : wrapForSpeech(t('Setup: {says}', { says }), width)
  if (!isScript) return setup
  return cell.kind === 'scenario'
    ? [plain(t('Run{name}.', { name })), ...setup, ...commandsAloud(shownCommands(cell), width)]
    : [
        plain(`TypeScript${name}:`),
        ...setup,
        ...numberShownLines(cell).flatMap(({ number, text }) =>
          wrapForSpeech(cell.isApp && text !== '' ? `${number}: ${text}` : text, width),
        ),
      ]
}

function commandsAloud(commands: readonly { readonly text: string }[], width: number): Line[] {
  return commands.flatMap(({ text }) => wrapForSpeech(t('Command: {text}', { text }), width))
}

function outcome({ output, problem }: CellState, width: number): Line[] {
  return [
    ...(output === null ? [] : [plain(t('It prints:')), ...renderView(output, { width, sentences: true })]),
    ...(problem === null
      ? []
      : say(problem)
          .split('\n')
          .flatMap((line) => wrapForSpeech(line, width))),
  ]
}

function questionAloud(cell: PredictCell, width: number): Line[] {
  return [
    ...markdownForScreenReader(t('Question: {question}', { question: cell.question }), width).slice(0, -1),
    ...problemLines(cell.generated?.version.picture, width, true).map(spokenLine),
    ...shownOptions(cell).flatMap(({ text }, i) =>
      paragraph(t('Answer {n}: {text}', { n: i + 1, text }), width),
    ),
  ]
}

/** A listener can't glance back at the options, so each reason follows the text of its option. */
function answersAloud(cell: PredictCell, width: number): Line[] {
  const reasons = shownOptions(cell).flatMap((option, i) => {
    const values = { n: i + 1, text: option.text }
    const paragraphs = option.right
      ? [t('Answer {n} is right: {text}', values), ...feedbackOn(cell, option)]
      : [t('Answer {n} is wrong: {text}', values), option.reason]
    return paragraph(paragraphs.join('\n\n'), width)
  })
  return [...reasons, ...problemLines(cell.generated?.version.witness, width, true).map(spokenLine)]
}

function paragraph(markdown: string, width: number): Line[] {
  return markdownForScreenReader(markdown, width).filter((line) => line.length > 0 && line[0]!.text !== '')
}

function claimAloud(
  cell: ClaimCell,
  { status, unproven }: CellState,
  width: number,
  showsCommands: boolean,
): Line[] {
  const statement = markdownForScreenReader(
    t('Is this true? {statement}', { statement: cell.statement }),
    width,
  ).slice(0, -1)
  const gaps = [
    t('Not proven by the cells in their current state.'),
    ...unproven.map((what) => say(`${what}.`)),
  ]
  if (status !== 'done') return [...statement, ...wrapForSpeech(gaps.join(' '), width)]
  return [
    ...statement,
    ...paragraph(`${t(VERDICT_WORDS[cell.verdict])} ${cell.conclusion ?? ''}`, width),
    ...(showsCommands || cell.conclusion === undefined
      ? wrapForSpeech(sentences(claimWords(cell)), width)
      : []),
  ]
}

function wrapForSpeech(text: string, width: number): Line[] {
  return wrapSpans(plain(spokenText(text)), width)
}
