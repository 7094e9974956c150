/** Draws the ranges that each transaction holds and waits for. */
import type { AnswerPicture } from 'splitbrain/checks'
import { counted, listOf } from '../shared/pictureParts.ts'

const FREE = { leads: false, waits: false, values: { holds: null, wants: null } }

export const picture: AnswerPicture = {
  faults: 'loss=0 dups=0 crashes=0 inside=0 partitions=0',
  tip: 'The clients act on their own, and deadlock once. Step back with ← to see who is aborted.',
  received: {
    granted: ({ tx }, { card }) => ({
      status: `${tx} runs`,
      leads: true,
      waits: false,
      values: {
        holds: [...listOf<string>(card.values['holds']), String(card.values['wants'] ?? '')],
        wants: null,
      },
    }),
    aborted: ({ tx }) => ({ ...FREE, status: `${tx} aborted` }),
  },
  sent: {
    acquire: ({ tx, mode, low, high }) => ({
      status: `${tx} waits`,
      leads: false,
      waits: true,
      values: { wants: `${mode === 'exclusive' ? 'X' : 'S'}[${low},${high}]` },
    }),
    release: ({ tx }) => ({ ...FREE, status: `${tx} done` }),
    granted: ({ tx }) => ({ status: `grants ${tx}` }),
    aborted: ({ tx }, step) => ({ status: `aborts ${tx}`, values: counted(step, 'aborts') }),
  },
}
