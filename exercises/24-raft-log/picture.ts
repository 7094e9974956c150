/** Draws each server's role, term and log. */
import type { AnswerPicture } from 'splitbrain/checks'
import { submitTo } from '../shared/pictureParts.ts'
import { logPicture, type RaftMemory } from '../shared/raftPicture.ts'

export const picture: AnswerPicture<RaftMemory> = {
  ...logPicture,
  cluster: 'n1 n2 n3 n4 n5',
  tip: 'Wait for a leader, send it some requests, and then crash it or cut it off.',
  request: submitTo('server'),
}
