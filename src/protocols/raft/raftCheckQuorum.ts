/** Raft's check-quorum: a leader that a majority does not answer steps down, and a server that hears a leader ignores candidates (Ongaro's thesis, sections 4.2.3 and 6.2). */
import type { Context } from '../../node/node.ts'
import type { Election, ElectionConfig, ElectionState } from './raftElectionState.ts'

/** The rules of a cluster with `checkQuorum`. */
export interface CheckQuorumRules {
  /** True if a leader stays the leader. `isAnswered` says if a majority has answered it within the last election timeout. */
  mayStay(isAnswered: boolean): boolean
  /** True if a server listens to candidates. If not, it changes no term and gives no vote. */
  listens(hearsLeader: boolean): boolean
}

export const checkQuorumRules: CheckQuorumRules = {
  mayStay: (isAnswered) => isAnswered,
  listens: (hearsLeader) => !hearsLeader,
}

/** Uses two timers: `quorum` at a leader, and `quiet` at a follower, which pre-vote also needs. */
export function checkQuorum<State extends ElectionState, Config extends ElectionConfig>(
  rule: CheckQuorumRules,
  vote: Election<State, Config>,
) {
  const isOn = (ctx: Context<Config>) => ctx.config.checkQuorum === true
  const electionMs = (ctx: Context<Config>) => Number(ctx.config.electionMs)

  return {
    /** True if the node listens to candidates. A leader counts as one that hears a leader. */
    listens: (state: State): boolean => rule.listens(state.hearsLeader || state.role === 'leader'),
    hearLeader(state: State, ctx: Context<Config>): void {
      if (!isOn(ctx) && ctx.config.preVote !== true) return
      state.hearsLeader = true
      ctx.arm('quiet', electionMs(ctx))
    },
    startLeading(state: State, ctx: Context<Config>): void {
      if (!isOn(ctx)) return
      state.heard = []
      ctx.arm('quorum', electionMs(ctx))
    },
    stopLeading(state: State, ctx: Context<Config>): void {
      state.heard = []
      if (isOn(ctx)) ctx.disarm('quorum')
    },
    hear(state: State, from: string): void {
      if (!state.heard.includes(from)) state.heard = [...state.heard, from].sort()
    },
    timers: {
      quiet(state: State) {
        state.hearsLeader = false
      },
      quorum(state: State, ctx: Context<Config>) {
        if (rule.mayStay(vote.isMajority(state, ctx, [ctx.self, ...state.heard]))) {
          state.heard = []
          return ctx.arm('quorum', electionMs(ctx))
        }
        ctx.output({ type: 'resigned', term: state.currentTerm })
        state.leader = null
        vote.becomeFollower(state, ctx)
      },
    },
  }
}
