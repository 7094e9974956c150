/** Draws how many calls the limiter has admitted and refused. */
import type { AnswerPicture } from 'splitbrain/checks'
import { counted } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  cluster: 'limiter everyMs=1000',
  tip: 'Send several requests in a row to empty the bucket. At the prompt, run 1s adds a token.',
  start: () => ({ status: 'no calls yet' }),
  sent: {
    call_ok: (_, step, customer) => ({
      status: `admits ${customer}`,
      waits: false,
      values: counted(step, 'admitted'),
    }),
    call_refused: (_, step, customer) => ({
      status: `refuses ${customer}`,
      waits: true,
      values: counted(step, 'refused'),
    }),
  },
}
