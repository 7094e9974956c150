/** Draws each process's last timestamp, the posts that it has delivered, and those that it holds back. */
import type { AnswerPicture } from 'splitbrain/checks'
import { fieldsOf, letter, listOf } from '../shared/pictureParts.ts'

export const picture: AnswerPicture<{ readonly held: readonly string[] }> = {
  faults: 'loss=0 dups=0 crashes=0 inside=0 partitions=0',
  request: (n) => ({ to: 'process', body: { type: 'write', text: letter(n) } }),
  memory: { held: [] },
  tip: 'Nothing is resent. To see a post held back, split the network, send a request, heal, and send more.',
  received: {
    post: ({ text }, { card }) =>
      listOf<string>(card.values['delivered']).includes(String(text))
        ? undefined
        : { memory: { held: [...card.memory.held, String(text)] } },
  },
  outputs: {
    deliver: ({ text }, { card }) => ({
      values: { delivered: [...listOf<string>(card.values['delivered']), String(text)].slice(-8) },
      memory: { held: card.memory.held.filter((one) => one !== text) },
    }),
  },
  sent: { post: ({ stamp }) => ({ values: { stamp: `[${Object.values(fieldsOf(stamp)).join(',')}]` } }) },
  after: ({
    card: {
      memory: { held },
    },
  }) => ({ status: held.length > 0 ? `holds ${held.join(' ')}` : undefined, waits: held.length > 0 }),
}
