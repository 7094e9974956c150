/** Lets an expensive part of a check sit out the audit of other checks, as a specification does. */
import { currentRun } from '../checkRun.ts'

/** Returns whether `audit` is running a wrong answer that was written for another check than the running one. */
export function isSkippedByAudit(): boolean {
  const { request, check } = currentRun()
  return request.expected !== null && request.expected !== check
}
