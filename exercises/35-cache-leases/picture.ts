/** Draws the value in the database, the value that the app last read, and the cache's last response. */
import type { AnswerPicture } from 'splitbrain/checks'
import { shown } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  cluster: 'may-crash=cache',
  request: (n) =>
    n % 3 === 2 ? { to: 'db', body: { type: 'update' } } : { to: 'app', body: { type: 'read' } },
  start: ({ role }) => (role === 'cache' ? { values: { value: null, lease: null } } : undefined),
  received: {
    // The cache doesn't say whether it accepts a fill. Its next hit does.
    fill: ({ value }) => ({ status: `offered ${shown(value)}`, waits: false }),
  },
  outputs: { updated: ({ value }) => ({ values: { value } }) },
  sent: {
    hit: ({ value }) => ({ status: 'hit', waits: false, values: { value: shown(value), lease: null } }),
    miss: ({ token }) => ({ status: 'miss, leased', waits: true, values: { value: null, lease: token } }),
    wait: () => ({ status: 'says wait', waits: true }),
    invalidated: () => ({ status: 'invalidated', waits: false, values: { value: null, lease: null } }),
    row: ({ value }) => ({ values: { value: shown(value) } }),
    read_ok: ({ value }) => ({ status: `read ${shown(value)}`, values: { value: shown(value) } }),
  },
}
