/** Faulty variants of the transactional outbox and of half messages. */
import type { RuleOverride } from '../../world/model.ts'
import { type DefineOverride, overrideOf } from '../shared/overrideOf.ts'
import type { BrokerRules, ConsumerRules } from './broker.ts'
import { halfMessage } from './halfMessage.ts'
import { outbox } from './outbox.ts'

const ofOutbox = overrideOf(outbox)
const ofHalfMessage = overrideOf(halfMessage)

/** Returns the faulty consumer and broker variants, which apply to both protocols. */
const shared = (of: DefineOverride<BrokerRules & ConsumerRules>): readonly RuleOverride[] => [
  of('consume', 'no-inbox', 'the consumer applies every delivery', (_, actions) => {
    actions.apply()
    actions.acknowledge()
  }),
  of(
    'consume',
    'ack-first',
    'the consumer acknowledges an event before it applies it',
    (recorded, actions) => {
      actions.acknowledge()
      if (!recorded.database) actions.applyOnce()
    },
  ),
  of(
    'consume',
    'in-memory',
    'the consumer remembers processed events only in memory',
    (recorded, actions) => {
      if (!recorded.memory) actions.apply()
      actions.note()
      actions.acknowledge()
    },
  ),
  of(
    'consume',
    'inbox-after',
    'the consumer writes its inbox in a second transaction, after the effect',
    (recorded, actions) => {
      if (!recorded.database) {
        actions.apply()
        actions.remember()
      }
      actions.acknowledge()
    },
  ),
  of(
    'consume',
    'inbox-before',
    'the consumer writes its inbox in a separate transaction, before the effect',
    (recorded, actions) => {
      if (!recorded.database) {
        actions.remember()
        actions.apply()
      }
      actions.acknowledge()
    },
  ),
  of('refused', 'for-ever', 'the broker redelivers a rejected event forever', () => 'retry'),
  of('refused', 'drop', 'the broker drops an event that has been rejected too many times', (times, limit) =>
    times < limit ? 'retry' : 'drop',
  ),
]

export const messagingVariants: readonly RuleOverride[] = [
  ofOutbox(
    'place',
    'send-then-commit',
    'the producer sends the event before the transaction commits',
    (actions) => {
      actions.publish()
      actions.commit()
    },
  ),
  ofOutbox(
    'place',
    'commit-then-send',
    'the producer sends the event after the transaction has committed',
    (actions) => {
      if (actions.commit()) actions.publish()
    },
  ),
  ofOutbox(
    'place',
    'also-send',
    'the producer commits an outbox row, and also sends the event directly',
    (actions) => {
      if (actions.commitWithRow()) actions.publish()
    },
  ),
  ofOutbox(
    'relay',
    'delete-first',
    'the relay deletes the row before the broker has the event',
    (actions) => {
      actions.deleteRow()
      actions.publish()
    },
  ),
  ofOutbox(
    'recordsAbort',
    'never',
    'the producer executes a duplicate of a request that it has aborted',
    () => false,
  ),
  ofOutbox('sends', 'all', 'the relay sends all rows at once', (rows) => rows),
  ...shared(ofOutbox),
  ofOutbox.safe(
    'consume',
    'filter',
    'the consumer discards events that it has already acknowledged (safe, but a lost acknowledgment blocks the queue)',
    (recorded, actions) => {
      if (recorded.memory) return
      if (!recorded.database) actions.applyOnce()
      actions.acknowledge()
      actions.note()
    },
  ),
  ofHalfMessage('checkBack', 'from-memory', 'the producer answers a check-back from memory', (recorded) =>
    recorded.memory ? 'commit' : 'rollback',
  ),
  ...shared(ofHalfMessage),
]
