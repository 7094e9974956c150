/** Draws which server owns the shard, and the counter as each node last saw it. */
import type { AnswerPicture, CardChange } from 'splitbrain/checks'
import { counted, listOf } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  cluster: 'ann bob ctl s1 s2 writes=20 moves=6 may-crash=s1,s2',
  tip: 'The clients and the controller act on their own. Crash a server during a handoff.',
  start: ({ config, card }) =>
    card.term === undefined && listOf(config['shards']).length > 0 ? owns(0) : undefined,
  received: {
    installed: ({ epoch }, { card }) =>
      epoch === card.term ? { status: `idle, epoch ${epoch}`, waits: false } : undefined,
  },
  outputs: {
    acked: ({ value }) => ({ values: { counter: value } }),
    switched: ({ epoch }) => ({ status: `epoch ${epoch}` }),
  },
  sent: {
    ok: ({ value }, { card }) => ({ ...owns(card.term ?? 0), values: { counter: value } }),
    install: ({ epoch }) => ({
      status: `frozen, epoch ${epoch}`,
      term: Number(epoch),
      leads: false,
      waits: true,
    }),
    installed: ({ epoch }, { card }) => (Number(epoch) > (card.term ?? 0) ? owns(Number(epoch)) : undefined),
    wrong_owner: (_, step) => ({ values: counted(step, 'redirects') }),
  },
}

function owns(epoch: number): CardChange {
  return { status: `owner, epoch ${epoch}`, term: epoch, leads: true, waits: false }
}
