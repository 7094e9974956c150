/** Draws the acceptors' votes, and the coordinator's recovery from a collision. */
import type { AnswerPicture } from 'splitbrain/checks'
import { paxosPicture } from '../shared/paxosPicture.ts'

export const picture: AnswerPicture = {
  ...paxosPicture,
  tip: 'Each request reaches one acceptor. Two get A and two get B, so the fast round collides.',
  request: (n) => ({ to: 'acceptor', body: { type: 'propose', value: n % 4 < 2 ? 'A' : 'B' } }),
}
