/** Draws each server's role, term and log, and the last value that it returned. */
import type { AnswerPicture } from 'splitbrain/checks'
import { putThenGet, shown } from '../shared/pictureParts.ts'
import { logPicture, type RaftMemory } from '../shared/raftPicture.ts'

export const picture: AnswerPicture<RaftMemory> = {
  ...logPicture,
  tip: 'Cut off the leader and send it a read, which it must not answer.',
  request: putThenGet('server'),
  sent: { ...logPicture.sent, get_ok: ({ value }) => ({ values: { 'last read': shown(value) } }) },
}
