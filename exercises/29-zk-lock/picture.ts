/** Draws the queue of znodes, who holds the lock, and what the store has accepted. */
import type { AnswerPicture } from 'splitbrain/checks'
import { letter } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  faults: 'loss=0 crashes=0 inside=0',
  tip: 'Send requests in quick succession to form a queue, and crash the worker that holds the lock.',
  request: (n, cards) => {
    const workers = Object.keys(cards).slice(0, -2)
    return { to: workers[n % workers.length]!, body: { type: 'put', value: letter(n) } }
  },
  start: ({ role }) => (role === 'worker' ? { values: { znode: null } } : undefined),
  received: {
    created: ({ number }) => ({ values: { znode: number } }),
    expired: () => ({ status: 'expired', leads: false, waits: false, values: { znode: null } }),
  },
  outputs: {
    first: ({ number }) => ({ status: `first: ${number}` }),
    wrote: ({ number, value }) => ({ values: { token: number, value } }),
  },
  sent: {
    create: () => ({ status: 'queuing', leads: false, waits: true }),
    watch: ({ number }) => ({ status: `watches ${number}`, leads: false, waits: true }),
    write: ({ token }) => ({ status: 'has lock', leads: true, waits: false, values: { token } }),
    remove: () => ({ status: undefined, leads: false, waits: false, values: { znode: null } }),
  },
}
