/** Flawed rules for logical clocks, cuts and causal broadcast. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import type { VectorStamp } from './logicalClocks.ts'

export const flawedOrder: readonly RuleOverride[] = [
  overrideOf('lamport-clocks')('onHear', 'ignore', 'a node counts only its own events', (own: number) => own),
  overrideOf('vector-clocks')(
    'onHear',
    'ignore',
    'a node counts only its own events',
    (own: VectorStamp) => own,
  ),
  overrideOf('vector-clocks')(
    'onHear',
    'take-over',
    'a receiver replaces its own clock by the stamp of the message',
    (_own: VectorStamp, heard: VectorStamp) => heard,
  ),
  overrideOf('vector-clocks')(
    'recordFirst',
    'never',
    'a node makes its record only when it is asked to',
    () => false,
  ),
  overrideOf('vector-clocks')('wasOnItsWay', 'never', 'no record has the messages in flight', () => false),
  overrideOf('causal-broadcast')(
    'mayDeliver',
    'at-once',
    'a node shows every text as soon as it arrives',
    () => true,
  ),
  overrideOf('causal-broadcast')(
    'mayDeliver',
    'in-order-of-sender',
    'only the texts of the same writer are kept in order',
    (seen: VectorStamp, from: string, stamp: VectorStamp) => stamp[from] === seen[from]! + 1,
  ),
]
