/** Renders a prediction cell, showing its options and, once one is chosen, the right answer. */

import { t } from '../../../src/core/base/text/language.ts'
import type { Scene, SceneNode } from '../../../src/core/base/views/scene.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { plainInline } from '../../../src/core/draw/markdown/inlineSpans.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { justify, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { predictionTitle } from '../../../src/learner/review/flashcards.ts'
import type { PredictCell } from '../../../src/lessons/format/lesson.ts'
import { type ShownOption, shownOptions } from '../../../src/lessons/format/optionOrder.ts'
import { feedbackOn, hasWorking } from '../../../src/lessons/format/problem/feedback.ts'
import { pictureLines } from '../figure/pictureLines.ts'
import { networkLines, nodeLines } from '../figure/sceneLines.ts'
import { spelledOut, translated } from '../figure/wordedRun.ts'
import { type CellLines, type CellProps, gradeLine, INDENTED, indent, inlineMarkdown } from './cellParts.ts'
import { answeredProblem, inOneRow, problemLines } from './problemLines.ts'

export function predictLines(cell: PredictCell, props: CellProps, width: number): CellLines {
  const { chosen } = props.state
  if (chosen !== null) return answeredLines(cell, chosen, props, width)
  // The question and its options have to share one screen.
  const whole = questionLines(cell, props, width)
  const fits = whole.length <= (props.height ?? 0)
  return { lines: fits ? whole : questionLines(cell, { ...props, preview: null }, width), resultAt: 0 }
}

function answeredLines(cell: PredictCell, chosen: number, props: CellProps, width: number): CellLines {
  const version = cell.generated?.version
  const question = renderMarkdown(cell.question, width)
  const answer = [
    ...(hasWorking(cell) ? workedAnswerLines(cell, chosen, width) : answerLines(cell, chosen, width)),
    ...(cell.answers[chosen]!.right ? [] : problemLines(version?.witness, width)),
  ]
  if (version === undefined) return { lines: [...question, ...answer], resultAt: 0 }
  return answeredProblem(question, version.picture, answer, { width, height: props.height ?? Infinity })
}

function questionLines(cell: PredictCell, props: CellProps, width: number): Line[] {
  return [
    toned('strong', predictionTitle(cell)),
    ...indent(renderMarkdown(cell.question, width - 2)),
    ...previewLines(props, width),
    ...problemLines(cell.generated?.version.picture, width),
    plain(''),
    ...optionLines(cell, props, width),
    ...olderAnswer(props, width),
  ]
}

function optionLines(cell: PredictCell, props: CellProps, width: number): Line[] {
  const lines = shownOptions(cell).flatMap(({ text }, i) =>
    wrapSpans(inlineMarkdown(text), width, {
      first: props.isPlain ? plain(`  ${i + 1}. `) : [...plain('  '), ...toned('code', `[${i + 1}] `)],
      rest: plain(props.isPlain ? '     ' : '      '),
    }),
  )
  return cell.generated ? inOneRow(lines, width) : lines
}

function previewLines({ preview: recorded, isPlain }: CellProps, width: number): Line[] {
  if (!recorded) return []
  const preview = isPlain ? translated(recorded) : spelledOut(recorded)
  const scene = preview.scenes[0]!
  const picture =
    preview.picture === 'stage'
      ? [...nodeLines(withTellingNodes(scene), width - 2).flat(), ...networkLines(scene, 'stage', width - 2)]
      : pictureLines(preview, 0, width - 2, null)
  if (picture.length === 0) return []
  return [plain(''), ...indent([toned('dim', t('Before the first step')), ...picture])]
}

/** A first frame has no legend, so it keeps only the nodes that it can describe, and only in words. */
function withTellingNodes(scene: Scene): Scene {
  const nodes = scene.nodes.flatMap((node): SceneNode[] => {
    const { name, role, status, mood, term, log, values } = node
    const hasState = status !== '' || term !== null || log?.length || values.some(({ text }) => text !== '')
    if (!hasState && mood === 'plain' && ['', name].includes(role)) return []
    return [{ ...node, role: status === '' ? role : '', mood: mood === 'leads' ? 'plain' : mood }]
  })
  return { ...scene, nodes }
}

/** Renders the answer that the learner gave to an earlier version of the question. */
function olderAnswer({ state }: CellProps, width: number): Line[] {
  const answer = state.older?.answer ?? null
  if (answer === null) return []
  const words = t('Your answer to an earlier version of this question: {answer}', {
    answer: plainInline(answer),
  })
  return [plain(''), ...wrapSpans(toned('warn', words), width, INDENTED)]
}

/** Renders every option, and explains the right one and the one at the written position `chosen`. */
function answerLines(cell: PredictCell, chosen: number, width: number): Line[] {
  return [
    gradeLine(cell.answers[chosen]!.right),
    ...shownOptions(cell).flatMap((option, i) => {
      const isExplained = option.right || option.index === chosen
      // Below a picture, there is no room for the options that don't matter.
      if (cell.generated && !isExplained) return []
      const margin = plain('        ')
      const reason = wrapSpans(inlineMarkdown(option.reason), width, { first: margin, rest: margin })
      return [
        ...markedOption(option, i, chosen, width),
        ...(isExplained && option.reason !== '' ? reason : []),
      ]
    }),
  ]
}

/** Names the right option beside the grade, so that the chosen one leads straight to its mistake and the working. */
function workedAnswerLines(cell: PredictCell, chosen: number, width: number): Line[] {
  const options = shownOptions(cell)
  const position = options.findIndex(({ index }) => index === chosen)
  const given = options[position]!
  const correction = options.flatMap(({ text, right }, i) =>
    right && !given.right ? [...plain(` ${t('The answer: ')}${i + 1} `), ...inlineMarkdown(text)] : [],
  )
  return [
    ...wrapSpans([...gradeLine(given.right), ...correction], width),
    ...markedOption(given, position, chosen, width),
    // A hanging indent separates the paragraphs, because there is no room for blank lines.
    ...feedbackOn(cell, given).flatMap((paragraph) =>
      wrapSpans(inlineMarkdown(paragraph), width, { first: plain('  '), rest: plain('    ') }),
    ),
  ]
}

function markedOption(
  { text, right, index }: ShownOption,
  position: number,
  chosen: number,
  width: number,
): Line[] {
  const mark = right ? toned('good', '  ✓ ') : plain('    ')
  const you = index === chosen ? toned('you', t('◀ you')) : []
  const room = width - (you.length > 0 ? lineWidth(you) + 1 : 0)
  const [first = [], ...rest] = wrapSpans(inlineMarkdown(text), room, {
    first: [...mark, ...plain(`${position + 1} `)],
    rest: plain('      '),
  })
  return [you.length > 0 ? justify(first, you, width) : first, ...rest]
}

/** Renders the answer for plain text: the right option with its reason, and then why the others are wrong. */
export function printedAnswerLines(cell: PredictCell, width: number): Line[] {
  const options = shownOptions(cell).map((option, i) => ({ ...option, n: i + 1 }))
  const rightLines = options
    .filter(({ right }) => right)
    .flatMap(({ n, text, ...option }) => [
      ...wrapSpans(
        inlineMarkdown(t('Answer {n}: {text}', { n, text })).map((span) => ({ ...span, tone: 'strong' })),
        width,
      ),
      ...feedbackOn(cell, option).flatMap((paragraph) =>
        wrapSpans(inlineMarkdown(paragraph), width, INDENTED),
      ),
    ])
  const wrongLines = options
    .filter(({ right, reason }) => !right && reason !== '')
    .flatMap(({ n, reason }) =>
      wrapSpans(inlineMarkdown(t('Not {n}: {reason}', { n, reason })), width, INDENTED),
    )
  return [...rightLines, ...wrongLines, ...problemLines(cell.generated?.version.witness, width)]
}
