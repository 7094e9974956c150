/** Carries the current run over to a new version of its protocol, so that its requests needn't be typed again. */
import { attempt } from '../../../core/base/errors.ts'
import { t } from '../../../core/base/text/language.ts'
import { keep, replayRun } from '../../../core/scenario/replayRun.ts'
import { Session, type SessionInput } from '../../../core/scenario/session.ts'
import type { LessonRun } from '../lessonRun.ts'

/** Returns a sentence about the steps that are lost, which is empty if none are. */
export function replayOnNewCode(notebook: LessonRun, input: SessionInput): string {
  const kept = keep(notebook.session)
  if (kept === null) return ''
  const session = new Session(input)
  // The protocol may have lost its name, a role or a parameter.
  attempt(() => replayRun(session, kept), null)
  notebook.adopt(notebook.record, session)
  if (session.run === null) return t("The cluster doesn't fit the new code, so start another.")
  const steps = { done: session.run.moments.length, all: kept.trace.length }
  if (steps.done === steps.all) return ''
  return t('Only {done} of the {all} steps so far are possible with the new code.', steps)
}
