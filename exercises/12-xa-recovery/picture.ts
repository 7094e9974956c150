/** Draws each branch's phase, and any heuristic damage. */
import type { AnswerPicture } from 'splitbrain/checks'
import { commitPicture, inPhase } from '../shared/commitPicture.ts'

export const picture: AnswerPicture = {
  ...commitPicture,
  cluster: 'tm1 rm1 rm2',
  tip: 'Send a request, crash tm1 while the branches are prepared, and restart it.',
  faults: 'calm=50s',
  request: (n) => ({ to: 'manager', body: { type: 'begin', order: `o${n + 1}` } }),
  outputs: { ...commitPicture.outputs, damage: ({ tx }, step) => inPhase(tx, 'damaged', step) },
}
