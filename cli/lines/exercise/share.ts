/**
 * Formats a check report for sharing, as 72-column plain text with instructions for reproducing the result.
 */

import { type Line, lineText, plain } from '../../../src/core/base/views/view.ts'
import type { CheckReport, Exercise } from '../../../src/exercises/format/exercise.ts'
import { SHARED_PROGRAM } from '../../../src/lessons/format/pages/sharedProgram.ts'
import { firstFailure, reportLines } from './report.ts'
import type { ReportOptions } from './reportOptions.ts'

export const SHARE_WIDTH = 72

/** The rendering options for reports that other people will read. */
export const SHARED: Omit<ReportOptions, 'next'> = {
  width: SHARE_WIDTH,
  ascii: false,
  aloud: false,
  hints: 0,
  brief: true,
  keys: false,
  hidesCode: true,
  exercise: null,
}

/**
 * Returns the text to share. It omits the learner's scenarios, which readers don't have, and never wraps the
 * replay token. `versions` is a string such as `splitbrain 0.1.0, Node 24.1.0, linux`.
 */
export function shareText(report: CheckReport, exercise: Exercise, versions: string): string {
  const token = firstFailure(report)?.trace?.token
  const how: Line[] = [
    plain(`exercise ${exercise.number}-${exercise.id}, seed ${report.seed}`),
    plain(versions),
    ...(token === undefined
      ? []
      : [plain('Replay the same trace with your own answer:'), plain(`${SHARED_PROGRAM} debug ${token}`)]),
  ]
  const lines = reportLines(
    { ...report, scenarios: [] },
    {
      ...SHARED,
      next: report.verdict === 'passed' ? [] : how,
    },
  )
  const all = report.verdict === 'passed' ? [...lines, plain(''), ...how] : lines
  return `${all.map((line) => lineText(line).trimEnd()).join('\n')}\n`
}
