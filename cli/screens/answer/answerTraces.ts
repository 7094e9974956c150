/** A hook that replays traces against the answer and opens them in the debugger. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { CheckResult } from '../../../src/exercises/format/exercise.ts'
import { exerciseNumber } from '../../../src/lessons/format/course/exerciseOrder.ts'
import type { StoryWalk } from '../../../src/library/kit/trace.ts'
import { answerWalk, type Walk } from '../../course/walk.ts'
import { useIsFront } from '../../hooks/front.ts'
import type { Notify } from '../../hooks/notice.ts'
import type { AnswerChecks } from '../answerChecks.ts'

/** Opens a trace in the debugger, with an optional initial `notice`. */
export type OpenDebugger = (where: readonly string[], name: string, walk: Walk, notice: string | null) => void

/** A trace is not opened if the learner has left the screen while it was replayed. */
export function useAnswerTraces(checks: AnswerChecks, walk: OpenDebugger, notify: Notify) {
  const { session } = checks
  const { exercise } = session
  const isFront = useIsFront()
  /** The scenarios opened so far, most recent last. */
  const [walked, setWalked] = useState<readonly string[]>([])
  const open = (name: string, trace: StoryWalk, walkOf: Walk): void => {
    notify(null)
    walk(
      [`${exerciseNumber(exercise)} ${exercise.title}`, name],
      name,
      walkOf,
      trace.stopped ?? trace.changed,
    )
  }

  // The session runs one request at a time, so a replay waits for any running checks.
  const playing = (what: string): string =>
    checks.results === null
      ? t('Playing {what} on your answer ...', { what })
      : t('When the checks finish, {what} will open. Ctrl-C stops them now.', { what })

  return {
    async walkFailure(trace: CheckResult['trace']) {
      if (trace === null) return notify(t('There is no trace to debug, because no check has failed.'))
      const { token, wrongStep } = trace
      notify(playing(t('the trace')))
      const replayed = await session.replayTrace(token)
      if (!isFront()) return
      if (replayed.kind === 'problem') return notify(`${replayed.problem.message}; ${replayed.problem.next}.`)
      const { walked: savedTrace } = replayed
      const isSame = savedTrace.stopped === null && savedTrace.changed === null
      const steps = answerWalk(savedTrace, token, (next) => session.replayTrace(next))
      open('trace', savedTrace, isSame ? { ...steps, wrongStep } : steps)
    },

    /** Opens the least recently viewed scenario. Among those not yet viewed, failures come first. */
    async walkScenario() {
      const [one] = [...(checks.report?.scenarios ?? [])].sort(
        (a, b) =>
          walked.indexOf(a.file) - walked.indexOf(b.file) ||
          Number(a.verdict === 'passed') - Number(b.verdict === 'passed'),
      )
      if (one === undefined)
        return notify(t('You have no scenarios yet. Write one next to your answer and run the checks.'))
      setWalked([...walked.filter((file) => file !== one.file), one.file])
      notify(playing(one.file))
      const replayed = await session.walk(one.file)
      if (!isFront()) return
      if (replayed.kind === 'problem') return notify(`${replayed.problem.message}; ${replayed.problem.next}.`)
      if (replayed.walked === null || replayed.walked.steps.length === 0)
        return notify(`${one.file}: ${replayed.result.happened ?? 'it has no steps'}`)
      open(one.file, replayed.walked, answerWalk(replayed.walked, null, null))
    },
  }
}
