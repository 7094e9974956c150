/** Draws the parts of the generator's latest ID. */
import type { AnswerPicture } from 'splitbrain/checks'

export const picture: AnswerPicture = {
  tip: 'Send requests, restart the generator, and check that the IDs keep growing.',
  received: { next: () => ({ status: 'waiting', waits: true }) },
  sent: {
    next_ok: ({ id }) => ({
      status: `issued ${id}`,
      waits: false,
      values: {
        timestamp: Math.floor(Number(id) / 4096),
        worker: Math.floor(Number(id) / 16) % 256,
        sequence: Number(id) % 16,
      },
    }),
  },
}
