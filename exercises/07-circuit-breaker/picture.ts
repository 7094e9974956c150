/** Draws what the breaker does with each call. Its state is its own, so only a refusal shows that it is open. */
import type { AnswerPicture } from 'splitbrain/checks'
import { counted } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  faults: 'loss=0 dups=0',
  cluster: 'breaker service calls=2 may-crash=service',
  tip: 'Crash the service, and keep sending requests until the breaker opens.',
  request: (n) => ({ to: 'breaker', body: { type: 'call', id: `c${n + 1}` } }),
  sent: {
    call: () => ({ status: 'forwards calls', waits: false }),
    call_ok: (_, step) => ({ values: counted(step, 'ok') }),
    call_failed: (_, step) => ({ values: counted(step, 'failed') }),
    call_refused: (_, step) => ({ status: 'refuses calls', waits: true, values: counted(step, 'refused') }),
    result: ({ ok }, step) => ({ values: counted(step, ok ? 'ok' : 'failed') }),
  },
}
