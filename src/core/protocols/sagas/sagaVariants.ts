/** Faulty variants of orchestrated and choreographed sagas. */
import type { RuleOverride } from '../../world/model.ts'
import { type DefineOverride, overrideOf } from '../shared/overrideOf.ts'
import { saga } from './saga.ts'
import { sagaChoreography } from './sagaChoreography.ts'
import type { ServiceRules } from './sagaService.ts'

const ofSaga = overrideOf(saga)
const ofChoreography = overrideOf(sagaChoreography)

/** Returns the faulty service variants, which apply to both kinds of saga. */
const services = (of: DefineOverride<ServiceRules>): readonly RuleOverride[] => [
  of('onDo', 'every-time', 'a service executes a step again for a duplicate request', (before) =>
    before === 'nothing' || before === 'done' ? 'do' : 'answer refused',
  ),
  of('onDo', 'late-is-welcome', 'a service executes a step that arrives after its compensation', (before) =>
    before === 'done' ? 'answer done' : 'do',
  ),
]

export const sagaVariants: readonly RuleOverride[] = [
  ofSaga('log', 'after', 'the saga log is written after the call', (writeLog, call) => {
    call()
    writeLog()
  }),
  ofSaga('log', 'undo-first', 'a compensation is sent before it is logged', (writeLog, call, way) => {
    if (way === 'backward') call()
    writeLog()
    if (way !== 'backward') call()
  }),
  ofSaga(
    'onSilence',
    'not-executed',
    'the orchestrator assumes that a step that timed out did not execute',
    (at, pivot) => ({
      way: at >= pivot ? 'forward' : 'backward',
      at: at >= pivot ? at : at - 1,
    }),
  ),
  ofSaga('onRefusal', 'stop', 'the saga ends after a refusal, and nothing is compensated', () => null),
  ofSaga('onRefusal', 'forward-order', 'the first step is compensated first', (at) => ({
    at: at - 1,
    order: 'forward',
  })),
  ofSaga('onRefusal', 'undo-the-pivot', 'a refusal undoes all steps, even after the pivot', (at) => ({
    at: at - 1,
    order: 'reverse',
  })),
  ofSaga('onDo', 'refused-once', 'a service may accept a step that it has refused before', (before) =>
    before === 'nothing' || before === 'refused'
      ? 'do'
      : before === 'done'
        ? 'answer done'
        : 'answer refused',
  ),
  ...services(ofSaga),
  ofSaga(
    'onUndo',
    'nothing-to-undo',
    'a compensation that arrives before its step leaves no record',
    (before) => (before === 'done' ? 'undo' : 'answer'),
  ),
  ofChoreography('tell', 'once', 'a service sends each message to its neighbor only once', () => 'once'),
  ...services(ofChoreography),
]
