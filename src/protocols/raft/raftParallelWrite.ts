/** A leader that writes its entries to its own disk while they are on their way to the others (Ongaro's thesis, section 10.2). */
import type { Context, NodeDisk } from '../../node/node.ts'
import { type LogState, lastOf, type Machine } from './raftReplication.ts'

export interface ParallelWriteRules {
  /** True if a leader counts itself only for the entries that are on its disk. */
  countsStored(): boolean
}

export type ParallelWriteConfig = { parallel: boolean }

export interface ParallelWriteState extends LogState {
  /** The first entry of this leader that is not on its disk yet; null if all are. */
  unstored: number | null
}

interface Log<State, Config> {
  commitMajority(state: State, ctx: Context<Config>): void
}

/** With `parallel` a leader sends first, and forces its log to disk in a timer. A follower always forces it before it answers. */
export function parallelWrite<State extends ParallelWriteState, Config extends ParallelWriteConfig>(
  rule: ParallelWriteRules & { forceLog(disk: NodeDisk): void },
) {
  const force = (state: State, ctx: Context<Config>) => {
    rule.forceLog(ctx.disk)
    state.unstored = null
  }
  return {
    machine: {
      store(state, ctx) {
        if (state.role !== 'leader' || ctx.config.parallel !== true) return force(state, ctx)
        state.unstored ??= lastOf(state).index + 1
        ctx.arm('store', 0)
      },
      stored: (state) =>
        state.unstored === null || !rule.countsStored() ? lastOf(state).index : state.unstored - 1,
    } satisfies Pick<Machine<State, Config>, 'store' | 'stored'>,
    timers: (log: Log<State, Config>) => ({
      store(state: State, ctx: Context<Config>): void {
        force(state, ctx)
        if (state.role === 'leader') log.commitMajority(state, ctx)
      },
    }),
  }
}
