/** Renders a failed check: what happened, the diagram, the rule, and then the code that ran. */

import type { RaceView } from '../../core/base/app/raceView.ts'
import { say, sayView } from '../../core/base/text/language.ts'
import { commaList } from '../../core/base/text/phrasing.ts'
import type { SpaceTime } from '../../core/base/views/spaceTime.ts'
import type { TimelineView, View } from '../../core/base/views/view.ts'
import { timelineDiagram } from '../../core/draw/spaceTime/timelineDiagram.ts'
import { fittedSvg } from '../../core/draw/svg/svg.ts'
import { viewText } from '../../core/draw/text.ts'
import { withInvolvedLanes } from '../../core/draw/timeline/involvedLanes.ts'
import { foldedUpTo } from '../../core/draw/timeline/lateSteps.ts'
import { happenedText, quotedLine, ruleTexts } from '../../exercises/check/report/reportWords.ts'
import { handlerAt } from '../../exercises/check/report/shownHandler.ts'
import {
  codeLegend,
  type FunctionListing,
  functionListings,
  splitListings,
} from '../../exercises/excerpt/functionListings.ts'
import { pinnedSteps } from '../../exercises/excerpt/listedSteps.ts'
import { stepNote } from '../../exercises/excerpt/stepNote.ts'
import { withMarkedFields } from '../../exercises/excerpt/withMarkedFields.ts'
import type { CheckResult } from '../../exercises/format/exercise.ts'
import { withLabelValues } from '../../migrations/labelValues.ts'
import type { WebExercise } from '../../teaching/export/index.ts'
import { isDiagram, spaceTimeHtml, timelineHtml } from '../../teaching/html/figure/spaceTimeHtml.ts'
import { raceHtml } from '../../teaching/html/raceHtml.ts'
import { button, el, fill } from '../page/element.ts'
import type { AnswerEditor } from './answerEditor.ts'
import { failureDiagram, withOwnLanes } from './failureDiagram.ts'
import { codeColumns, codeView, facts, placeLink, withCode } from './reportView.ts'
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
/** A diagram with more lanes than this shows only those that its rows use. */
const MAX_LANES = 5

export function failureView(check: CheckResult, options: Options): HTMLElement {
  const { exercise, editor } = options
  const { expected, why } = ruleTexts(check)
  const logs = el('div', '')
  const section = exercise.sections[check.section ?? '']
  const [happened, quoted] = [happenedText(check), quotedLine(check, exercise.cardLines)]
  return el(
    'div',
    'failure',
    el('h2', { tabIndex: -1 }, withCode(say(check.name))),
    el('p', 'happened', happened && withCode(happened)),
    traceView(check, editor, logs),
    facts(
      [WORDS.expected, expected && withCode(expected)],
      [WORDS.why, why && withCode(why)],
      [WORDS.at, check.place && placeLink(check.place, editor)],
      [
        WORDS.logged,
        check.trace === null && check.log.length > 0 && el('pre', 'wraps', check.log.join('\n')),
      ],
    ),
    logs,
    hintsView(check.hints.map(say).map(withCode), options),
    functionsView(check, editor),
    facts(
      [WORDS.algorithm, quoted && withCode(quoted)],
      [WORDS.read, section && el('a', { href: section.href }, section.title)],
    ),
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

/** The slider also chooses the step whose servers' logs fill `logsView`. */
function traceView(check: CheckResult, editor: AnswerEditor, logsView: HTMLElement): HTMLElement | null {
  if (check.race?.kind === 'race') return raceView(check.race, editor)
  if (check.trace === null) return null
  const { picture, wrongStep, steps } = check.trace
  const text = el('pre', { tabIndex: 0 }, viewText(picture, { width: 100 }))
  const whole = el('details', '', el('summary', '', WORDS.wholeTrace), text)
  if (picture.kind !== 'timeline' || wrongStep === undefined) return el('div', '', drawing(picture), whole)
  const stops = [...new Set(picture.rows.map(({ step }) => step + 1))].filter((step) => step <= steps)
  const [title, shown] = [el('h3', ''), el('div', '')]
  const detailed = withMarkedFields(picture, check)
  const diagramAt = (step: number, view: TimelineView): SpaceTime =>
    step === wrongStep
      ? failureDiagram(view, wrongStep, check.scene?.inFlight)
      : timelineDiagram(withLabelValues(view))
  const show = (step: number): void => {
    slider.value = String(stops.indexOf(step))
    title.textContent = WORDS.stepOf(step, steps, step === wrongStep)
    title.className = step === wrongStep ? 'bad' : ''
    slider.ariaValueText = title.textContent
    const [before, logs] = [step - 1, step].map((at) => check.scene?.steps[at - check.scene.first]?.logs)
    const folded = foldedUpTo(detailed, step, ROWS, pinnedSteps(check))
    const view = folded.lanes.length > MAX_LANES ? withInvolvedLanes(folded) : folded
    // The marked step's note is under its handler.
    const note = step === wrongStep ? [] : stepNote(check, step, codeColumns())
    fill(
      shown,
      drawing(view, (said) => spaceTimeHtml(withOwnLanes(diagramAt(step, said), check.scene?.ownNodes))),
      note.length > 0 && codeView(note),
    )
    fill(
      logsView,
      logs && (logs.nodes.some(({ log }) => log !== null) ? serverLogs(logs, before) : drawing(logs)),
    )
    markInEditor(check, step, editor)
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
  return el('div', 'trace', el('div', 'summary', title, slider), shown, whole)
}

function raceView(race: RaceView, editor: AnswerEditor): HTMLElement {
  const [file = null] = race.files
  editor.mark(
    file,
    race.rows.flatMap(({ place }) => (place?.file === file ? place.line : [])),
  )
  return el('div', { className: 'picture', innerHTML: raceHtml(race) })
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

function markInEditor(check: CheckResult, at: number, editor: AnswerEditor): void {
  const handler = handlerAt(check, at)
  const culprit = handler?.culprit
  const file = culprit?.statement.owner.file ?? handler?.code.functions[0]?.file ?? null
  const ran = [...(culprit ? [culprit.statement] : []), ...(handler?.code.ran ?? [])]
  editor.mark(
    file,
    ran.filter(({ owner }) => owner.file === file).map(({ first }) => first),
  )
}

function functionsView(check: CheckResult, editor: AnswerEditor): HTMLElement | null {
  const [shown, rest] = splitListings(functionListings(check, codeColumns()))
  if (shown.length === 0) return null
  const viewOf = ({ name, place, when, lines }: FunctionListing): HTMLElement[] => [
    el('h3', '', el('code', '', name), ' ', placeLink(place, editor), ' ', el('span', 'dim', when)),
    codeView(lines),
  ]
  const others = el('summary', '', WORDS.alsoRan(commaList(rest.map(({ name }) => name))))
  return el(
    'div',
    'functions',
    ...shown.flatMap(viewOf),
    rest.length > 0 && el('details', '', others, ...rest.flatMap(viewOf)),
    el('p', 'facts', codeLegend()),
  )
}
