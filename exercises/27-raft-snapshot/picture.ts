/** Draws each server's role, term and log, and the snapshots that it has installed. */
import type { AnswerPicture } from 'splitbrain/checks'
import { logPicture, type RaftMemory } from '../shared/raftPicture.ts'

export const picture: AnswerPicture<RaftMemory> = {
  ...logPicture,
  cluster: 'n1 n2 n3 mostEntries=2',
  tip: 'Crash a follower, send a few requests, and restart it, so that it needs a snapshot.',
  request: (n) => ({ to: 'server', body: { type: 'write', key: 'x', value: n + 1 } }),
  sent: {
    ...logPicture.sent,
    InstallSnapshot: (_, __, follower) => ({ values: { 'snapshot to': follower } }),
  },
}
