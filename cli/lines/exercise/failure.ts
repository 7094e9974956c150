/** Renders a failed check: what happened, what was expected and why, and the shortest counterexample. */

import { say, t } from '../../../src/core/base/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/view.ts'
import { cutLine, justify, lineWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { happenedText, quotedLine, sentenceOf, whyText } from '../../../src/exercises/check/reportWords.ts'
import { handlerAt, type ShownHandler } from '../../../src/exercises/check/shownHandler.ts'
import { pinnedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import { rankFunctions } from '../../../src/exercises/excerpt/rankClauses.ts'
import type { CheckReport, CheckResult } from '../../../src/exercises/format/exercise.ts'
import { cardQuotations } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { lessonNumber } from '../../../src/lessons/format/currentCourse.ts'
import { currentHeading } from '../../../src/lessons/format/headings.ts'
import { learnCommand } from '../learnCommand.ts'
import { REPORT_ROWS, tracePicture } from '../trace/tracePicture.ts'
import { wrapAfter } from '../wrapAfter.ts'
import { failurePanes, fullHeight, isStepped, openedFunctions, type SteppedCheck } from './failurePanes.ts'
import { checkLines, mark, NARROW, type ReportOptions, renderLabelled, SIGNS } from './reportOptions.ts'
import { functionLines, listLines, screenList } from './stepList.ts'
import { stepLogs } from './stepLogs.ts'
import { wrongStepLines } from './wrongStepLines.ts'

/** The maximum number of log lines shown under a check that has no trace. */
const MAX_LOGGED = 12
/** A width at which a command stays on one line. */
const UNWRAPPED = 1000
/** The least height of the panes, including their borders. */
const MIN_PANES = 10
/** Panes that have this height give any further rows to the details below them first. */
const COMFORTABLE_PANES = 20
/** The height of the panes on a screen that is too short even for `MIN_PANES`. */
const SMALLEST_PANES = 4
/** The number of rows of the reason that are visible without scrolling. */
const REASON_ROWS = 3
/** The least height of the panes if they make room for logs that show the failure. */
const PANES_ABOVE_LOGS = 8
/** The page gives one row in this many to the names of a step's functions. */
const ROWS_PER_NAME_ROW = 13

export function failureLines(report: CheckReport, check: CheckResult, options: ReportOptions): Line[] {
  if (options.height !== undefined && isStepped(check))
    return steppedLines(report, check, options, options.height)
  return stackedLines(report, check, options)
}

/** Returns the check's name and what happened. */
export function failureSummary(check: CheckResult, options: ReportOptions): Line[] {
  return [...checkLines(check, options), ...renderEvents(check, options)]
}

/** Lays out a printed report, or the screen for a check whose trace can't be stepped through. */
function stackedLines(report: CheckReport, check: CheckResult, options: ReportOptions): Line[] {
  const { expected, why, place } = factsOf(check, options)
  const facts = [...expected, ...why, ...place]
  // On a narrow screen, put the trace before the details so that it is visible first.
  const isNarrow = options.height !== undefined && options.width < NARROW
  const above = [
    ...headline(check, options),
    plain(''),
    ...renderEvents(check, options),
    ...(isNarrow ? [] : facts),
  ]
  const opened = hints(check, options)
  const isCrowded = options.height !== undefined && opened.length > 0
  const below = [
    ...(isNarrow ? facts : []),
    ...(isCrowded ? [] : [...section(check, options), ...others(report, check, options)]),
    ...opened,
  ]
  const end = afterBlankLine(below)
  if (check.trace === null) return [...above, ...renderLog(check, options), ...end]
  const rows =
    options.height === undefined
      ? REPORT_ROWS
      : options.height - above.length - 1 - (isNarrow ? 0 : end.length)
  return [...above, plain(''), ...traceLines(check, check.trace, rows, options), ...end]
}

/** Draws the trace in about `rows` rows, followed by the log, the state and the code of its listed steps. */
function traceLines(
  check: CheckResult,
  { picture, wrongStep }: NonNullable<CheckResult['trace']>,
  rows: number,
  options: ReportOptions,
): Line[] {
  // The mark on the wrong step takes the place of the indentation.
  const indent = wrongStep === undefined || options.aloud ? '  ' : ''
  const width = options.width - indent.length
  const drawn = tracePicture(picture, { ...options, rows, width, wrongStep, pinned: pinnedSteps(check) })
  return [
    ...drawn.map((line) => [...plain(indent), ...line]),
    ...afterBlankLine(stepLogs(check, wrongStep, options)),
    ...wrongStepLines(check, options),
  ]
}

function afterBlankLine(lines: readonly Line[]): Line[] {
  return lines.length === 0 ? [] : [plain(''), ...lines]
}

/** Lays out the screen so that the sentence, the list, the panes and the reason or the latest hint need no scrolling. */
function steppedLines(
  report: CheckReport,
  check: SteppedCheck,
  options: ReportOptions,
  height: number,
): Line[] {
  const { width, paneWidth = width, cursor = { step: check.trace.wrongStep, codePage: 0 } } = options
  const { expected, why, place } = factsOf(check, options)
  const title = headline(check, options)
  const says = renderEvents(check, options)
  const opened = hints(check, options)
  const earlierHints = hints(check, { ...options, hints: Math.max(0, options.hints - 1) })
  const latestHint = opened.slice(earlierHints.length)
  // A short reason often makes sense only together with what was expected.
  const reason = why.length > 1 ? why.slice(0, REASON_ROWS) : [...why, ...expected.slice(0, REASON_ROWS)]
  /** The rows below the panes that should be visible. */
  const reserved = opened.length > 0 ? latestHint.length : reason.length
  /** Those of them that even the list doesn't displace. */
  const essential = opened.length > 0 ? reserved : 1
  const steps = screenList(check, cursor.step, height)
  const listed = steps.all
  const leastList = Math.min(1, listed.length)
  const maxNames = Math.floor(height / ROWS_PER_NAME_ROW)
  const nameRows = Math.max(
    0,
    ...listed.map(({ handler }) => functionNames(handler, paneWidth, maxNames).length),
  )
  const room = Math.max(1, height - title.length - leastList - nameRows - MIN_PANES - essential)
  const isCut = says.length > room
  const above = isCut
    ? [...says.slice(0, room - 1), cutLine([...says[room - 1]!, ...plain(' …')], width)]
    : says
  const details = [
    ...why,
    ...expected,
    ...place,
    ...section(check, options),
    ...others(report, check, options),
  ]
  const below = [...latestHint, ...earlierHints, ...details]
  const logs = stepLogs(check, cursor.step, options)
  // The panes keep their height from step to step.
  const logRows = stepLogs(check, check.trace.wrongStep, options).length
  const spare = height - title.length - above.length
  // Logs that show the index of the failure say more than the reason, but don't displace a hint.
  const isAboutLogs = opened.length === 0 && check.scene.steps.some((step) => step.logs?.focus !== undefined)
  const logsFit =
    spare - logRows - leastList - nameRows >= (isAboutLogs ? PANES_ABOVE_LOGS : MIN_PANES + reserved)
  const shared = spare - (logsFit ? logRows : 0) - nameRows
  const list = listLines(check, steps, width, shared - MIN_PANES - essential)
  const free = shared - list.length
  const wanted = fullHeight(check, listed, paneWidth)
  const focus = { ...cursor, listed: steps.visible }
  const panes = openedFunctions(check, focus, paneWidth, Math.max(SMALLEST_PANES, spare - list.length)) ?? [
    ...failurePanes(check, focus, paneWidth, panesHeight({ free, wanted, reserved, below: below.length })),
    ...functionNames(handlerAt(check, cursor.step), paneWidth, nameRows),
  ]
  return [
    ...title,
    ...above,
    ...(spare > SMALLEST_PANES ? [...list, ...panes] : [...panes, ...list]),
    ...(logsFit ? [...logs, ...below] : [...below, ...afterBlankLine(logs)]),
    ...(isCut ? renderLabelled(t('Happened'), plain(happenedText(check) ?? ''), options) : []),
  ]
}

/** A single function needs no row, because the pane's title names it. */
function functionNames(handler: ShownHandler | null, width: number, rows: number): Line[] {
  const all = handler === null ? [] : rankFunctions(handler)
  return all.length > 1 && rows > 0 ? functionLines(all, [], width, rows) : []
}

interface PaneRows {
  /** The rows that the panes share with the text below them. */
  readonly free: number
  /** The height at which the panes show everything. */
  readonly wanted: number
  /** The length of the text below the panes, of which the first `reserved` rows should be visible. */
  readonly below: number
  readonly reserved: number
}

function panesHeight({ free, wanted, below, reserved }: PaneRows): number {
  const extraForText = Math.max(0, Math.min(free - COMFORTABLE_PANES, below - reserved))
  const preferred = Math.max(MIN_PANES, Math.min(wanted, free - reserved - extraForText))
  return Math.max(SMALLEST_PANES, Math.min(free, preferred))
}

function factsOf(check: CheckResult, options: ReportOptions) {
  const lesson = options.lessons?.find(({ id }) => id === options.exercise?.lesson)
  const why = whyText(check)
  const quoted = lesson === undefined ? null : quotedLine(check, cardQuotations(lesson))
  return {
    expected: renderLabelled(t('Expected'), sentence(check.expected, check), options),
    why: [
      ...renderLabelled(t('Why'), why === null ? null : plain(why), options),
      ...renderLabelled(t('Algorithm'), quoted === null ? null : plain(quoted), options),
    ],
    place: renderLabelled(t('At'), check.place === null ? null : toned('code', check.place), options),
  }
}

function headline(check: CheckResult, options: ReportOptions): Line[] {
  const [sign, tone] = SIGNS[check.verdict]
  const worth = toned(
    'dim',
    check.points === 0 || options.hidesPoints ? '' : say(`worth ${count(check.points, 'point')}`),
  )
  const named: Line = [...toned(tone, `${mark(sign, options)} `), ...toned('strong', say(check.name))]
  return lineWidth(named) + lineWidth(worth) < options.width
    ? [justify(named, worth, options.width)]
    : wrapSpans(named, options.width, { first: [], rest: plain('  ') })
}

function renderEvents(check: CheckResult, options: ReportOptions): Line[] {
  // The cause names a field of the learner's state.
  const says = options.hidesCode ? sentenceOf(check.happened, check) : happenedText(check)
  return says === null ? [] : wrapAfter('  ', plain(says), options.width)
}

function sentence(words: string | null, check: CheckResult): Line | null {
  const text = sentenceOf(words, check)
  return text === null ? null : plain(text)
}

/**
 * Renders the answer's log output. This is needed only when there is no trace, because a trace shows each log
 * line at the step that produced it.
 */
function renderLog({ log }: CheckResult, options: ReportOptions): Line[] {
  return log
    .slice(0, MAX_LOGGED)
    .flatMap((line, i) => renderLabelled(i === 0 ? t('It logged') : '', toned('dim', line), options))
}

function section({ section: name }: CheckResult, options: ReportOptions): Line[] {
  if (name === null || options.exercise === null) return []
  const { number, lesson } = options.exercise
  const text = options.lessons?.find(({ id }) => id === lesson)
  const heading = text === undefined ? null : currentHeading(text, name)
  const place = t('lesson {number}, {heading}', {
    number: lessonNumber(text ?? { id: lesson, number }),
    heading: heading ?? name,
  })
  if (options.keys)
    return renderLabelled(t('Read'), [...plain(place), ...toned('dim', `   ${t('? opens it')}`)], options)
  // Put the command on its own line so that it is easy to copy.
  return [
    ...renderLabelled(t('Read'), plain(place), options),
    ...renderLabelled('', toned('dim', learnCommand(lesson, heading ?? '')), {
      ...options,
      width: UNWRAPPED,
    }),
  ]
}

/** Summarizes the other checks that also failed or have no verdict yet. */
function others({ checks }: CheckReport, failed: CheckResult, options: ReportOptions): Line[] {
  const rest = checks.filter(
    (check, i) => check !== failed && (i > checks.indexOf(failed) || check.verdict !== 'skipped'),
  )
  const broken = rest.filter(({ verdict }) => verdict === 'failed' || verdict === 'error')
  const open = rest.filter(({ verdict }) => verdict === 'skipped' || verdict === 'gaveUp')
  const words = [
    ...(broken.length === 0 ? [] : [t('{n} more: {names}', { n: broken.length, names: namesOf(broken) })]),
    ...(open.length === 0 ? [] : [say(`${count(open.length, 'check')} without a verdict yet`)]),
  ]
  return renderLabelled(t('Then'), words.length === 0 ? null : plain(words.join('; ')), options)
}

/**
 * Names the first two checks and only counts the rest, because later checks often fail for the same reason.
 */
function namesOf(checks: readonly CheckResult[]): string {
  const shown = checks.slice(0, 2).map((check) => say(check.name))
  const more = checks.length - shown.length
  return shown.join(' · ') + (more > 0 ? ` · ${say(`and ${more} more`)}` : '')
}

function hints(check: CheckResult, options: ReportOptions): Line[] {
  return check.hints
    .slice(0, options.hints)
    .flatMap((hint, i) =>
      renderLabelled(
        check.hints.length === 1 ? t('Hint') : t('Hint {n}', { n: i + 1 }),
        plain(say(hint)),
        options,
      ),
    )
}
