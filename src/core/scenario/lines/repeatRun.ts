/** Repeats the lines of a run on a cluster with other settings, as `preVote=true`, `break` and `fix` do. */
import { canonicalText, type Json } from '../../base/canonical.ts'
import { catchError } from '../../base/errors.ts'
import { data, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, toned } from '../../base/views/view.ts'
import { tokenOf } from '../../run/trace/token.ts'
import { parcelOf } from '../../world/choice.ts'
import { ProblemInProtocol, ScenarioProblem } from '../problem.ts'
import { isCutShort, keep } from '../replayRun.ts'
import type { Run, Session } from '../session.ts'
import { splitWords, textsOf } from '../words.ts'
import { listLines } from './script.ts'
import { writeCluster } from './writeCluster.ts'

/**
 * Returns a warning if the new run ends early, because one of the lines doesn't apply to it. Throws `ScenarioProblem` if the
 * new cluster can't be started.
 */
export function repeatRun(session: Session, settings: readonly string[]): Line[] {
  const [first, ...rest] = listLines(session.script)
  const isTyped = first !== undefined && /^cluster\s/i.test(first.line)
  const start = isTyped ? withSettings(first.line, settings) : rewriteToken(session, settings, first?.to)
  relocate(() => session.execute(start))
  if (isCutShort(session.current))
    return [
      toned(
        'warn',
        sentence`The new run ends after step ${session.current.moments.length}, because the next is no longer possible.`,
      ),
    ]
  for (const { line } of rest) {
    const problem = catchError(ScenarioProblem, () => session.execute(line))
    if (problem instanceof ScenarioProblem)
      return [toned('warn', sentence`The new run ends before "${data(line)}": ${prose(problem.message)}`)]
  }
  return []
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

function withSettings(cluster: string, settings: readonly string[]): string {
  const nameOf = (word: string): string | undefined => /^[^=]+=/.exec(word)?.[0]
  const isResized = settings.some((word) => nameOf(word) === 'nodes=')
  const kept = textsOf(splitWords(cluster)).filter((word, i) =>
    nameOf(word) === undefined ? i < 2 || !isResized : !settings.some((one) => nameOf(one) === nameOf(word)),
  )
  const added = settings.filter((word) => !(word.startsWith('rule.') && word.endsWith('=correct')))
  return [...kept, ...added].join(' ')
}

/** A run that began with a token has no lines for its first `steps`, so the same choices are taken. */
function rewriteToken(session: Session, settings: readonly string[], steps?: number): string {
  const { trace, options, clients, budgets } = keep(session)!
  const copy = session.copy()
  relocate(() => copy.execute(withSettings(writeCluster(session), settings)))
  const now = keep(copy)!
  const story = {
    ...now,
    clients,
    options: { ...options, ...now.options },
    budgets: { ...budgets, ...now.budgets },
    trace: trace.slice(0, steps),
  }
  return `replay ${tokenOf(story)}`
}

/** The error's column belongs to a line that the user hasn't typed. */
function relocate(start: () => void): void {
  const problem = catchError(ScenarioProblem, start)
  if (problem instanceof ProblemInProtocol) throw problem
  if (problem instanceof ScenarioProblem)
    throw new ScenarioProblem(0, { text: problem.message, marking: problem.marking }, problem.suggestion)
}
