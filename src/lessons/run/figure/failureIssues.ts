/** Reports the settings in which a figure shows an error or gives up. */
import type { FigureRun, RunFailure } from '../../../core/base/figure.ts'
import { NO_THROW } from '../../../core/run/judgeRun.ts'
import { isUntimedClockRead } from '../../../core/world/allOutcomes.ts'
import { settingKey, settingsOf } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { Lesson, ScenarioCell } from '../../format/lesson.ts'
import { IssueReporter, type LessonIssue } from '../../format/rules/lessonIssue.ts'
import type { FigureVariants } from './recordFigure.ts'

/** Reports the first failure of each setting, unless the cell asks for it. Settings that fail alike share an issue. */
export function failureIssues(
  lesson: Lesson,
  cell: ScenarioCell,
  figure: FigureRun,
  variants: FigureVariants,
): LessonIssue[] {
  const { controls } = figureSpecOf(cell)
  const failed = settingsOf(controls).flatMap((setting) => {
    const { failures = [], thrown } = variants[settingKey(setting)] ?? figure
    // `audit` reports an error that has a place in the protocol's code at that place.
    const failure = failures.find(({ kind }) => !isExpected(cell, kind) && !(kind === 'threw' && thrown))
    const words = controls.map(({ name }, i) => `${name}=${setting[i]}`).join(' ')
    return failure === undefined ? [] : { failure, words }
  })
  return [...Map.groupBy(failed, ({ failure }) => JSON.stringify(failure)).values()].map((alike) => {
    const settings = controls.length === 0 ? '' : ` with ${alike.map(({ words }) => words).join(' or ')}`
    const [what, remedy] = describeFailure(alike[0]!.failure)
    const message = `the cell ${cell.id}${settings} ${what}`
    return new IssueReporter(lesson.file).since(6, cell.line, 'figure', message, remedy)
  })
}

function isExpected(cell: ScenarioCell, kind: RunFailure['kind']): boolean {
  return kind === 'threw' ? cell.source.includes(NO_THROW) : cell.givesUp === true
}

function describeFailure({ kind, why }: RunFailure): [what: string, remedy: string] {
  if (kind === 'gaveUp')
    return [
      `gives up${why && ` (${why})`}, so readers get no verdict`,
      'let the search finish, with fewer requests, faults, ticks or rounds and without depth=. If it never can, use "fuzz" or a scripted run, or remove the control that leads there',
    ]
  if (!isUntimedClockRead(why)) return [`shows an error: ${why}`, 'correct the handler']
  return [
    'shows an error, because a handler reads the clock and no time passes in the search',
    'add "ticks=1 tick=10s" to explore, or a longer tick if a lease or timeout lasts longer',
  ]
}
