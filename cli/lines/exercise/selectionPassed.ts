/** Renders a run of selected checks that all held, which must not look like a pass of the exercise. */
import { say, t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { unjudgedIn, warningText } from '../../../src/exercises/check/report/passWords.ts'
import { undecidedIn } from '../../../src/exercises/check/report/reportWords.ts'
import type { CheckReport } from '../../../src/exercises/format/exercise.ts'
import { checkLines, type ReportOptions, renderLabelled } from './reportOptions.ts'

export function selectionPassedLines(report: CheckReport, options: ReportOptions): Line[] {
  const warnings = report.checks.flatMap(({ warning }) => (warning ? warningText(warning) : []))
  const summary = t('No selected check failed. Only a full run counts toward your progress.')
  return [
    ...(options.isContinued ? [] : report.checks.flatMap((check) => checkLines(check, options))),
    ...warnings.flatMap((text) => renderLabelled(t('Warning'), toned('warn', text), options)),
    ...undecidedIn(report).flatMap((text) => renderLabelled(t('Undecided'), plain(say(text)), options)),
    ...unjudgedIn(report).flatMap((text) => renderLabelled(t('Untested'), plain(text), options)),
    plain(''),
    ...wrapSpans(plain(summary), options.width),
    ...options.next,
  ]
}
