/** Draws each node's vote and decision. */
import type { AnswerPicture } from 'splitbrain/checks'
import { commitPicture } from '../shared/commitPicture.ts'

export const picture: AnswerPicture = {
  ...commitPicture,
  tip: 'Send a request, and crash tm while the participants are in doubt.',
}
