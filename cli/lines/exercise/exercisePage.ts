/** What stands on the page of an exercise: the task, or the verdict, also while checks still run. */

import { type Line, plain, toned } from '../../../src/base/view.ts'
import { renderMarkdown } from '../../../src/draw/markdown.ts'
import { wrapSpans } from '../../../src/draw/wrap.ts'
import type { CheckReport, CheckResult, Exercise } from '../../../src/exercise/exercise.ts'
import type { Part } from '../progressLine.ts'
import { verdictLines } from './report.ts'

/** The task, below the place of the learner's file. */
export function taskLines(exercise: Exercise, file: string, hasEditor: boolean, width: number): Line[] {
  const how = hasEditor ? 'Every save checks it.' : 'Open it in your editor. Every save checks it.'
  return [
    ...wrapSpans([...plain('Your answer  '), ...toned('code', file)], width),
    ...wrapSpans(plain(how), width),
    plain(''),
    ...renderMarkdown(exercise.task, width),
  ]
}

interface VerdictLook {
  readonly width: number
  readonly height: number
  readonly exercise: Exercise
  /** How many hints of the failed check are open. */
  readonly hints: number
  /** After a pass: how far the learner is in this part of the course. */
  readonly unit: Line
}

/** The verdict on a screen: what broke, or what was shown, is in view without scrolling. */
export function verdictPage(report: CheckReport, look: VerdictLook): Line[] {
  return verdictLines(report, {
    ...look,
    ascii: false,
    aloud: false,
    brief: true,
    keys: true,
    next: report.verdict === 'passed' ? [look.unit] : [],
  })
}

/** Results as a report, while other checks still run. */
export function reportSoFar(exercise: Exercise, results: readonly CheckResult[]): CheckReport {
  return {
    exercise: exercise.id,
    verdict: 'failed',
    problem: null,
    checks: results,
    scenarios: [],
    types: [],
    seed: 0,
    ms: 0,
  }
}

/** The parts of the line under the title: one for each check. */
export function checkParts(exercise: Exercise, results: readonly CheckResult[]): Part[] {
  return exercise.checks.map(({ name }) => {
    const result = results.find((one) => one.name === name)
    if (result === undefined || result.verdict === 'skipped') return 'open'
    return result.verdict === 'passed' ? 'done' : 'broken'
  })
}

/** `, saved 14:02` by the clock of this machine. */
export function savedText(at: Date | null): string {
  const two = (part: number): string => String(part).padStart(2, '0')
  return at === null ? '' : `, saved ${two(at.getHours())}:${two(at.getMinutes())}`
}
