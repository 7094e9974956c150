/** Flawed rules for the outbox, for its broker and consumer, and for the half message. */
import type { RuleOverride } from '../../world/model.ts'
import { overrideOf } from '../shared/overrideOf.ts'
import type { ConsumerActs, Letter } from './broker.ts'
import type { ProducerActs } from './outbox.ts'

type Knows = { readonly database: boolean; readonly memory: boolean }

/** The rules of the consumer and the broker, which both protocols share. */
const shared = (protocol: string): readonly RuleOverride[] => [
  overrideOf(protocol)(
    'consume',
    'no-inbox',
    'the consumer applies every delivery',
    (_: Knows, act: ConsumerActs) => {
      act.apply()
      act.acknowledge()
    },
  ),
  overrideOf(protocol)(
    'consume',
    'ack-first',
    'the consumer acknowledges an event before it applies it',
    (knows: Knows, act: ConsumerActs) => {
      act.acknowledge()
      if (!knows.database) act.applyOnce()
    },
  ),
  overrideOf(protocol)(
    'consume',
    'in-memory',
    'the consumer remembers processed events only in memory',
    (knows: Knows, act: ConsumerActs) => {
      if (!knows.memory) act.apply()
      act.note()
      act.acknowledge()
    },
  ),
  overrideOf(protocol)(
    'consume',
    'inbox-after',
    'the consumer writes its inbox in a second transaction, after the effect',
    (knows: Knows, act: ConsumerActs) => {
      if (!knows.database) {
        act.apply()
        act.remember()
      }
      act.acknowledge()
    },
  ),
  overrideOf(protocol)(
    'consume',
    'inbox-before',
    'the consumer writes its inbox in a transaction of its own, before the effect',
    (knows: Knows, act: ConsumerActs) => {
      if (!knows.database) {
        act.remember()
        act.apply()
      }
      act.acknowledge()
    },
  ),
  overrideOf(protocol)(
    'refused',
    'for-ever',
    'the broker delivers a refused event again for ever',
    () => 'retry',
  ),
  overrideOf(protocol)(
    'refused',
    'drop',
    'the broker drops an event that was refused too often',
    (times: number, limit: number) => (times < limit ? 'retry' : 'drop'),
  ),
]

export const flawedMessaging: readonly RuleOverride[] = [
  overrideOf('outbox')(
    'place',
    'send-then-commit',
    'the producer sends the event before the transaction commits',
    (act: ProducerActs) => {
      act.publish()
      act.commit()
    },
  ),
  overrideOf('outbox')(
    'place',
    'commit-then-send',
    'the producer sends the event after the transaction has committed',
    (act: ProducerActs) => {
      if (act.commit()) act.publish()
    },
  ),
  overrideOf('outbox')(
    'relay',
    'delete-first',
    'the relay deletes the row before the broker has the event',
    (act: { publish(): void; deleteRow(): void }) => {
      act.deleteRow()
      act.publish()
    },
  ),
  overrideOf('outbox')('sends', 'all', 'the relay sends all rows at once', (rows: readonly Letter[]) => rows),
  ...shared('outbox'),
  overrideOf('half-message')(
    'checkBack',
    'from-memory',
    'the producer answers a check from its memory',
    (knows: Knows) => (knows.memory ? 'commit' : 'rollback'),
  ),
  ...shared('half-message'),
]
