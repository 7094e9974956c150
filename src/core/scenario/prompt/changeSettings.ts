/** Answers a line such as `preVote=true`, by repeating the current run's commands on a cluster with that setting. */

import { canonicalText, type Json } from '../../base/canonical.ts'
import { catchError } from '../../base/errors.ts'
import { data, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, plain, toned } from '../../base/views/view.ts'
import { parcelOf } from '../../world/choice.ts'
import { CLUSTER_WORDS } from '../commands/cluster.ts'
import { noteOf } from '../commands/note.ts'
import { ScenarioProblem } from '../problem.ts'
import { NOTHING, type Result, type Run, type Session } from '../session.ts'
import { splitWords, textsOf } from '../words.ts'

/** Returns the words of a line that only assigns settings of the current cluster, or null for any other line. */
export function settingsIn(line: string, { run }: Session): string[] | null {
  const words = line
    .trim()
    .replace(/;$/, '')
    .replace(/\s*=\s*/g, '=')
    .split(/\s+/)
  if (run === null) return null
  const { protocol, cluster } = run.model
  const names = [...Object.keys(protocol.params ?? {}), ...CLUSTER_WORDS, 'timing']
  const isSetting = (word: string): boolean => {
    const [, name = '', field] = /^([\w-]+)(\.\w+)?=[^=>]/.exec(word) ?? []
    return (field === undefined ? names : ['rule', ...cluster.names]).includes(name)
  }
  return words.every(isSetting) ? words : null
}

/** Throws `ScenarioProblem`, and leaves the run alone, if the new cluster can't be started. */
export function changeSettings(session: Session, settings: readonly string[]): Result {
  const before = session.current
  const [first = '', ...rest] = session.script.map(({ line }) => line)
  if (!first.startsWith('cluster'))
    throw new ScenarioProblem(
      0,
      sentence`this run was loaded, so it has no commands to repeat; start it with cluster`,
    )
  const nameOf = (word: string): string | undefined => /^[^=]+=/.exec(word)?.[0]
  const kept = textsOf(splitWords(first)).filter(
    (word) => !settings.some((one) => nameOf(one) === nameOf(word)),
  )
  const added = settings.filter((word) => !(word.startsWith('rule.') && word.endsWith('=correct')))
  const commands = [[...kept, ...added].join(' '), ...rest]

  for (const [i, command] of commands.entries()) {
    const problem = catchError(ScenarioProblem, () => session.execute(command))
    if (!(problem instanceof ScenarioProblem)) continue
    if (i === 0)
      throw new ScenarioProblem(0, { text: problem.message, marking: problem.marking }, problem.suggestion)
    const stop = toned(
      'warn',
      sentence`The new run ends before "${data(command)}": ${prose(problem.message)}`,
    )
    return {
      ...NOTHING,
      view: linesView(...partingLines(before, session.current), stop),
      commands: commands.slice(0, i),
    }
  }
  return { ...NOTHING, view: linesView(...partingLines(before, session.current)), commands }
}

/** Returns the index of the first step that differs in its time, its event, or what it sends or outputs, or else -1. */
export function findFork(before: Run, now: Run): number {
  const keyOf = ({ moments }: Run, i: number): string => {
    const step = moments[i]
    if (step === undefined) return ''
    // The round trip drops the fields of a choice that are undefined.
    const choice: Json = JSON.parse(JSON.stringify(step.choice))
    return canonicalText([choice, step.timeUs, step.sent.map(parcelOf), step.outputs])
  }
  const longer = before.moments.length > now.moments.length ? before : now
  return longer.moments.findIndex((_, i) => keyOf(before, i) !== keyOf(now, i))
}

function partingLines(before: Run, now: Run): Line[] {
  const at = findFork(before, now)
  if (at < 0) return [plain(sentence`The setting changes nothing in this run.`)]
  const stepOf = ({ model, moments }: Run) =>
    moments[at]
      ? sentence`at ${moments[at].timeUs / 1000} ms, ${noteOf(model, [moments[at]])}`
      : sentence`the run has ended`
  return [
    toned('strong', sentence`The two runs part at step ${at + 1}.`),
    plain(sentence`Before: ${stepOf(before)}`),
    plain(sentence`Now: ${stepOf(now)}`),
  ]
}
