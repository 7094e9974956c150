/** Batches for Raft: requests that come within a few milliseconds go into the log together (Ongaro's thesis, section 10.2). */
import type { Context } from '../../node/node.ts'
import type { Millis } from '../shared/millis.ts'
import type { ClientCommand, LogState } from './raftReplication.ts'

export interface BatchRules {
  /** Answers a client whose request is in the batch. Nobody: the batch is only in the memory of the leader. */
  answerBatched(ctx: Context<BatchConfig>, command: ClientCommand): void
}

export type BatchConfig = { batchMs: Millis }

export interface BatchState extends LogState {
  /** The requests that wait for the next batch. */
  batch: readonly ClientCommand[]
}

type Submit<State, Config> = (state: State, ctx: Context<Config>, asked: readonly ClientCommand[]) => void

/** `submit` appends commands to the log. All requests of `batchMs` milliseconds cost one forced write, and one message to each follower. */
export function batches<State extends BatchState, Config extends BatchConfig>(
  rule: BatchRules,
  submit: Submit<State, Config>,
) {
  return {
    submit(state: State, ctx: Context<Config>, command: ClientCommand): void {
      const batchMs = Number(ctx.config.batchMs)
      if (batchMs === 0 || state.role !== 'leader') return submit(state, ctx, [command])
      if (state.batch.length === 0) ctx.arm('batch', batchMs)
      state.batch = [...state.batch, command]
      rule.answerBatched(ctx, command)
    },
    timers: {
      batch(state: State, ctx: Context<Config>): void {
        const { batch } = state
        state.batch = []
        submit(state, ctx, batch)
      },
    },
  }
}
