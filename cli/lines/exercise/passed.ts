/** Renders the report for a passing answer: what the checks did and did not show, and the answer's cost. */

import { say, sayLabel, t, tn } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { indentBy } from '../../../src/core/draw/wrap.ts'
import { notShownIn, strongerChecksFor, warningText } from '../../../src/exercises/check/report/passWords.ts'
import { costsOf, sentenceOf, shownIn, undecidedIn } from '../../../src/exercises/check/report/reportWords.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { shellWord } from '../../../src/host/files/shellWord.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { pane } from '../panes.ts'
import { checkLines, mark, type ReportOptions, renderLabelled } from './reportOptions.ts'
import { survivedLines } from './survivedLines.ts'

/** The range of widths at which the result has a border. */
const MIN_BOXED = 56
const MAX_BOX = 120
/** The screen leaves a longer list of what was tested to the printed report. */
const MAX_TESTED_ROWS = 3

/**
 * Renders the summary, and in print the individual checks. The wording deliberately avoids calling the answer
 * "correct".
 */
export function passedLines(report: CheckReport, options: ReportOptions): Line[] {
  const points = report.checks.reduce((sum, check) => sum + check.points, 0)
  const earned = report.checks.reduce((sum, check) => sum + check.earned, 0)
  const score =
    points === 0 || options.hidesPoints || options.keys
      ? ''
      : tn(points, '{earned} of {n} point', '{earned} of {n} points', { earned })
  const unseen = options.exercise && privatePartOf(options.exercise)
  const unfinished = undecidedIn(report)
  const { length } = report.checks
  const isPartial = Boolean(unseen || options.hasPrivate)
  const summary = unfinished.length === 0 ? describePass(length, isPartial) : say('No check failed.')
  const shown = renderList(t('Tested'), shownIn(report).map(sayLabel), options)
  const notShown = limitLines(report, options)
  const everyCheck = report.checks.flatMap((check) => checkLines(check, options))
  return [
    ...resultLines(report, summary, score, options),
    ...(options.offers ?? []),
    plain(''),
    ...renderList(
      t('Grading'),
      [
        ...(unseen
          ? [`adds ${count(unseen.checks, 'private check')}, worth ${count(unseen.points, 'point')}`]
          : []),
        ...scalesOf(options.exercise, points + (unseen?.points ?? 0)),
      ],
      options,
    ),
    ...warningLines(report, options),
    ...renderList(t('Undecided'), unfinished, options),
    // The screen has just summarized what was shown, so the limits come first there.
    ...(options.keys
      ? [...notShown, ...(shown.length > MAX_TESTED_ROWS ? reportOffer(report, options) : shown)]
      : [...shown, ...notShown]),
    ...renderList(t('Reference'), costsOf(report), options),
    // On the interactive screen, show the next step early so that it is visible without scrolling. In command
    // output, it comes last.
    ...(options.keys && options.next.length > 0 ? [plain(''), ...options.next] : []),
    ...(options.isContinued || options.keys
      ? []
      : [plain(''), toned('strong', t('Every check')), ...everyCheck]),
  ]
}

function describePass(n: number, isPartial: boolean): string {
  return isPartial ? t('All {n} public checks passed.', { n }) : t('All {n} checks passed.', { n })
}

function reportOffer({ exercise }: CheckReport, options: ReportOptions): Line[] {
  const command = `${programName()} check ${exercise}`
  return renderLabelled(
    t('Tested'),
    plain(t('For every check and its bounds, run {command}', { command: `\n${command}` })),
    options,
  )
}

/** Relates the points of the checks to those of each assignment, in which `submit` and `grade` count. */
function scalesOf(exercise: ReportOptions['exercise'], points: number): string[] {
  return (currentCourse().assignments ?? []).flatMap(({ id, exercises }) => {
    const weight = exercises.find((one) => one.id === exercise?.id)?.weight ?? points
    return weight === points ? [] : `${id} scales all ${count(points, 'point')} to ${weight}`
  })
}

/** Renders what the pass leaves open, and how to check more of it. */
function limitLines(report: CheckReport, options: ReportOptions): Line[] {
  const { exercise, file } = options
  if (exercise === null) return []
  const words =
    file === undefined ? `project check --stage ${exercise.stage}` : `check ${exercise.id} ${shellWord(file)}`
  // The command starts a line, so that it is less likely to be split.
  const command = `\n${programName()} ${words} --deep`
  const stronger = strongerChecksFor(report, exercise, command)
  const limits = renderList(t('Untested'), notShownIn(report, exercise), options)
  const offers = renderList(t('Go further'), stronger, options)
  // A screen of 24 rows has room for only the first of the two, and a log is read from its end.
  return options.keys ? [...offers, ...limits] : [...limits, ...offers]
}

/** A replay command stays on one line, so that it can be copied. The screen would cut it off. */
function warningLines({ checks }: CheckReport, options: ReportOptions): Line[] {
  const file = options.file === undefined ? '' : ` ${shellWord(options.file)}`
  return checks.flatMap((check) => {
    const { warning } = check
    if (warning === undefined) return []
    const replay = options.keys || warning.token === null ? [] : [`debug ${warning.token}${file}`]
    return [
      ...renderLabelled(t('Warning'), toned('warn', warningText(warning)), options),
      ...renderLabelled('', plain(sentenceOf(warning.happened, check) ?? ''), options),
      ...replay.map((words) => toned('dim', `${programName()} ${words}`)),
    ]
  })
}

/** Renders the verdict and a run that the answer survived. The screen puts a border around them. */
function resultLines(report: CheckReport, summary: string, score: string, options: ReportOptions): Line[] {
  const { width, codeWidth = width, keys, aloud } = options
  const tick = toned('good', `${mark('✓', options)} `)
  const boxWidth = Math.min(codeWidth, MAX_BOX)
  const isBoxed = keys && width >= MIN_BOXED
  const run = indentBy(2, survivedLines(report, isBoxed ? boxWidth - 6 : width - 2, aloud))
  if (!isBoxed)
    return [
      [...tick, ...toned('strong', score === '' ? summary : t('{summary} {score}.', { summary, score }))],
      ...run,
    ]
  const lines = [[...tick, ...toned('strong', summary)], ...run]
  return pane(lines, { title: '', width: boxWidth, height: lines.length + 2, tone: 'good' })
}

/** Renders a list under one label, indenting continuation lines to keep the items distinct. */
function renderList(label: string, items: readonly string[], options: ReportOptions): Line[] {
  return items.flatMap((item, i) => {
    const [first = [], ...rest] = renderLabelled(i === 0 ? label : '', plain(say(item)), {
      ...options,
      width: options.width - 2,
    })
    return [first, ...indentBy(2, rest)]
  })
}
