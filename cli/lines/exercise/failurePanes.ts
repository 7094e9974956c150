/** Lays out one step of a failed trace in two panes: what happened, and the learner's code. */
import { say, t } from '../../../src/core/base/language.ts'
import { type Line, type TimelineView, toned } from '../../../src/core/base/view.ts'
import { lineWidth, padLine, safeLine, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { callPath, handlerAt, type ShownHandler } from '../../../src/exercises/check/shownHandler.ts'
import { codeLegend, handlerPages, handlerSummary } from '../../../src/exercises/excerpt/handlerLines.ts'
import { type ListedStep, pinnedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import { rankFunctions } from '../../../src/exercises/excerpt/rankClauses.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import { beside, pane } from '../panes.ts'
import { consequencesOf, drawnSteps } from './drawnSteps.ts'
import type { ReportOptions } from './reportOptions.ts'
import { functionLines } from './stepList.ts'
import { stepState } from './stepState.ts'
import { stepTimeline } from './stepTimeline.ts'

export type FailureCursor = NonNullable<ReportOptions['cursor']>

interface PaneFocus extends FailureCursor {
  readonly listed: readonly ListedStep[]
}

/** A failed check whose trace can be shown step by step. */
export type SteppedCheck = CheckResult & {
  readonly trace: { readonly picture: TimelineView; readonly wrongStep: number }
  readonly scene: object
}

/** The width from which the panes stand side by side. */
const SIDE_BY_SIDE = 70
/** Below this width, an opened function also takes the timeline's place, so that few of its lines wrap. */
const TIMELINE_BESIDE_PAGE = 130
/** The rows inside a pane that the timeline keeps for itself. */
const MIN_TIMELINE = 5
/** The timeline's share of the width, up to a maximum in columns. */
const TIMELINE_WIDTH = { share: 0.43, max: 76 }
/** An estimate, because a label may continue on a second line. */
const LINES_PER_TIMELINE_ROW = 1.5
/** The state below the timeline asks for a third of the pane, but for at least this many rows. */
const MIN_STATE = 3
/** From this many rows on, a blank one is reserved between the timeline and the state. */
const MIN_ROWS_FOR_GAP = 15
/** The columns that a pane's border and padding take. */
const PANE_FRAME = 4

export function isStepped(check: CheckResult | null): check is SteppedCheck {
  return (
    check?.scene !== undefined &&
    check.trace?.picture.kind === 'timeline' &&
    check.trace.wrongStep !== undefined
  )
}

/** Returns the steps at which the cursor can stop. */
export function stopsIn(check: SteppedCheck): number[] {
  const { trace, scene } = check
  return drawnSteps(trace.picture, trace.wrongStep, pinnedSteps(check))
    .map(({ step }) => step)
    .filter((step) => scene.steps[step - scene.first] !== undefined)
}

/** Returns `height` lines, with a summary of the code. On a narrow screen, that follows in further lines. */
export function failurePanes(check: SteppedCheck, focus: PaneFocus, width: number, height: number): Line[] {
  const handler = handlerAt(check, focus.step)
  if (width < SIDE_BY_SIDE)
    return [...timelinePane(check, focus, width, height), ...summaryPane(handler, width, height)]
  const left = timelineWidth(width)
  return beside(timelinePane(check, focus, left, height), left, summaryPane(handler, width - left, height))
}

/**
 * Returns `height` lines with a page of the step's functions in full, above their names. Returns null if paging has
 * come around to the summary.
 */
export function openedFunctions(
  check: SteppedCheck,
  focus: PaneFocus,
  width: number,
  height: number,
): Line[] | null {
  const handler = focus.codePage === 0 ? null : handlerAt(check, focus.step)
  if (handler === null) return null
  const all = rankFunctions(handler)
  const namesOf = (open: typeof all): Line[] =>
    all.length > 1 ? functionLines(all, open, width, Math.max(1, height / 4)) : []
  const rows = height - namesOf([]).length
  const left = width < TIMELINE_BESIDE_PAGE ? 0 : timelineWidth(width)
  const pages = handlerPages(handler, width - left - PANE_FRAME, Math.max(1, rows - 2))
  const number = focus.codePage % (pages.length + 1)
  const page = pages[number - 1]
  if (page === undefined) return null
  const code = codePane(handler, page.lines, ` Tab: ${number}/${pages.length}`, width - left, rows)
  return [
    ...(left === 0 ? code : beside(timelinePane(check, focus, left, rows), left, code)),
    ...namesOf(page.functions),
  ]
}

/** Returns the height at which the panes show the whole trace, and all the code of each listed step. */
export function fullHeight(check: SteppedCheck, listed: readonly ListedStep[], width: number): number {
  if (width < SIDE_BY_SIDE) return Number.POSITIVE_INFINITY
  const { picture, wrongStep } = check.trace
  const left = timelineWidth(width)
  const code = listed.map(
    ({ handler }) => handlerSummary(handler, width - left - PANE_FRAME, Infinity).length,
  )
  const state = stepState(check, wrongStep, left - PANE_FRAME, Number.POSITIVE_INFINITY)
  const timeline = Math.ceil(LINES_PER_TIMELINE_ROW * picture.rows.length) + 2
  return Math.max(...code, timeline + state.length) + 2
}

function timelineWidth(width: number): number {
  return Math.min(TIMELINE_WIDTH.max, Math.round(width * TIMELINE_WIDTH.share))
}

function timelinePane(
  check: SteppedCheck,
  { step, listed }: PaneFocus,
  width: number,
  height: number,
): Line[] {
  const { trace, scene } = check
  const [columns, rows] = [width - PANE_FRAME, height - 2]
  const shown = scene.steps[step - scene.first]
  const drawn = drawnSteps(trace.picture, trace.wrongStep, pinnedSteps(check))
  const draw = (room: number) =>
    stepTimeline(trace.picture, drawn, {
      at: step,
      wrong: trace.wrongStep,
      named: trace.namedStep,
      listed: listed.map((one) => one.step),
      handler: shown?.handler?.step ?? step,
      node: shown?.node ?? null,
      width: columns,
      height: room,
    })
  const gapRows = rows >= MIN_ROWS_FOR_GAP ? 1 : 0
  const others = listed.filter((one) => one.step !== step)
  // The heading, the current step, and a row for each of the other listed ones come before the state.
  const own = drawn.find((one) => one.step === step)?.rows.length ?? 0
  // So do the consequences of a lost write, whose notes wrap.
  const later = step === trace.wrongStep ? consequencesOf(drawn, step).flatMap((one) => one.rows) : []
  const needed = 1 + own + others.length + Math.ceil(LINES_PER_TIMELINE_ROW * later.length)
  const stateRows = Math.min(rows - Math.max(MIN_TIMELINE, needed), Math.max(MIN_STATE, Math.floor(rows / 3)))
  // The state is drawn twice, because it also gets the rows that the timeline leaves unused.
  const wanted = stepState(check, step, columns, stateRows)
  const { lines: timeline, sampled } = draw(rows - wanted.length - gapRows)
  const state = stepState(check, step, columns, rows - timeline.length - gapRows)
  const gap = timeline.length + state.length < rows ? [[]] : []
  const title =
    sampled === null
      ? t('What happened')
      : t('What happened · {n}/{all} steps', { n: sampled, all: trace.steps })
  const note = stepNote(check, step, columns - 2)
  return pane([...timeline, ...gap, ...state], { title, note, width, height })
}

/** Names the step, and relates it to the earlier one that the list and the code show, if they differ. */
function stepNote({ trace, scene }: SteppedCheck, step: number, width: number): string {
  const ran = scene.steps[step - scene.first]?.handler?.step ?? step
  const related = t('step {step}, after your step {ran}', { step, ran })
  if (ran < step && textWidth(related) <= width) return related
  return say(`step ${step} of ${trace.steps}${ran === step && step === trace.wrongStep ? ' is marked' : ''}`)
}

function summaryPane(handler: ShownHandler | null, width: number, height: number): Line[] {
  const [columns, rows] = [width - PANE_FRAME, Math.max(1, height - 2)]
  if (handler === null) {
    const says = wrapSpans(
      toned('dim', t('None of your handlers runs in this step. ← and → go to another.')),
      columns,
    )
    return pane(says, { title: t('Your code'), width, height, tone: 'you' })
  }
  const isWhole = handlerSummary(handler, columns, Infinity).length <= rows
  return codePane(
    handler,
    handlerSummary(handler, columns, rows),
    isWhole ? '' : ` ${t('Tab: more')}`,
    width,
    height,
  )
}

function codePane(
  handler: ShownHandler,
  [heading = [], ...lines]: readonly Line[],
  key: string,
  width: number,
  height: number,
): Line[] {
  const more = toned('code', key)
  return pane([[...padLine(heading, width - PANE_FRAME - lineWidth(more)), ...more], ...lines], {
    title: `${t('Your code at step {n}', { n: handler.step })} · ${callPath(handler)}`,
    note: safeLine(codeLegend(handler, width - 6)),
    width,
    height,
    tone: 'you',
  })
}
