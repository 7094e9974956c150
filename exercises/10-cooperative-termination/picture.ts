/** Draws each node's vote and decision. */
import type { AnswerPicture } from 'splitbrain/checks'
import { commitPicture } from '../shared/commitPicture.ts'

export const picture: AnswerPicture = {
  ...commitPicture,
  tip: 'Send a request, crash tm after the votes, and watch the participants ask each other.',
}
