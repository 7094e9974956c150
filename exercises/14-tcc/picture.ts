/** Draws the money that is available, and the phase of each purchase. */
import type { AnswerPicture } from 'splitbrain/checks'
import { recent } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  request: (n) => ({ to: 'app', body: { type: 'begin', tx: `t${n + 1}`, amount: 30, ticket: n % 3 !== 1 } }),
  outputs: {
    account: ({ available }) => ({ status: `${available} available` }),
    purchase: ({ tx, phase, over }, step) => ({
      status: `${phase} ${tx}`,
      waits: over !== true,
      values: recent(step, tx, String(phase), 2),
    }),
  },
  sent: {
    reserved: ({ tx }, step) => ({ values: recent(step, tx, 'reserved', 2) }),
    refused: ({ tx }, step) => ({ values: recent(step, tx, 'refused', 2) }),
    failed: ({ tx }, step) => ({ values: recent(step, tx, 'failed', 2) }),
    done: ({ tx }, step) => ({
      values: recent(step, tx, step.received?.type === 'cancel' ? 'canceled' : 'confirmed', 2),
    }),
  },
}
