/** Raft's snapshots: the state after an entry takes the place of the log up to there (Ongaro's thesis, chapter 5). */
import type { Json } from '../../base/canonical.ts'
import type { Context, NodeDisk } from '../../node/node.ts'
import type { LastEntry } from './raftElectionState.ts'
import type { Entry } from './raftEntries.ts'
import { type LogState, lastOf, logName, type Machine, termOf } from './raftReplication.ts'

export interface SnapshotRules {
  /** Forces the snapshot to disk before the entries that it replaces are deleted. */
  forceSnapshot(disk: NodeDisk): void
  /** The entries behind the snapshot. The leader may count on them, so they stay in the log. */
  entriesBehind(log: readonly Entry[], included: number): readonly Entry[]
  /** True if a snapshot of the leader goes further than this server has applied. A late message must not take it back. */
  isNewer(index: number, lastApplied: number): boolean
  /** True if a leader sends its snapshot to a follower that needs entries from before it. */
  sendsSnapshot(): boolean
}

export const snapshotRules: SnapshotRules = {
  forceSnapshot: (disk) => disk.sync(),
  entriesBehind: (log, included) => log.slice(included),
  isNewer: (index, lastApplied) => index > lastApplied,
  sendsSnapshot: () => true,
}

/** What a snapshot holds of a state machine: everything that entries have changed. */
export interface Image<State> {
  take(state: State): Json
  restore(image: Json): Partial<State>
}

export type SnapshotConfig = { snapshotEvery: number }

interface Snapshot extends LastEntry {
  readonly image: Json
}

export interface InstallSnapshot extends Snapshot {
  readonly type: 'InstallSnapshot'
  readonly currentTerm: number
}

type Received = { readonly from: string; readonly body: InstallSnapshot }

/** Adds snapshots to a machine. One is taken as soon as the log has `snapshotEvery` applied entries. */
export function snapshots<State extends LogState, Config extends SnapshotConfig>(
  rule: SnapshotRules,
  machine: Machine<State, Config>,
  image: Image<State>,
) {
  /** Replaces the log up to an entry. At every moment the disk has a snapshot, and the log that begins behind it. */
  function save(state: State, ctx: Context<Config>, { term, index, image }: Snapshot): void {
    const included = index - state.lastIncluded.index
    const hasEntry = index <= lastOf(state).index && termOf(state, index) === term
    const log = hasEntry ? rule.entriesBehind(state.log, included) : []
    const [before, now] = [logName(state.lastIncluded), logName({ term, index })]
    ctx.disk.truncate(now, 0)
    for (const entry of log) ctx.disk.append(now, entry)
    ctx.disk.sync()
    ctx.disk.write('snapshot', { term, index, image })
    rule.forceSnapshot(ctx.disk)
    ctx.disk.truncate(before, 0)
    state.lastIncluded = { term, index }
    state.log = log
  }

  /** Replaces the state by the snapshot of the leader, if it is newer. */
  function install(state: State, ctx: Context<Config>, { term, index, image: sent }: Snapshot): void {
    if (!rule.isNewer(index, state.lastApplied)) return
    save(state, ctx, { term, index, image: sent })
    Object.assign(state, image.restore(sent), {
      commitIndex: Math.max(index, state.commitIndex),
      lastApplied: index,
    })
    ctx.output({ type: 'restore', index })
  }

  return {
    machine: {
      ...machine,
      apply(state, ctx, index, entry) {
        const answer = machine.apply(state, ctx, index, entry)
        const every = ctx.config.snapshotEvery
        if (every > 0 && index >= state.lastIncluded.index + every)
          save(state, ctx, { term: entry.term, index, image: image.take(state) })
        return answer
      },
      behind(state, ctx, to) {
        const snapshot = ctx.disk.read<Snapshot>('snapshot')
        if (snapshot === null || !rule.sendsSnapshot()) return
        ctx.send(to, { type: 'InstallSnapshot', currentTerm: state.currentTerm, ...snapshot })
      },
    } satisfies Machine<State, Config>,

    /** What the disk has: the last entry of the snapshot, and the state after it. */
    restore(ctx: Context<Config>): { readonly last: LastEntry; readonly state: Partial<State> } | null {
      const snapshot = ctx.disk.read<Snapshot>('snapshot')
      if (snapshot === null) return null
      const { term, index, image: saved } = snapshot
      return { last: { term, index }, state: image.restore(saved) }
    },

    /** The handler of a follower. `heed` follows the sender, and returns false if its term is over. */
    on: (heed: (state: State, ctx: Context<Config>, from: string, term: number) => boolean) => ({
      InstallSnapshot(state: State, { from, body }: Received, ctx: Context<Config>) {
        const isHeeded = heed(state, ctx, from, body.currentTerm)
        if (isHeeded) install(state, ctx, body)
        const answered = isHeeded ? body.index : 0
        const answer = { term: state.currentTerm, success: isHeeded, answered, conflict: null }
        ctx.send(from, { type: 'AppendEntriesResult', ...answer })
      },
    }),
  }
}
