/** Renders the results of the learner's scenarios, with the failing line and trace of each failure. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { count } from '../../../src/core/base/verdict.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { renderView } from '../../../src/core/draw/text.ts'
import { indentBy, justify, lineWidth } from '../../../src/core/draw/wrap.ts'
import type { ScenarioResult } from '../../../src/library/kit/checkFacts.ts'
import { problemLines } from '../problem.ts'
import { REPORT_ROWS, tracePicture } from '../trace/tracePicture.ts'
import { mark, type ReportOptions, renderLabelled } from './reportOptions.ts'

/** The maximum number of log lines shown under a scenario. */
const MAX_LOGGED = 8

/** Renders the scenario section of a report, which is empty if there are no scenarios. */
export function scenarioLines(scenarios: readonly ScenarioResult[], options: ReportOptions): Line[] {
  if (scenarios.length === 0) return []
  return [
    ...headline(options),
    ...scenarios.flatMap((one, i) => {
      const lines = [headOf(one, options), ...bodyOf(one, options)]
      const isLast = i === scenarios.length - 1
      return lines.length === 1 || isLast ? lines : [...lines, plain('')]
    }),
  ]
}

/** Renders the section heading, on two lines if it doesn't fit on one. */
function headline({ width }: ReportOptions): Line[] {
  const title = toned('strong', t('Scenario files'))
  const words = toned('dim', say('worth no points'))
  return lineWidth(title) + lineWidth(words) < width ? [justify(title, words, width)] : [title, words]
}

function headOf(one: ScenarioResult, options: ReportOptions): Line {
  const passed = one.verdict === 'passed'
  const sign = passed ? '✓' : one.verdict === 'gaveUp' ? '…' : '✗'
  const tone = passed ? 'good' : one.verdict === 'gaveUp' ? 'warn' : 'bad'
  return justify(
    [
      { text: `${mark(sign, options)} `, tone },
      { text: one.file, tone: 'plain' },
      ...(one.line === null
        ? []
        : [{ text: `:${one.line}${one.column === null ? '' : `:${one.column}`}`, tone: 'plain' as const }]),
    ],
    toned('dim', passed ? say(heldWords(one)) : ''),
    options.width,
  )
}

function heldWords({ held }: ScenarioResult): string {
  return held === 0 ? 'ran to the end; it has no expected output' : `${count(held, 'expectation')} held`
}

function bodyOf(one: ScenarioResult, options: ReportOptions): Line[] {
  return [
    ...indentBy(2, one.printed.flatMap((view) => [...renderIndented(view, options), plain('')]).slice(0, -1)),
    ...(one.verdict === 'passed' ? [] : explainFailure(one, options)),
    ...renderLog(one, options),
  ]
}

/**
 * Explains a failure. An invalid line gets a caret under the error. Other failures show the expected and
 * actual behavior.
 */
function explainFailure(one: ScenarioResult, options: ReportOptions): Line[] {
  if (one.verdict === 'invalid' && one.text !== null && one.column !== null) {
    const { text, happened, suggestion, column } = one
    const problem = { column: column - 1, message: happened ?? '', suggestion }
    return [[...plain('  '), { text, tone: 'code' }], ...problemLines(text, problem, options.width, 2)]
  }
  const printsOwnTrace = one.effect === 'searches' || one.effect === 'simulates'
  return [
    ...renderLabelled(one.effect === 'asserts' ? t('Expected') : t('Line'), expectation(one), options),
    ...renderLabelled(t('Happened'), one.happened === null ? null : plain(say(one.happened)), options),
    ...renderLabelled(t('At'), one.place === null ? null : toned('code', one.place), options),
    ...(one.trace === null || printsOwnTrace
      ? []
      : [
          plain(''),
          ...indentBy(
            2,
            tracePicture(one.trace.picture, { ...options, width: options.width - 2, rows: REPORT_ROWS }),
          ),
        ]),
  ]
}

/** Returns the failing line without its leading `expect`, if any. */
function expectation({ text }: ScenarioResult): Line | null {
  return text === null ? null : plain(text.trim().replace(/^expect\s+/, ''))
}

/** Renders the answer's log output, unless the failure has a trace, which already includes the log. */
function renderLog(one: ScenarioResult, options: ReportOptions): Line[] {
  if (one.verdict !== 'passed' && one.trace !== null) return []
  const rest = one.log.length - MAX_LOGGED
  return [
    ...one.log
      .slice(0, MAX_LOGGED)
      .flatMap((line, i) => renderLabelled(i === 0 ? t('It logged') : '', toned('dim', line), options)),
    ...(rest > 0 ? renderLabelled('', toned('dim', say(`... ${count(rest, 'line')} more`)), options) : []),
  ]
}

function renderIndented(view: ScenarioResult['printed'][number], options: ReportOptions): Line[] {
  return renderView(view, { width: options.width - 2, ascii: options.ascii, sentences: options.aloud })
}
