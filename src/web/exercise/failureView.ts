/** Renders a failed check: what happened, its hints, and its trace, which opens on the step that went wrong. */

import { say, sayView } from '../../core/base/language.ts'
import { type TimelineView, toned, type View } from '../../core/base/view.ts'
import { fittedSvg } from '../../core/draw/svg/svg.ts'
import { viewText } from '../../core/draw/text.ts'
import { foldedUpTo } from '../../core/draw/timeline/lateSteps.ts'
import { happenedText, quotedLine, sentenceOf, whyText } from '../../exercises/check/reportWords.ts'
import { callPath, handlerAt, type ShownHandler } from '../../exercises/check/shownHandler.ts'
import { codeLegend, handlerSummary } from '../../exercises/excerpt/handlerLines.ts'
import { listedSteps, listHeading, pinnedSteps } from '../../exercises/excerpt/listedSteps.ts'
import { rankFunctions } from '../../exercises/excerpt/rankClauses.ts'
import type { CheckResult } from '../../exercises/format/exercise.ts'
import type { WebExercise } from '../../teaching/export/index.ts'
import { isDiagram, spaceTimeHtml, timelineHtml } from '../../teaching/html/figure/spaceTimeHtml.ts'
import { button, el, fill, list } from '../page/element.ts'
import type { AnswerEditor } from './answerEditor.ts'
import { failureDiagram } from './failureDiagram.ts'
import { codeView, facts, placeLink, withCode } from './reportView.ts'
import { serverLogs } from './serverLogs.ts'
import { WORDS } from './words.ts'

interface Options {
  readonly exercise: WebExercise
  readonly editor: AnswerEditor
  /** The number of hints that the learner has already opened. */
  readonly hints: number
  onHint(count: number): void
}

/** The number of rows of the timeline that are drawn, ending with the current step, besides late messages. */
const ROWS = 12
const CODE_ROWS = 40

export function failureView(check: CheckResult, options: Options): HTMLElement {
  const { exercise, editor } = options
  const sentence = (text: string | null): HTMLElement | null =>
    text ? withCode(sentenceOf(text, check)!) : null
  const why = whyText(check)
  const section = exercise.sections[check.section ?? '']
  const [happened, quoted] = [happenedText(check), quotedLine(check, exercise.cardLines)]
  return el(
    'div',
    'failure',
    el('h2', { tabIndex: -1 }, withCode(say(check.name))),
    el('p', 'happened', happened && withCode(happened)),
    facts(
      [WORDS.expected, sentence(check.expected)],
      [WORDS.why, why && withCode(why)],
      [WORDS.algorithm, quoted && withCode(quoted)],
      [WORDS.at, check.place && placeLink(check.place, editor)],
      [WORDS.read, section && el('a', { href: section.href }, section.title)],
      [
        WORDS.logged,
        check.trace === null && check.log.length > 0 && el('pre', 'wraps', check.log.join('\n')),
      ],
    ),
    hintsView(check.hints.map(say).map(withCode), options),
    traceView(check, editor),
  )
}

function hintsView(hints: readonly HTMLElement[], { hints: opened, onHint }: Options): HTMLElement {
  const shown = el('ol', { ariaLive: 'polite' }, ...hints.slice(0, opened).map((hint) => el('li', '', hint)))
  const update = (): void => {
    more.hidden = shown.children.length >= hints.length
    more.textContent = WORDS.showHint(shown.children.length + 1, hints.length)
  }
  const more = button('', () => {
    shown.append(el('li', '', hints[shown.children.length]))
    onHint(shown.children.length)
    update()
  })
  update()
  return el('div', 'hints', shown, more)
}

function traceView(check: CheckResult, editor: AnswerEditor): HTMLElement | null {
  if (check.trace === null) return null
  const { picture, wrongStep, steps } = check.trace
  const text = el('pre', { tabIndex: 0 }, viewText(picture, { width: 100 }))
  const whole = el('details', '', el('summary', '', WORDS.wholeTrace), text)
  if (picture.kind !== 'timeline' || wrongStep === undefined) return el('div', '', drawing(picture), whole)
  const stops = [...new Set(picture.rows.map(({ step }) => step + 1))].filter((step) => step <= steps)
  const [title, shown] = [el('h3', ''), el('div', '')]
  const listed = listedSteps(check)
  const choices = listed.map(({ step, at, node, name, did }) =>
    el(
      'button',
      { type: 'button', onclick: () => show(at) },
      el('b', '', WORDS.listedStep(step)),
      ' ',
      el('code', '', `${node} ${name}`),
      ' ',
      el('span', '', did),
    ),
  )
  const wrongStepHtml = (view: TimelineView): string =>
    spaceTimeHtml(failureDiagram(view, wrongStep, check.scene?.inFlight))
  const show = (step: number): void => {
    const current = check.scene?.steps[step - check.scene.first]?.handler?.step
    for (const [i, choice] of choices.entries()) choice.ariaPressed = String(listed[i]!.step === current)
    slider.value = String(stops.indexOf(step))
    title.textContent = WORDS.stepOf(step, steps, step === wrongStep)
    title.className = step === wrongStep ? 'bad' : ''
    slider.ariaValueText = title.textContent
    const [before, logs] = [step - 1, step].map((at) => check.scene?.steps[at - check.scene.first]?.logs)
    fill(
      shown,
      drawing(
        foldedUpTo(picture, step, ROWS, pinnedSteps(check)),
        step === wrongStep ? wrongStepHtml : timelineHtml,
      ),
      logs && (logs.nodes.some(({ log }) => log !== null) ? serverLogs(logs, before) : drawing(logs)),
      stepView(check, step, editor),
    )
  }
  const slider = el('input', {
    type: 'range',
    min: '0',
    max: String(stops.length - 1),
    ariaLabel: WORDS.step,
    hidden: stops.length < 2,
  })
  slider.oninput = () => show(stops[slider.valueAsNumber]!)
  show(wrongStep)
  const overview =
    listed.length === 0 ? [] : [el('p', '', listHeading(check, listed)), list(choices, 'listed-steps')]
  return el('div', 'trace', ...overview, el('div', 'summary', title, slider), shown, whole)
}

function drawing(view: View, diagramHtml = timelineHtml): HTMLElement {
  if (view.kind === 'timeline' && isDiagram(view))
    return el('div', {
      className: 'picture',
      role: 'img',
      ariaLabel: WORDS.trace,
      innerHTML: diagramHtml(sayView(view)),
    })
  const width = (document.querySelector('.panes')?.clientWidth ?? 600) - 48
  return el('div', { className: 'picture', innerHTML: fittedSvg(view, WORDS.trace, width).svg })
}

/** Describes what a step did to its node, and marks the lines that it ran in the editor. */
function stepView(check: CheckResult, at: number, editor: AnswerEditor): HTMLElement {
  const step = check.scene?.steps[at - check.scene.first]
  const handler = handlerAt(check, at)
  const culprit = handler?.culprit
  const file = culprit?.statement.owner.file ?? handler?.code.functions[0]?.file ?? null
  const ran = [...(culprit ? [culprit.statement] : []), ...(handler?.code.ran ?? [])]
  editor.mark(
    file,
    ran.filter(({ owner }) => owner.file === file).map(({ first }) => first),
  )
  const changes = (step?.changes ?? []).map(({ name, before, after }) =>
    el(
      'span',
      '',
      `${name} `,
      el('mark', '', before === null ? `${WORDS.added}: ${after}` : `${before} → ${after ?? WORDS.removed}`),
    ),
  )
  return el(
    'div',
    '',
    ...(step?.node
      ? [
          el('h3', '', WORDS.stateAfter(step.node, handler?.step ?? at)),
          list([...changes, ...step.did.map(say), ...step.unchanged], 'state'),
        ]
      : []),
    handler && el('h3', '', WORDS.codeAt(handler.step, callPath(handler))),
    handler && functionsView(handler),
    handler &&
      el(
        'p',
        '',
        culprit && placeLink(`${file}:${culprit.statement.first}`, editor),
        culprit && WORDS.culprit(say(culprit.did)),
        WORDS.marked,
      ),
  )
}

/** Shows a summary of the step's code, with a button that opens each function in full. */
function functionsView(handler: ShownHandler): HTMLElement {
  const [all, shown] = [rankFunctions(handler), el('div', '')]
  const open = (index: number): void => {
    const one = all[index - 1]
    for (const [i, choice] of choices.entries()) choice.ariaPressed = String(i === index)
    const code = codeView((columns) => [
      ...handlerSummary(handler, columns, one ? Infinity : CODE_ROWS, one ? [one] : all),
      toned('dim', codeLegend(handler, columns)),
    ])
    fill(shown, code)
  }
  const choices = [WORDS.keyLines, ...all.map(({ name }) => el('code', '', name))].map((name, i) =>
    el('button', { type: 'button', onclick: () => open(i) }, name),
  )
  // A single function has nothing to compete with.
  open(all.length === 1 ? 1 : 0)
  return el('div', '', all.length > 1 && list(choices, 'ran-functions'), shown)
}
