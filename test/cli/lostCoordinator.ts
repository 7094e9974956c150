/**
 * A two-phase commit scenario in which the coordinator crashes after one participant has prepared.
 *
 * The other participant receives `prepare` later, and both votes are lost.
 */
import { newSession } from '../../cli/course/kernels/newSession.ts'
import type { Session } from '../../src/core/scenario/session.ts'

export const LOST_COORDINATOR = [
  'cluster two-phase-commit tm rm1 rm2',
  'request client tm begin tx=t1',
  'deliver begin',
  'deliver prepare rm1',
  'crash tm',
  'deliver all',
]

export function sessionAfter(lines: readonly string[]): Session {
  const session = newSession()
  for (const line of lines) session.execute(line)
  return session
}
