/** Reads from a run of Raft what the opening draws. */
import { liveViewOf } from '../../../src/core/draw/live/liveViewOf.ts'
import type { ElectionState } from '../../../src/core/protocols/raft/raftElectionState.ts'
import type { Run } from '../../../src/core/scenario/session.ts'
import type { Snapshot } from '../../lines/map/openingLines.ts'

export function snapshotOf(run: Run, timeUs?: number): Snapshot {
  const votes = Object.entries(run.worlds.at(-1)!.nodes).map(
    ([name, { up, state }]) => [name, up ? (state as unknown as ElectionState).votedFor : null] as const,
  )
  return { view: liveViewOf(run, run.moments.length, timeUs), votedFor: new Map(votes) }
}
