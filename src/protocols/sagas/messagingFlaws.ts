/** Flawed rules for the outbox, for its broker and consumer, and for the half message. */
import type { RuleOverride } from '../../world/model.ts'
import { type DefineOverride, overrideOf } from '../shared/overrideOf.ts'
import type { BrokerRules, ConsumerRules } from './broker.ts'
import { halfMessage } from './halfMessage.ts'
import { outbox } from './outbox.ts'

const ofOutbox = overrideOf(outbox)
const ofHalfMessage = overrideOf(halfMessage)

/** The rules of the consumer and the broker, which both protocols share. */
const shared = (of: DefineOverride<BrokerRules & ConsumerRules>): readonly RuleOverride[] => [
  of('consume', 'no-inbox', 'the consumer applies every delivery', (_, act) => {
    act.apply()
    act.acknowledge()
  }),
  of('consume', 'ack-first', 'the consumer acknowledges an event before it applies it', (knows, act) => {
    act.acknowledge()
    if (!knows.database) act.applyOnce()
  }),
  of('consume', 'in-memory', 'the consumer remembers processed events only in memory', (knows, act) => {
    if (!knows.memory) act.apply()
    act.note()
    act.acknowledge()
  }),
  of(
    'consume',
    'inbox-after',
    'the consumer writes its inbox in a second transaction, after the effect',
    (knows, act) => {
      if (!knows.database) {
        act.apply()
        act.remember()
      }
      act.acknowledge()
    },
  ),
  of(
    'consume',
    'inbox-before',
    'the consumer writes its inbox in a transaction of its own, before the effect',
    (knows, act) => {
      if (!knows.database) {
        act.remember()
        act.apply()
      }
      act.acknowledge()
    },
  ),
  of('refused', 'for-ever', 'the broker delivers a refused event again for ever', () => 'retry'),
  of('refused', 'drop', 'the broker drops an event that was refused too often', (times, limit) =>
    times < limit ? 'retry' : 'drop',
  ),
]

export const flawedMessaging: readonly RuleOverride[] = [
  ofOutbox(
    'place',
    'send-then-commit',
    'the producer sends the event before the transaction commits',
    (act) => {
      act.publish()
      act.commit()
    },
  ),
  ofOutbox(
    'place',
    'commit-then-send',
    'the producer sends the event after the transaction has committed',
    (act) => {
      if (act.commit()) act.publish()
    },
  ),
  ofOutbox('relay', 'delete-first', 'the relay deletes the row before the broker has the event', (act) => {
    act.deleteRow()
    act.publish()
  }),
  ofOutbox('sends', 'all', 'the relay sends all rows at once', (rows) => rows),
  ...shared(ofOutbox),
  ofHalfMessage('checkBack', 'from-memory', 'the producer answers a check from its memory', (knows) =>
    knows.memory ? 'commit' : 'rollback',
  ),
  ...shared(ofHalfMessage),
]
