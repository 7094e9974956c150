/** Draws what each server last told a client. The messages between the servers are the answer's own. */
import type { AnswerPicture } from 'splitbrain/checks'
import { counted, putThenGet, shown } from '../shared/pictureParts.ts'

export const picture: AnswerPicture<{ readonly value: string }> = {
  faults: 'crashes=0 inside=0',
  // Each value is read at the server that it wasn't written to.
  request: (n, cards) => (n % 4 < 2 ? putThenGet('n1', 'n2') : putThenGet('n2', 'n1'))(n, cards),
  tip: 'Partition the two servers, and see which requests each one still accepts.',
  received: {
    put: ({ value }) => ({ status: `writing ${value}`, waits: true, memory: { value: String(value) } }),
    get: () => ({ status: 'reading', waits: true }),
  },
  memory: { value: '' },
  sent: {
    put_ok: (_, { card }) => ({ status: 'available', waits: false, values: { wrote: card.memory.value } }),
    get_ok: ({ value, fresh }) => ({
      status: fresh === false ? 'may be stale' : 'available',
      waits: false,
      values: { read: shown(value) },
    }),
    error: (_, step) => ({ status: 'unavailable', waits: false, values: counted(step, 'errors') }),
  },
}
