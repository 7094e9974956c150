/** A pipeline for Raft: the leader sends each entry once, and does not wait for the answer to the last message (Ongaro's thesis, section 10.2). */
import type { LogState, Machine } from './raftReplication.ts'

export type PipelineConfig = { pipeline: boolean }

/**
 * Without it each message has all entries that the follower has not confirmed. If one is lost, the follower refuses the next, and
 * the leader goes back to the entry that is missing.
 */
export const pipeline = {
  sent(state, ctx, to, index) {
    if (ctx.config.pipeline === true) state.nextIndex[to] = index + 1
  },
} satisfies Pick<Machine<LogState, PipelineConfig>, 'sent'>
