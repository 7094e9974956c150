/** Draws how far each order has come, from the producer's commit to the consumer's effect. */
import type { AnswerPicture, CardChange, Json, SeenStep } from 'splitbrain/checks'
import { recent } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  byName: ['AtOnce'],
  request: (n) => ({ to: 'producer', body: { type: 'pay', tx: `t${n + 1}`, poison: false } }),
  received: {
    published: ({ tx }, step) => at(tx, 'published', step),
    ack: ({ tx }, step) => at(tx, 'acked', step),
  },
  outputs: {
    decide: ({ tx, decision }, step) => at(tx, String(decision), step),
    effect: ({ id, times }, step) => at(id, times === 1 ? 'done' : `done ${times}x`, step),
    'dead-letter': ({ tx }, step) => at(tx, 'dead', step),
  },
  sent: { event: ({ tx, attempt }, step) => at(tx, `attempt ${attempt}`, step) },
}

function at(tx: Json | undefined, stage: string, step: SeenStep): CardChange {
  return { status: `${tx} ${stage}`, values: recent(step, tx, stage, 2) }
}
