/** Applies Raft's election restriction to the logs of a problem. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { LogState } from '../../../core/protocols/raft/raftReplication.ts'
import { type Named, namesOf } from './workedProblem.ts'

export type Server = Named<Pick<LogState, 'log'>>

export function lastTerm({ log }: Server): number {
  return log.at(-1)?.term ?? 0
}

/** Is positive if `a` is more up to date. */
export function compareLogs(a: Server, b: Server): number {
  return lastTerm(a) - lastTerm(b) || a.log.length - b.log.length
}

/** Returns the other servers that may vote for the candidate. */
export function votersFor(candidate: Server, servers: readonly Server[]): Server[] {
  return servers.filter((one) => one !== candidate && compareLogs(one, candidate) <= 0)
}

/** Names the servers that refuse the candidate, each with its reason. There must be one. */
export function refusals(candidate: Server, servers: readonly Server[]): LocalizableText {
  const refusing = servers.filter((one) => compareLogs(one, candidate) > 0)
  const later = refusing.filter((one) => lastTerm(one) > lastTerm(candidate))
  const longer = refusing.filter((one) => !later.includes(one))
  const byTerm = sentence`${namesOf(later)} (a later last term)`
  const byLength = sentence`${namesOf(longer)} (the same last term, but a longer log)`
  if (longer.length === 0) return byTerm
  return later.length === 0 ? byLength : sentence`${byTerm}, as well as ${byLength}`
}
