/** The rules that every message obeys: a newer term wins, and an older one is rejected (§5.1). */
import type { Ctx, State } from './state.ts'
import { saveVote } from './storage.ts'

/** Random timeouts make it unlikely that two servers campaign at once and split the vote (§5.2). */
export function resetElectionTimer(ctx: Ctx): void {
  ctx.arm('election', [ctx.config.electionMs, 2 * ctx.config.electionMs])
}

export function observeTerm(state: State, ctx: Ctx, term: number): void {
  if (term <= state.currentTerm) return
  state.currentTerm = term
  state.votedFor = null
  saveVote(state, ctx)
  becomeFollower(state, ctx, null)
}

/** A deposed leader can't know whether its open writes will commit, so it tells their clients to retry. */
export function becomeFollower(state: State, ctx: Ctx, leader: string | null): void {
  const { role } = state
  if (role.name === 'leader')
    for (const caller of [...role.writes.values(), ...role.reads])
      ctx.reply(caller, { type: 'retry', leader })
  state.role = { name: 'follower', leader }
}

/** Follows the sender of a leader's message. Returns false if its term is over. */
export function acceptLeader(state: State, ctx: Ctx, leader: string, term: number): boolean {
  observeTerm(state, ctx, term)
  if (term < state.currentTerm) return false
  becomeFollower(state, ctx, leader)
  resetElectionTimer(ctx)
  return true
}
