/** Lays out a failed check as one column: what happened, the diagram, the rule, and then the code that ran. */

import { say, t, tn } from '../../../src/core/base/text/language.ts'
import { commaList } from '../../../src/core/base/text/phrasing.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, indentBy, wrapSpans } from '../../../src/core/draw/wrap.ts'
import {
  happenedText,
  quotedLine,
  ruleTexts,
  sentenceOf,
} from '../../../src/exercises/check/report/reportWords.ts'
import {
  codeLegend,
  type FunctionListing,
  functionListings,
  splitListings,
} from '../../../src/exercises/excerpt/functionListings.ts'
import { pinnedSteps } from '../../../src/exercises/excerpt/listedSteps.ts'
import { withMarkedFields } from '../../../src/exercises/excerpt/withMarkedFields.ts'
import type { CheckReport, CheckResult } from '../../../src/exercises/format/exercise.ts'
import { cardQuotations } from '../../../src/lessons/format/algorithm/lessonAlgorithms.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import { currentHeading } from '../../../src/lessons/format/structure/headings.ts'
import { learnCommand } from '../learnCommand.ts'
import { REPORT_ROWS, tracePicture } from '../trace/tracePicture.ts'
import { wrapAfter } from '../wrapAfter.ts'
import type { Block } from './column.ts'
import { bystandersIn, drawnSteps, withBystandersFolded } from './drawnSteps.ts'
import { checkLines, type ReportOptions, renderLabelled } from './reportOptions.ts'
import { spokenSteps } from './spokenSteps.ts'
import { stepLogs } from './stepLogs.ts'
import { stepTimeline } from './stepTimeline.ts'

export const HINTS_ID = 'hints'

/** The maximum number of log lines shown under a check that has no trace. */
const MAX_LOGGED = 12
/** A width at which a command stays on one line. */
const UNWRAPPED = 1000
/** A screen's diagram shrinks to `min` rows for the rule, but only to `readable` for anything else. */
const DIAGRAM_ROWS = { min: 5, readable: 10, max: 16 }
const MAX_DIAGRAM_WIDTH = 120

export function failureBlocks(report: CheckReport, check: CheckResult, options: ReportOptions): Block[] {
  const labelled = (label: string, text: string | null): Line[] =>
    renderLabelled(label, text === null ? null : plain(text), options)
  const texts = ruleTexts(check)
  const [expected, why] = [labelled(t('Expected'), texts.expected), labelled(t('Why'), texts.why)]
  const place = renderLabelled(t('At'), check.place === null ? null : toned('code', check.place), options)
  const summary = failureSummary(check, options)
  const logs = stepLogs(check, options)
  // A first page that is short of room keeps the diagram and the reason, then the logs, then what was expected.
  const rule = [...(why.length > 0 ? why : expected), ...place]
  const free = (options.height ?? Number.POSITIVE_INFINITY) - summary.length - rule.length - 2
  const besideLogs = logs.length > 0 ? free - logs.length - 1 : free
  const rows = besideLogs >= DIAGRAM_ROWS.readable ? besideLogs : free
  const diagram = diagramLines(check, rows, options)
  const postponesExpected = why.length > 0 && diagram.length + expected.length > rows
  const code = codeBlocks(check, options)
  return [
    { lines: summary },
    { lines: diagram },
    { lines: postponesExpected ? rule : [...expected, ...why, ...place] },
    { lines: check.trace === null ? renderLog(check, options) : logs },
    { lines: postponesExpected ? expected : [], invitation: code[0]?.invitation },
    { lines: hints(check, options), id: HINTS_ID },
    ...code,
    {
      lines: [
        ...labelled(t('Algorithm'), algorithmLine(check, options)),
        ...section(check, options),
        ...others(report, check, options),
      ],
    },
  ]
}

/** Returns the check's name and what happened. */
export function failureSummary(check: CheckResult, options: ReportOptions): Line[] {
  // The cause names a field of the learner's state.
  const says = options.hidesCode ? sentenceOf(check.happened, check) : happenedText(check)
  return [
    ...checkLines(check, options, 'strong'),
    ...(says === null ? [] : wrapAfter('  ', plain(says), options.width)),
  ]
}

/** Draws the trace in about `room` rows. */
function diagramLines(check: CheckResult, room: number, options: ReportOptions): Line[] {
  const { trace, scene } = check
  if (check.race !== undefined) {
    const width = Math.min(options.codeWidth ?? options.width, MAX_DIAGRAM_WIDTH)
    return tracePicture(check.race, { ...options, width })
  }
  if (trace === null) return []
  const { picture, wrongStep: wrong, namedStep: named } = trace
  const onScreen = Math.max(DIAGRAM_ROWS.min, Math.min(room, DIAGRAM_ROWS.max))
  const rows = options.height === undefined ? REPORT_ROWS : onScreen
  const listed = pinnedSteps(check)
  if (picture.kind !== 'timeline' || wrong === undefined || scene === undefined || options.aloud) {
    // The mark on the wrong step takes the place of the indentation.
    const indent = wrong === undefined || options.aloud ? 2 : 0
    const width = options.width - indent
    return indentBy(
      indent,
      tracePicture(picture, { ...options, rows, width, wrongStep: wrong, pinned: listed }),
    )
  }
  const view = withMarkedFields(picture, check)
  const marked = scene.steps[wrong - scene.first]
  const all = drawnSteps(view, wrong, listed)
  return stepTimeline(view, withBystandersFolded(all, wrong), {
    own: scene.ownNodes?.filter((node) => !bystandersIn(all, wrong).includes(node)),
    wrong,
    named,
    listed,
    handler: marked?.handler?.step ?? wrong,
    node: marked?.node ?? null,
    width: Math.min(options.codeWidth ?? options.width, MAX_DIAGRAM_WIDTH),
    height: rows,
  })
}

function codeBlocks(check: CheckResult, options: ReportOptions): Block[] {
  if (options.aloud) return spokenSteps(check, options)
  if (options.hidesCode) return []
  const width = options.codeWidth ?? options.width
  const all = functionListings(check, width)
  const blockOf = (listing: FunctionListing, index: number): Block => ({
    id: listing.id,
    lines: [...wrapSpans(headingOf(listing, listing.when), width), ...listing.lines],
    continuation: cutLine(headingOf(listing, t('continued')), width),
    invitation: index === 0 ? t('your code') : undefined,
    legend: codeLegend(),
  })
  if (options.height !== undefined || all.length === 0) return all.map(blockOf)
  const [shown, rest] = splitListings(all)
  const names = rest.length === 0 ? null : plain(commaList(rest.map(({ name }) => name)))
  const closing = [toned('dim', `  ${codeLegend()}`), ...renderLabelled(t('Also ran'), names, options)]
  return [...shown.map(blockOf), { lines: closing }]
}

function headingOf({ name, place }: FunctionListing, remark: string): Line {
  return [...toned('strong', name), ...toned('dim', `  ${t('{place}, {remark}', { place, remark })}`)]
}

function algorithmLine(check: CheckResult, { lessons, exercise }: ReportOptions): string | null {
  const lesson = lessons?.find(({ id }) => id === exercise?.lesson)
  return lesson === undefined ? null : quotedLine(check, cardQuotations(lesson))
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
  if (options.keys) return renderLabelled(t('Read'), plain(place), options)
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
    ...(broken.length === 0
      ? []
      : [
          tn(broken.length, '{n} other check fails: {names}', '{n} other checks fail: {names}', {
            names: namesOf(broken),
          }),
        ]),
    ...(open.length === 0 ? [] : [say(`${count(open.length, 'check')} without a verdict yet`)]),
  ]
  return renderLabelled(t('Also'), words.length === 0 ? null : plain(words.join('; ')), options)
}

/**
 * Names the first two checks and only counts the rest, because later checks often fail for the same reason.
 */
function namesOf(checks: readonly CheckResult[]): string {
  const shown = checks.slice(0, 2).map((check) => t('“{meaning}”', { meaning: say(check.name) }))
  const more = checks.length - shown.length
  return commaList(more > 0 ? [...shown, say(`and ${more} more`)] : shown)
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
