/** Flawed rules for sagas. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import type { StepState } from './sagaService.ts'

type Act = () => void

/** The rules of services, which both kinds of saga share. */
const services = (protocol: string): readonly RuleOverride[] => [
  overrideOf(protocol)(
    'onDo',
    'every-time',
    'a service does a step again if the call arrives again',
    (before: StepState) => (before === 'nothing' || before === 'done' ? 'do' : 'answer refused'),
  ),
  overrideOf(protocol)(
    'onDo',
    'late-is-welcome',
    'a service does a step that arrives after its compensation',
    (before: StepState) => (before === 'done' ? 'answer done' : 'do'),
  ),
]

export const flawedSaga: readonly RuleOverride[] = [
  overrideOf('saga')('log', 'after', 'the saga log is written after the call', (note: Act, call: Act) => {
    call()
    note()
  }),
  overrideOf('saga')(
    'onSilence',
    'not-executed',
    'the orchestrator assumes that a step without an answer did not happen',
    (at: number, pivot: number) => ({
      way: at >= pivot ? 'forward' : 'backward',
      at: at >= pivot ? at : at - 1,
    }),
  ),
  overrideOf('saga')('onRefusal', 'stop', 'the saga ends after a refusal, and nothing is undone', () => null),
  overrideOf('saga')('onRefusal', 'forward-order', 'the first step is undone first', (at: number) => ({
    at: at - 1,
    order: 'forward',
  })),
  overrideOf('saga')(
    'onRefusal',
    'undo-the-pivot',
    'a refusal undoes all steps, even after the pivot',
    (at: number) => ({
      at: at - 1,
      order: 'reverse',
    }),
  ),
  overrideOf('saga')(
    'onDo',
    'refused-once',
    'a service may accept a step that it has refused before',
    (before: StepState) =>
      before === 'nothing' || before === 'refused'
        ? 'do'
        : before === 'done'
          ? 'answer done'
          : 'answer refused',
  ),
  ...services('saga'),
  overrideOf('saga')(
    'onUndo',
    'nothing-to-undo',
    'a compensation that arrives before its step leaves no note',
    (before: StepState) => (before === 'done' ? 'undo' : 'answer'),
  ),
  overrideOf('saga-choreography')(
    'tell',
    'once',
    'a service sends each message to its neighbour only once',
    () => 'once',
  ),
  ...services('saga-choreography'),
]
