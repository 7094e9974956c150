/** Collects the labels of the reference protocols, so that an exercise names a message as its lesson does. */
import { threePhaseLabel, twoPhaseLabel, xaLabel } from '../../core/protocols/commit/commitLabels.ts'
import { swimLabel } from '../../core/protocols/gossip/swimLabels.ts'
import { fetchLabel } from '../../core/protocols/kafka/kafkaLabels.ts'
import { fencingLabel } from '../../core/protocols/locks/lockLabels.ts'
import { multiPaxosLabel, paxosLabel } from '../../core/protocols/paxos/paxosLabels.ts'
import { labelRaft, raftLabel } from '../../core/protocols/raft/raftLabels.ts'
import { describeEntry } from '../../core/protocols/raft/raftMembers.ts'
import { abdLabel } from '../../core/protocols/registers/abdLabels.ts'
import { handoffLabel } from '../../core/protocols/resharding/handoffLabels.ts'
import { eventLabel } from '../../core/protocols/sagas/messagingProperties.ts'
import { sagaLabel, tccLabel } from '../../core/protocols/sagas/sagaLabels.ts'
import { slotLabel } from '../../core/protocols/sharding/slotLabels.ts'
import { lockRecipeLabel, zabLabel } from '../../core/protocols/zookeeper/zookeeperLabels.ts'

/** The `label` functions of the built-in protocols, such as `labels.raft`. Pass one to `labelBy` to add types of your own. */
export const labels = {
  abd: abdLabel,
  fencing: fencingLabel,
  handoff: handoffLabel,
  hashSlots: slotLabel,
  kafka: fetchLabel,
  lockRecipe: lockRecipeLabel,
  multiPaxos: multiPaxosLabel,
  outbox: eventLabel,
  paxos: paxosLabel,
  raft: raftLabel,
  raftKeyValue: labelRaft(describeEntry),
  saga: sagaLabel,
  swim: swimLabel,
  tcc: tccLabel,
  threePhase: threePhaseLabel,
  twoPhase: twoPhaseLabel,
  xa: xaLabel,
  zab: zabLabel,
}
