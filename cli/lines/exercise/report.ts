/**
 * Renders a check report. The report focuses on the first failure or, if all checks passed, on what was
 * verified.
 */

import { sum } from '../../../src/core/base/collections.ts'
import { say, t, tn } from '../../../src/core/base/text/language.ts'
import { type Line, plain, type Tone, toned } from '../../../src/core/base/views/view.ts'
import { indentBy, justify, textWidth, wrapSpans } from '../../../src/core/draw/wrap.ts'
import { partialPassNotes, unjudgedIn } from '../../../src/exercises/check/report/passWords.ts'
import { problemSource } from '../../../src/exercises/excerpt/problemSource.ts'
import type { CheckReport, CheckResult } from '../../../src/exercises/format/exercise.ts'
import { milestoneText } from '../../../src/exercises/format/milestones.ts'
import { shownFailure } from '../../../src/exercises/format/shownFailure.ts'
import { type Block, columnOf } from './column.ts'
import { failureBlocks, failureSummary } from './failure.ts'
import { passedLines } from './passed.ts'
import { checkLines, mark, type ReportOptions, renderLabelled } from './reportOptions.ts'
import { scenarioLines } from './scenarios.ts'

/** Returns the failure that the report is about, or null. */
export function firstFailure(report: CheckReport): CheckResult | null {
  return shownFailure(report.checks)
}

export function reportLines(report: CheckReport, options: ReportOptions): Line[] {
  const milestone = milestoneLines(report, options)
  const failed = firstFailure(report)
  const hasListed = report.checks.some(({ verdict }) => verdict === 'passed')
  const opening = options.isContinued
    ? [...(hasListed ? [plain('')] : []), ...milestone]
    : [headline(report, options), ...milestone, plain(''), ...before(report, options)]
  return [
    ...opening,
    ...columnOf(verdictBlocks(report, options)).lines,
    ...(options.next.length === 0 ? [] : [plain(''), ...options.next]),
    // A terminal shows only the end of a report. One that is written for other people is read from the top.
    ...(failed === null || options.hidesCode ? [] : [plain(''), ...failureSummary(failed, options)]),
  ]
}

/** Says which part of a long stage the first failure belongs to. */
export function milestoneLines(
  report: CheckReport,
  { exercise, width }: Pick<ReportOptions, 'exercise' | 'width'>,
): Line[] {
  const text = exercise && milestoneText(exercise, firstFailure(report)?.name ?? null)
  return text ? wrapSpans(toned('lead', text), width) : []
}

/** Renders the report without its header. The first line states the verdict. */
export function verdictBlocks(report: CheckReport, options: ReportOptions): Block[] {
  if (report.problem !== null) return [{ lines: problem(report.problem, options) }]
  const failed = firstFailure(report)
  const closing = [{ lines: scenarioLines(report.scenarios, options) }, { lines: types(report, options) }]
  if (failed === null) return [{ lines: passedLines(report, options) }, ...closing]
  return [
    ...failureBlocks(report, failed, options),
    ...partialPassBlocks(report, options),
    { lines: options.passedEarlier === true ? changedChecks(report, options) : [] },
    ...closing,
  ]
}

/** Explains why an answer that once passed can fail without having changed. */
function changedChecks({ checks }: CheckReport, options: ReportOptions): Line[] {
  const failed = checks.filter(({ verdict }) => verdict !== 'passed' && verdict !== 'skipped')
  const text = `You passed an earlier version of these checks, and the course map still counts that pass. The checks have changed since then. If your answer hasn't, ${failed.length === 1 ? 'this check now tests a case' : 'these checks now test cases'} that the earlier version missed:`
  return [
    ...wrapSpans(toned('warn', say(text)), options.width),
    ...failed.flatMap((check) => [
      ...checkLines(check, options),
      ...renderLabelled(t('Requires'), check.expected === null ? null : plain(say(check.expected)), options),
    ]),
  ]
}

function headline(report: CheckReport, options: ReportOptions): Line {
  const { checks } = report
  const passed = checks.filter((check) => check.verdict === 'passed').length
  const earned = sum(checks.map((check) => check.earned))
  const points = sum(checks.map((check) => check.points))
  const tone: Tone = report.verdict === 'passed' ? 'good' : 'plain'
  const score = options.hidesPoints
    ? ''
    : say(`${passed} of ${checks.length} held · ${earned}/${points} points`)
  // If the exercise name and the score don't both fit, show only the score.
  if (report.exercise.length + textWidth(score) + 2 > options.width) return toned(tone, score)
  return justify(toned('strong', report.exercise), toned(tone, score), options.width)
}

function partialPassBlocks(report: CheckReport, { hidesPoints, width }: ReportOptions): Block[] {
  const notes = hidesPoints ? unjudgedIn(report) : partialPassNotes(report)
  return notes.map((note) => ({ lines: wrapSpans(toned('dim', note), width) }))
}

function problem(found: NonNullable<CheckReport['problem']>, options: ReportOptions): Line[] {
  return [
    ...wrapSpans(toned('bad', say(found.message)), options.width, {
      first: [{ text: `${mark('✗', options)} `, tone: 'bad' }],
      rest: plain('  '),
    }),
    ...(found.place === null ? [] : renderLabelled(t('At'), toned('code', found.place), options)),
    ...renderLabelled(t('Next'), plain(say(found.next)), options),
    ...(found.source === undefined || options.hidesCode
      ? []
      : [plain(''), ...indentBy(2, problemSource(found.source, options.width - 2))]),
  ]
}

/** Renders the checks that passed before the first failure. */
function before(report: CheckReport, options: ReportOptions): Line[] {
  const failed = firstFailure(report)
  if (failed === null) return []
  const passed = report.checks
    .slice(0, report.checks.indexOf(failed))
    .filter((check) => check.verdict === 'passed')
  if (passed.length === 0) return []
  if (!options.brief || passed.length <= 3) return passed.flatMap((check) => checkLines(check, options))
  return [
    [
      ...toned('good', `${mark('✓', options)} `),
      ...plain(
        options.keys
          ? t('{n} checks passed before this one', { n: passed.length })
          : say(`${passed.length} checks passed before this one`),
      ),
    ],
  ]
}

function types(report: CheckReport, options: ReportOptions): Line[] {
  if (report.types.length === 0) return []
  const shown = report.types.slice(0, 5)
  const more = report.types.length - shown.length
  return [
    ...wrapSpans(
      toned(
        'warn',
        tn(
          report.types.length,
          '{n} type error, which does not affect the checks',
          '{n} type errors, which do not affect the checks',
        ),
      ),
      options.width,
    ),
    ...shown.flatMap((error) =>
      wrapSpans([...toned('code', error.place), ...toned('dim', `  ${error.message}`)], options.width, {
        first: plain('  '),
        rest: plain('    '),
      }),
    ),
    ...(more > 0 ? [toned('dim', `  ${say(`and ${more} more`)}`)] : []),
  ]
}
