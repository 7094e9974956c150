/** Draws each node's vote and decision in an atomic commit, by transaction. */
import type { AnswerPicture, CardChange, Json, SeenStep } from 'splitbrain/checks'
import { recent } from './pictureParts.ts'

export const commitPicture: AnswerPicture = {
  faults: 'inside=0',
  request: (n) => ({ to: 'coordinator', body: { type: 'begin', tx: `t${n + 1}` } }),
  outputs: {
    vote: ({ tx, yes }, step) =>
      isDecided(tx, step) ? undefined : inPhase(tx, yes ? 'prepared' : 'voted no', step),
    decide: ({ tx, decision }, step) => inPhase(tx, String(decision), step),
  },
  sent: {
    prepare: ({ tx }, step) => (isDecided(tx, step) ? undefined : inPhase(tx, 'collecting', step)),
  },
  after({ card }) {
    const phases = Object.values(card.values)
    if (phases.includes('prepared')) return { status: 'in doubt', waits: true }
    return { status: phases.length === 0 ? undefined : String(phases.at(-1)), waits: false }
  },
}

export function inPhase(tx: Json | undefined, phase: string, step: SeenStep): CardChange {
  return { values: recent(step, tx, phase) }
}

export function isDecided(tx: Json | undefined, { card }: SeenStep): boolean {
  return ['commit', 'abort'].includes(String(card.values[String(tx)]))
}
