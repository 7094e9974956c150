/** Raft's pre-vote: a server that nobody would elect does not begin a term (Ongaro's thesis, section 9.6). */
import type { Context } from '../../node/node.ts'
import type { Election, ElectionConfig, ElectionState, LastEntry, Received } from './raftElectionState.ts'

/** The rules of a cluster with `preVote`. */
export interface PreVoteRules {
  /** The term of a server while it asks who would vote for it. It must not change yet. */
  askingTerm(currentTerm: number): number
}

export const preVoteRules: PreVoteRules = {
  askingTerm: (currentTerm) => currentTerm,
}

/** Makes the handlers of pre-vote. `listens` is false for a server that hears a leader. */
export function preVote<State extends ElectionState, Config extends ElectionConfig>(
  rule: PreVoteRules & { mayVote(candidate: LastEntry, own: LastEntry): boolean },
  vote: Election<State, Config>,
  listens: (state: State) => boolean,
) {
  function count(state: State, ctx: Context<Config>): void {
    if (vote.isMajority(state, ctx, state.votes)) vote.campaign(state, ctx)
  }

  return {
    /** Asks who would vote for this server. If a majority says yes, the election begins. */
    ask(state: State, ctx: Context<Config>): void {
      const before = state.currentTerm
      state.currentTerm = rule.askingTerm(before)
      if (state.currentTerm !== before) {
        state.votedFor = null
        vote.remember(state, ctx)
      }
      state.role = 'preCandidate'
      state.leader = null
      state.votes = [ctx.self]
      const { term: lastLogTerm, index: lastLogIndex } = vote.last(state)
      ctx.broadcast({ type: 'PreVote', term: state.currentTerm + 1, lastLogTerm, lastLogIndex })
      vote.waitForLeader(ctx)
      count(state, ctx)
    },
    on: {
      /** A yes does not use up the vote. It carries the term of the candidate, and a no the term of this server. */
      PreVote(state: State, { from, body }: Received<'PreVote'>, ctx: Context<Config>) {
        if (!listens(state)) return ctx.refuse()
        const candidate = { term: body.lastLogTerm, index: body.lastLogIndex }
        const voteGranted = body.term > state.currentTerm && rule.mayVote(candidate, vote.last(state))
        const term = voteGranted ? body.term : state.currentTerm
        ctx.send(from, { type: 'PreVoteResult', term, voteGranted })
      },
      PreVoteResult(state: State, { from, body }: Received<'PreVoteResult'>, ctx: Context<Config>) {
        if (!body.voteGranted && vote.seeTerm(state, ctx, body.term)) return vote.remember(state, ctx)
        const counts =
          state.role === 'preCandidate' && body.voteGranted && body.term === state.currentTerm + 1
        if (!counts || state.votes.includes(from)) return ctx.refuse()
        state.votes = [...state.votes, from].sort()
        count(state, ctx)
      },
    },
  }
}
