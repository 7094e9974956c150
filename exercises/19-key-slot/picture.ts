/** Draws where the client looks for a key, and the slots that move between servers. */
import type { AnswerPicture, Body } from 'splitbrain/checks'
import { counted, shown } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  faults: 'loss=0 dups=0 crashes=0 inside=0 partitions=0',
  request: (n, cards) =>
    n % 3 === 1
      ? move(Object.keys(cards).slice(1), (n - 1) / 3)
      : { to: 'client', body: { type: 'get', key: n % 2 === 0 ? '{ann}name' : '{ann}town' } },
  received: {
    moved: (_, step) => ({ values: counted(step, 'MOVED') }),
    ask: (_, step) => ({ values: counted(step, 'ASK') }),
    importing: ({ slot }) => ({ status: `imports ${slot}` }),
    owner: ({ slot }) => ({ status: `owns ${slot}` }),
  },
  outputs: { 'moved away': ({ slot }) => ({ status: `gave up ${slot}` }) },
  sent: {
    get: (_, __, server) => ({ status: `asks ${server}`, waits: true }),
    get_ok: ({ value }) => ({ status: `got ${shown(value)}`, waits: false }),
    slot_ok: ({ slot }) => ({ status: `slot ${slot}` }),
    value: (_, step) => ({ values: counted(step, 'served') }),
    importing: ({ slot }) => ({ status: `migrates ${slot}` }),
  },
}

/** Passes the slot of `{ann}` from each server to the next. */
function move(servers: readonly string[], n: number): { readonly to: string; readonly body: Body } {
  const serverAt = (i: number): string => servers[i % servers.length]!
  return { to: serverAt(n), body: { type: 'move', key: '{ann}name', to: serverAt(n + 1) } }
}
