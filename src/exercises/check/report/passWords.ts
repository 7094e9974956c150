/** Says how far a pass can be trusted, for both the terminal and the website. */
import { say, t } from '../../../core/base/text/language.ts'
import type { Warning } from '../../../library/kit/checkFacts.ts'
import type { CheckReport, Exercise } from '../../format/exercise.ts'

/** The first stage with several servers, whose brief introduces `inspect`. */
const REPLICATED_STAGE = 3

type Task = Pick<Exercise, 'kind' | 'stage' | 'notShown'>

export function isInspected({ checks }: CheckReport): boolean {
  return checks.some(({ effort }) => effort?.inspected === true)
}

function lacksInspect(report: CheckReport, { stage = 0 }: Task): boolean {
  return stage >= REPLICATED_STAGE && !isInspected(report)
}

function lacksShards({ checks }: CheckReport): boolean {
  return checks.some(({ effort }) => effort?.inspected && effort.moved && !effort.reportsShards)
}

export function unjudgedIn({ checks }: CheckReport): readonly string[] {
  return checks.flatMap(({ name, unjudged = [] }) =>
    unjudged.map((property) =>
      t(
        '"{check}" did not judge {property}, which applies only at rest: a timer or a message was always pending.',
        { check: say(name), property },
      ),
    ),
  )
}

/** Qualifies the checks that held although another one failed. */
export function partialPassNotes(report: CheckReport): readonly string[] {
  if (report.verdict === 'passed') return []
  // An assignment that requires a full pass also withholds points, but for another reason.
  const isWithheld =
    report.checks[0]?.verdict !== 'passed' &&
    report.checks.some(({ verdict, earned, points }) => verdict === 'passed' && earned < points)
  return [
    ...(isWithheld ? [t('No check earns points until the first one passes.')] : []),
    ...unjudgedIn(report),
  ]
}

/** Lists what a pass leaves open: the limits of the checks, and then those of the task. */
export function notShownIn(report: CheckReport, task: Task): readonly string[] {
  if (task.kind === 'app')
    return [
      ...task.notShown,
      t('If your code sleeps: another call that takes longer than the sleep, without a pause.'),
    ]
  if (task.stage === undefined) return [...unjudgedIn(report), ...task.notShown]
  return [
    t('Schedules that the random runs missed. A pass is evidence, not proof.'),
    ...(lacksInspect(report, task)
      ? [t("Your servers' logs and votes. A bug counted only if it reached a client or an apply output.")]
      : []),
    ...(report.deep === 'stopped' ? [t('The rest of the deep check, which was stopped.')] : []),
    ...task.notShown,
  ]
}

/** Lists the ways to check a store harder. `deepCommand` is how the reader would start a deep check. */
export function strongerChecksFor(report: CheckReport, task: Task, deepCommand: string): readonly string[] {
  return [
    ...(lacksInspect(report, task)
      ? [t('Write inspect, so that a bug is caught at the step where it happens. See the brief of stage 3.')]
      : []),
    ...(lacksShards(report)
      ? [t('Add shards to inspect, so that a lost or doubly served shard is caught at once. See the brief.')]
      : []),
    ...(task.stage !== undefined && report.deep === undefined
      ? [t('Play twenty times as many random runs: {command}', { command: deepCommand })]
      : []),
  ]
}

export function warningText({ conditions }: Warning): string {
  return t("Your answer fails {conditions}. The task doesn't require that case, so it costs no points.", {
    conditions: say(conditions),
  })
}
