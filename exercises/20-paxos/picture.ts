/** Draws the proposers' ballots and the acceptors' promises and votes. */
import type { AnswerPicture } from 'splitbrain/checks'
import { paxosPicture } from '../shared/paxosPicture.ts'
import { letter } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  ...paxosPicture,
  tip: 'Send two requests in quick succession, so that the proposers compete.',
  request: (n) => ({ to: 'proposer', body: { type: 'propose', value: letter(n) } }),
}
