/** Faulty variants of Raft's snapshots, batching, parallel disk writes and asynchronous apply. */
import type { Body, Context } from '../../node/node.ts'
import type { RuleOverride } from '../../world/model.ts'
import { rulesOf } from '../../world/protocol.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import { raftAtScale } from './raftAtScale.ts'
import type { ElectionConfig } from './raftElectionState.ts'
import type { Entry } from './raftEntries.ts'
import { executeRequest, type KeyValueState, keyValueMachine, type Request } from './raftKeyValue.ts'

const of = overrideOf(raftAtScale)

export const atScaleVariants: readonly RuleOverride[] = [
  of('savedSessions', 'none', 'a snapshot contains the data but not the client sessions', () => []),
  of('entriesBehind', 'none', 'taking a snapshot also discards the entries that follow it', () => []),
  of(
    'isNewer',
    'always',
    'a follower installs any snapshot, even one that is older than its own state',
    () => true,
  ),
  of(
    'forceSnapshot',
    'never',
    'a server deletes entries before the snapshot that replaces them is on disk',
    () => {},
  ),
  of.safe(
    'sendsSnapshot',
    'never',
    'a leader never sends its snapshot (safe, but a follower that lacks older entries never catches up)',
    () => false,
  ),
  of(
    'countsStored',
    'never',
    'with parallel, a leader counts itself before its entries are on its disk',
    () => false,
  ),
  of(
    'answerBatched',
    'at-once',
    'a leader acknowledges a write as soon as it is in the batch, which is only in memory',
    (ctx, { client, command }) => {
      if (client !== null && requestOf(command).type === 'write') ctx.reply(client, { type: 'write_ok' })
    },
  ),
  of(
    'answerCommitted',
    'at-once',
    'with applyMs, a leader replies to committed requests before it has applied them',
    (state, ctx) =>
      replyBeforeApply(state, ctx, ({ command }) => executeRequest(new Map(state.map), requestOf(command))),
  ),
  of.safe(
    'answerCommitted',
    'writes',
    'with applyMs, a leader acknowledges a write as soon as it is committed (safe, because it first checks that the session will not reject the write)',
    acknowledgeWrites,
  ),
  of(
    'conflict',
    'never',
    'a follower appends entries without checking the entry before them, so a pipeline may arrive in any order',
    () => null,
  ),
  of('forceLog', 'never', 'an entry counts for a majority before it is on disk', () => {}),
  of.safe(
    'isNewer',
    'far-ahead',
    'a follower installs a snapshot only if it is at least 100 entries ahead (safe, but the follower may never catch up)',
    (index, lastApplied) => index >= lastApplied + 100,
  ),
]

const requestOf = (command: unknown) => (command as { readonly request: Request }).request

/**
 * Replies to the clients of committed entries that are not applied yet. `replyTo` is called for each such
 * entry in log order, and returns null to leave its client waiting.
 */
function replyBeforeApply(
  state: KeyValueState,
  ctx: Context,
  replyTo: (entry: Entry, index: number) => Body | null,
): void {
  // A deposed leader's entries may have been replaced, so they no longer belong to its clients.
  if (state.role !== 'leader') return
  for (let index = state.lastApplied + 1; index <= state.commitIndex; index++) {
    const entry = state.log[index - state.lastIncluded.index - 1]!
    const reply = typeof entry.command === 'string' ? null : replyTo(entry, index)
    const client = state.clients.get(index)
    if (client === undefined || reply === null) continue
    ctx.reply(client, reply)
    state.clients.delete(index)
  }
}

/** Replies to committed writes after a dry run, because a client's session may still reject its write. */
function acknowledgeWrites(state: KeyValueState, ctx: Context): void {
  const { apply } = keyValueMachine(rulesOf(raftAtScale))
  const scratch = { ...state, map: new Map(state.map), sessions: new Map(state.sessions) }
  replyBeforeApply(state, ctx, (entry, index) => {
    const reply = apply(scratch, ctx as Context<ElectionConfig>, index, entry)
    return requestOf(entry.command).type === 'write' ? reply : null
  })
}
