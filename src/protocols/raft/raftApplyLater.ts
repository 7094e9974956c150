/** A server that applies committed entries in a timer of its own, so that no message waits for the state machine (Ongaro's thesis, section 10.2). */
import type { Context } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'
import type { LogState, Machine } from './raftReplication.ts'

export interface ApplyLaterRules<State> {
  /** Answers clients whose entries are committed and not applied yet. Nobody: only the map after an entry has its answer. */
  answerCommitted(state: State, ctx: Context<ApplyLaterConfig>): void
}

export type ApplyLaterConfig = { applyMs: Millis }

export interface ApplyLaterState extends LogState {
  /** True while the timer is armed. Arming it again would move it. */
  applies: boolean
}

/** With `applyMs` a server applies so many milliseconds later, and then all that has been committed until then. */
export function applyLater<State extends ApplyLaterState, Config extends ApplyLaterConfig>(
  rule: ApplyLaterRules<State>,
  applyCommitted: (state: State, ctx: Context<Config>) => void,
) {
  return {
    machine: {
      committed(state, ctx) {
        const applyMs = Number(ctx.config.applyMs)
        if (applyMs === 0) return applyCommitted(state, ctx)
        rule.answerCommitted(state, ctx)
        if (!state.applies) ctx.arm('apply', applyMs)
        state.applies = true
      },
    } satisfies Pick<Machine<State, Config>, 'committed'>,
    timers: {
      apply(state: State, ctx: Context<Config>): void {
        state.applies = false
        applyCommitted(state, ctx)
      },
    },
  }
}
