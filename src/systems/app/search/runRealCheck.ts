/** Runs one check on real servers, and reports its result as plain data. */
import { Refusal } from '../../../core/app/refusal.ts'
import type { AppResult } from '../../../core/base/app/appResult.ts'
import type { SourceLine } from '../../../core/base/sourceLine.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { withGates } from '../gates/withGates.ts'
import { loadOnce } from '../run/playSchedule.ts'
import { CheckContext } from '../run/runState.ts'
import type { Subject } from '../run/subject.ts'
import type { Activity } from '../runtime/activity.ts'
import { type SearchOptions, searchSchedules } from './searchSchedules.ts'
import { conclude, type Finding, measureCoverage } from './verdict.ts'

/** Call this inside `takeTurn`. `place` is the check's line, at which an error without a line is reported. */
export async function runRealCheck(
  subject: Subject,
  activity: Activity,
  place: SourceLine | null,
  options: SearchOptions = {},
): Promise<AppResult> {
  const context = new CheckContext(subject, activity)
  const finding = await withGates(activity, async (): Promise<Finding> => {
    stopOnAbort(activity)
    try {
      await loadOnce(context)
      const { problem } = activity
      return problem === null
        ? await searchSchedules(context, options)
        : { kind: 'problem', problem, race: null }
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      return { kind: 'problem', problem: { kind: 'invalid', text: error.localizable, place }, race: null }
    }
  })
  const { name, expect } = subject.check
  const verdict = conclude(context, finding, options.hint ?? null)
  return {
    name,
    place,
    expect,
    states: 0,
    trail: { senses: [], path: [] },
    verdict: verdict.kind === 'error' ? { ...verdict, place: verdict.place ?? place } : verdict,
    coverage: measureCoverage(context, finding),
  }
}

function stopOnAbort(activity: Activity): void {
  const { signal, patches } = activity
  const stop = (): void => void activity.stop('inconclusive', sentence`its signal has stopped it`, null)
  if (signal?.aborted) stop()
  signal?.addEventListener('abort', stop)
  patches.onRestore(() => signal?.removeEventListener('abort', stop))
}
