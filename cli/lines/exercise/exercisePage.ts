/** Lays out the check results so far for the exercise screen. */

import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { cutLine, lineWidth, padLine, wrapSpans } from '../../../src/core/draw/wrap.ts'
import type { CheckReport, CheckResult, Exercise } from '../../../src/exercises/format/exercise.ts'
import { FINISHED_STAGE } from '../../../src/exercises/format/project.ts'
import { shownFailure } from '../../../src/exercises/format/shownFailure.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { markSelected } from '../panes.ts'
import type { Part } from '../progressLine.ts'
import { type Column, columnOf } from './column.ts'
import { milestoneLines, verdictBlocks } from './report.ts'
import type { ReportOptions } from './reportOptions.ts'

interface VerdictOptions extends Pick<ReportOptions, 'width' | 'hints' | 'passedEarlier' | 'codeWidth'> {
  readonly height: number
  readonly exercise: Exercise
  readonly lessons: readonly Lesson[]
  /** The learner's progress in the current unit, shown after a pass. */
  readonly unit: Line
  /** Whether the answer can run in a live cluster. */
  readonly isWatchable?: boolean
  /** The name of the item that follows this exercise. */
  readonly nextName?: string | undefined
  /** Whether leaving the screen returns to the course map. Otherwise it ends the program. Default: true. */
  readonly hasMap?: boolean
  /** Whether the exercise is a stage, and the store is finished. */
  readonly isProjectDone?: boolean
}

/**
 * Renders the verdict for the interactive screen, laid out so that the main result is visible without
 * scrolling.
 */
export function verdictPage(report: CheckReport, options: VerdictOptions): Column {
  // The report explains this at its end, which is usually below the screen.
  const notice =
    options.passedEarlier === true && report.problem === null && report.verdict !== 'passed'
      ? wrapSpans(
          toned('warn', t('The checks have changed since you passed them; see the end of this page.')),
          options.width,
        )
      : []
  const top = [...notice, ...milestoneLines(report, options)]
  const [first, ...others] = verdictBlocks(report, {
    ...options,
    height: options.height - top.length,
    ascii: false,
    aloud: false,
    brief: true,
    keys: true,
    next: report.verdict === 'passed' ? [options.unit] : [],
    offers: offers(options),
  })
  return columnOf([{ lines: [...top, ...first!.lines] }, ...others])
}

function offers({ isWatchable, nextName, hasMap = true, isProjectDone, ...options }: VerdictOptions): Line[] {
  const { exercise, width } = options
  if (isWatchable !== true) return []
  const leave = hasMap ? t('Back to the course map') : t('Back to the shell')
  const next = nextName === undefined ? leave : t('Next: {name}', { name: nextName })
  return [
    markSelected(plain(` ▸ ${next}`), width),
    cutLine(
      [...toned('code', ' w '), ...plain(t('Watch your answer live, and crash a node yourself'))],
      width,
    ),
    ...(isProjectDone === true ? projectEnding(exercise, width) : []),
  ]
}

/** A command gets a line of its own if it doesn't fit beside its purpose. */
function projectEnding({ stage = 0 }: Exercise, width: number): Line[] {
  const groups = stage > FINISHED_STAGE ? ' --groups 2' : ''
  const actions = [
    [t('use it with redis-cli'), 'run'],
    [t('kill its servers under load'), 'chaos'],
    [t('make it a repository of its own'), 'export FOLDER'],
  ].map(([says, words]) => ({
    says: plain(`  ${says}  `),
    command: toned('code', `${programName()} project ${words}${groups}`),
  }))
  const column = Math.max(...actions.map(({ says }) => lineWidth(says)))
  const fits = actions.every(({ command }) => column + lineWidth(command) <= width)
  const indent = { first: plain('    '), rest: plain('    ') }
  return [
    [],
    ...wrapSpans(toned('good', t('Your store is finished. Now run it for real:')), width),
    ...actions.flatMap(({ says, command }) =>
      fits
        ? [[...padLine(says, column), ...command]]
        : [cutLine(says, width), ...wrapSpans(command, width, indent)],
    ),
  ]
}

/** Wraps partial results in a report while the remaining checks are still running. */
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

/** Returns the `total` segments of the progress bar. Results arrive in order, and only the shown failure is crossed. */
export function checkParts(total: number, results: readonly CheckResult[]): Part[] {
  const shown = shownFailure(results)
  return Array.from({ length: total }, (_, i) => {
    if (results[i] === shown) return 'broken'
    return results[i]?.verdict === 'passed' ? 'done' : 'open'
  })
}

/** Formats a suffix such as `, saved 14:02` in local time. */
export function savedText(at: Date | null): string {
  const two = (part: number): string => String(part).padStart(2, '0')
  return at === null ? '' : t(', saved {time}', { time: `${two(at.getHours())}:${two(at.getMinutes())}` })
}
