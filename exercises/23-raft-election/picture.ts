/** Draws each server's role, term and vote. */
import type { AnswerPicture } from 'splitbrain/checks'
import { electionPicture, type RaftMemory } from '../shared/raftPicture.ts'

export const picture: AnswerPicture<RaftMemory> = {
  ...electionPicture,
  cluster: 'n1 n2 n3 n4 n5',
  tip: 'Wait for a leader, and then crash it.',
}
