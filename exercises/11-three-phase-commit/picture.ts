/** Draws each site's phase, and the sites that have stopped. */
import type { AnswerPicture, CardChange, SeenStep } from 'splitbrain/checks'
import { commitPicture, inPhase, isDecided } from '../shared/commitPicture.ts'

export const picture: AnswerPicture<{ readonly hasStopped: boolean }> = {
  ...commitPicture,
  faults: 'loss=0 dups=0 crashes=0 inside=0 partitions=0',
  tip: 'Sites hear only of failures set up in advance, as in: cluster three-phase-commit mayStop=c',
  request: (n) =>
    n === 0
      ? { to: 'coordinator', body: { type: 'begin' } }
      : 'There is only one transaction. A cluster command at the prompt starts again.',
  memory: { hasStopped: false },
  outputs: { ...commitPicture.outputs, stop: () => ({ memory: { hasStopped: true } }) },
  sent: {
    canCommit: (_, step) => undecided('collecting', step),
    preCommit: (_, step) => undecided('pre-commit', step),
    ack: (_, step) => undecided('pre-commit', step),
    stateRequest: () => ({ leads: true }),
  },
  after: (step) =>
    step.card.memory.hasStopped
      ? { status: 'stopped', leads: false, waits: false }
      : commitPicture.after?.(step),
}

function undecided(phase: string, step: SeenStep): CardChange | undefined {
  return isDecided('t1', step) ? undefined : inPhase('t1', phase, step)
}
