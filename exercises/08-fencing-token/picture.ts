/** Draws who holds the lock, with which token, and what the store has accepted. */
import type { AnswerPicture } from 'splitbrain/checks'
import { counted } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  cluster: 'ann bob lock store tickets=20',
  tip: 'The workers act on their own. Crash the one that holds the lock, or pause it at the prompt.',
  received: {
    grant: ({ token }) => ({ status: `token ${token}`, leads: true, waits: false, values: { token } }),
    refused: ({ token }) => ({ status: `${token} refused`, leads: false }),
  },
  sent: {
    acquire: () => ({ status: 'waiting', leads: false, waits: true }),
    release: () => ({ status: undefined, leads: false }),
    grant: ({ token }, _, worker) => ({ status: `granted ${worker}`, values: { token } }),
    value: ({ token, value }) => ({ values: { token, count: value } }),
    written: ({ token }, { received }) => ({ values: { token, count: received?.['value'] } }),
    refused: (_, step) => ({ values: counted(step, 'fenced') }),
  },
}
