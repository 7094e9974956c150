/** Reports the settings in which a figure shows an error, gives up, or shows a pass that it hasn't earned. */
import type { FigureRun, RunFailure } from '../../../core/base/views/figure.ts'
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
    const { failure } = alike[0]!
    const [what, remedy] = describeFailure(failure, cell)
    const message = `the cell ${cell.id}${settings} ${what}`
    const report = new IssueReporter(lesson.file)
    // That the output never comes may be the point of a setting.
    if (failure.kind === 'waitExpired') return report.advice(cell.line, 'figure', message, remedy)
    return report.issue(cell.line, 'figure', message, remedy)
  })
}

function isExpected(cell: ScenarioCell, kind: RunFailure['kind']): boolean {
  if (kind === 'pictureThrew') return false
  return kind === 'threw' ? cell.source.includes(NO_THROW) : cell.givesUp === true
}

function describeFailure(
  { kind, why }: RunFailure,
  { source }: ScenarioCell,
): [what: string, remedy: string] {
  const instead = /^\s*explore\b/m.test(source) ? '"fuzz" or a scripted run' : 'a scripted run'
  if (kind === 'gaveUp')
    return [
      `gives up${why && ` (${why})`}, so readers get no verdict`,
      `let the search finish, with fewer requests, faults, ticks or rounds and without depth=. If it never can, use ${instead}, or remove the control that leads there`,
    ]
  if (kind === 'runsTooLong')
    return [
      `shows a pass that may hide a livelock (${why})`,
      'make every run end, for example with a generous bound on its rounds, or show the livelock with a scripted run such as "run 20ms pick=random"',
    ]
  if (kind === 'neverAtRest')
    return [
      `shows a pass, but did not judge ${why}, because the nodes never came to rest`,
      'allow more timeouts or more time, name only the other properties, or show progress with a scripted run',
    ]
  if (kind === 'checkedEarly')
    return [
      `checks ${why} before the nodes come to rest, so readers get no verdict`,
      'run for longer, or check only the other properties. If a livelock is the point, say so in the text and add gives-up=yes to the first line',
    ]
  if (kind === 'waitExpired')
    return [
      `reaches the time limit of "run until ${why}"`,
      'allow more time or add pick=random. If that is the point, say so in the text and add gives-up=yes to the first line',
    ]
  if (kind === 'pictureThrew')
    return [`shows "no picture", because a picture throws (${why})`, "correct the node's picture function"]
  if (!isUntimedClockRead(why)) return [`shows an error: ${why}`, 'correct the handler']
  return [
    'shows an error, because a handler reads the clock and no time passes in the search',
    'add "ticks=1 tick=10s" to explore, or a longer tick if a lease or timeout lasts longer',
  ]
}
