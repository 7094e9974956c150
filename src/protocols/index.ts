/** The list of the reference protocols, and of the flawed rules that can replace theirs. */
import type { Protocol, RuleOverride } from '../world/model.ts'
import { flawedAvailability } from './availability/availabilityFlaws.ts'
import { circuitBreaker } from './availability/circuitBreaker.ts'
import { fallback } from './availability/fallback.ts'
import { reconciliation } from './availability/reconciliation.ts'
import { retryStorm } from './availability/retryStorm.ts'
import { rollingUpgrade } from './availability/rollingUpgrade.ts'
import { sessions } from './availability/sessions.ts'
import { tokenBucket } from './availability/tokenBucket.ts'
import { deposit } from './basics/deposit.ts'
import { flawedDeposit } from './basics/depositFlaws.ts'
import { twoGenerals } from './basics/twoGenerals.ts'
import { flawedGenerals } from './byzantine/generalsFlaws.ts'
import { oralMessages } from './byzantine/oralMessages.ts'
import { pbft } from './byzantine/pbft.ts'
import { flawedPbft } from './byzantine/pbftFlaws.ts'
import { signedMessages } from './byzantine/signedMessages.ts'
import { causalBroadcast } from './clocks/causalBroadcast.ts'
import { flawedOrder } from './clocks/clockFlaws.ts'
import { lamportClocks, vectorClocks } from './clocks/logicalClocks.ts'
import { commitRecovery } from './commit/commitRecovery.ts'
import { flawedRecovery } from './commit/commitRecoveryFlaws.ts'
import { dualWrite } from './commit/dualWrite.ts'
import { inquiryCommit } from './commit/inquiryCommit.ts'
import { paxosCommit } from './commit/paxosCommit.ts'
import { flawedPaxosCommit } from './commit/paxosCommitFlaws.ts'
import { standbyCommit } from './commit/standbyCommit.ts'
import { tCommit } from './commit/tCommit.ts'
import { threePhaseCommit } from './commit/threePhaseCommit.ts'
import { flawedThreePhaseCommit } from './commit/threePhaseCommitFlaws.ts'
import { twoPhaseCommit } from './commit/twoPhaseCommit.ts'
import { flawedTwoPhaseCommit } from './commit/twoPhaseCommitFlaws.ts'
import { twoPhaseLamport } from './commit/twoPhaseLamport.ts'
import { xa } from './commit/xa.ts'
import { flawedXa } from './commit/xaFlaws.ts'
import { growingCounter, upAndDownCounter } from './convergence/counters.ts'
import { lastWriterWins } from './convergence/lastWriterWins.ts'
import { orSet } from './convergence/orSet.ts'
import { readRepair } from './convergence/readRepair.ts'
import { flawedReplicas } from './convergence/replicaFlaws.ts'
import { tombstones } from './convergence/tombstones.ts'
import { epidemic } from './gossip/epidemic.ts'
import { flawedFailureDetection } from './gossip/failureDetectionFlaws.ts'
import { gossip } from './gossip/gossip.ts'
import { flawedGossip } from './gossip/gossipFlaws.ts'
import { heartbeats } from './gossip/heartbeats.ts'
import { rumor } from './gossip/rumor.ts'
import { swim } from './gossip/swim.ts'
import { swimCrowd } from './gossip/swimCrowd.ts'
import { fencingToken } from './locks/fencingToken.ts'
import { flawedLeases } from './locks/leaseFlaws.ts'
import { leases } from './locks/leases.ts'
import { lockFailover } from './locks/lockFailover.ts'
import { flawedLocks } from './locks/lockFlaws.ts'
import { lockStore } from './locks/lockStore.ts'
import { redlock } from './locks/redlock.ts'
import { rowLocks } from './locks/rowLocks.ts'
import { writeLease } from './locks/writeLease.ts'
import { fastPaxos } from './paxos/fastPaxos.ts'
import { flawedFastPaxos } from './paxos/fastPaxosFlaws.ts'
import { multiPaxos } from './paxos/multiPaxos.ts'
import { paxos } from './paxos/paxos.ts'
import { paxosDuel } from './paxos/paxosDuel.ts'
import { flawedPaxos } from './paxos/paxosFlaws.ts'
import { paxosLamport } from './paxos/paxosLamport.ts'
import { paxosRegister } from './paxos/paxosRegister.ts'
import { raftAtScale } from './raft/raftAtScale.ts'
import { flawedAtScale } from './raft/raftAtScaleFlaws.ts'
import { raftComplete } from './raft/raftComplete.ts'
import { flawedComplete } from './raft/raftCompleteFlaws.ts'
import { raftElection } from './raft/raftElection.ts'
import { raftElectionWatched } from './raft/raftElectionWatched.ts'
import { flawedRaft } from './raft/raftFlaws.ts'
import { raftForwarding } from './raft/raftForwarding.ts'
import { flawedForwarding } from './raft/raftForwardingFlaws.ts'
import { raftGroups } from './raft/raftGroups.ts'
import { raftKeyValue } from './raft/raftKeyValue.ts'
import { raftLog } from './raft/raftLog.ts'
import { raftMembers } from './raft/raftMembers.ts'
import { flawedMembers } from './raft/raftMembersFlaws.ts'
import { raftReads } from './raft/raftReads.ts'
import { flawedReads } from './raft/raftReadsFlaws.ts'
import { abd } from './registers/abd.ts'
import { flawedAbd } from './registers/abdFlaws.ts'
import { cart } from './registers/cart.ts'
import { replicatedRegister } from './registers/replicatedRegister.ts'
import { flawedReplication } from './registers/replicationFlaws.ts'
import { singleCopyRegister } from './registers/singleCopyRegister.ts'
import { halfMessage } from './sagas/halfMessage.ts'
import { flawedMessaging } from './sagas/messagingFlaws.ts'
import { outbox } from './sagas/outbox.ts'
import { saga } from './sagas/saga.ts'
import { sagaChoreography } from './sagas/sagaChoreography.ts'
import { flawedSaga } from './sagas/sagaFlaws.ts'
import { tcc } from './sagas/tcc.ts'
import { flawedTcc } from './sagas/tccFlaws.ts'
import { flawedHashing } from './sharding/hashingFlaws.ts'
import { hashSlots } from './sharding/hashSlots.ts'
import { hotRow } from './sharding/hotRow.ts'
import { keyPlacement } from './sharding/keyPlacement.ts'
import { commitWait } from './timestamps/commitWait.ts'
import { hybridClocks } from './timestamps/hybridClocks.ts'
import { percolator } from './timestamps/percolator.ts'
import { flawedPercolator } from './timestamps/percolatorFlaws.ts'
import { flawedDates } from './timestamps/timestampFlaws.ts'
import { zab } from './zookeeper/zab.ts'
import { flawedZab } from './zookeeper/zabFlaws.ts'
import { zookeeper } from './zookeeper/zookeeper.ts'
import { zookeeperLock } from './zookeeper/zookeeperLock.ts'

/** Every protocol, by the name that it has in the literature. `addProtocols` adds to it. */
export const protocols: readonly Protocol[] = [
  deposit,
  twoGenerals,
  lamportClocks,
  vectorClocks,
  causalBroadcast,
  dualWrite,
  twoPhaseCommit,
  commitRecovery,
  standbyCommit,
  paxosCommit,
  tCommit,
  twoPhaseLamport,
  threePhaseCommit,
  inquiryCommit,
  xa,
  outbox,
  halfMessage,
  tcc,
  saga,
  sagaChoreography,
  leases,
  writeLease,
  fencingToken,
  lockStore,
  redlock,
  lockFailover,
  rowLocks,
  percolator,
  commitWait,
  hybridClocks,
  fallback,
  circuitBreaker,
  tokenBucket,
  retryStorm,
  sessions,
  rollingUpgrade,
  reconciliation,
  lastWriterWins,
  growingCounter,
  upAndDownCounter,
  orSet,
  tombstones,
  readRepair,
  gossip,
  rumor,
  epidemic,
  heartbeats,
  swim,
  swimCrowd,
  singleCopyRegister,
  replicatedRegister,
  cart,
  abd,
  hotRow,
  keyPlacement,
  hashSlots,
  paxos,
  paxosDuel,
  multiPaxos,
  fastPaxos,
  paxosLamport,
  paxosRegister,
  raftElection,
  raftElectionWatched,
  raftLog,
  raftKeyValue,
  raftForwarding,
  raftReads,
  raftAtScale,
  raftGroups,
  raftMembers,
  raftComplete,
  zab,
  zookeeper,
  zookeeperLock,
  oralMessages,
  signedMessages,
  pbft,
]

/** The flawed rules, which a scenario sets with `rule.NAME=VALUE`. */
export const alternatives: readonly RuleOverride[] = [
  ...flawedDeposit,
  ...flawedOrder,
  ...flawedTwoPhaseCommit,
  ...flawedRecovery,
  ...flawedPaxosCommit,
  ...flawedPaxos,
  ...flawedFastPaxos,
  ...flawedAbd,
  ...flawedReplication,
  ...flawedRaft,
  ...flawedForwarding,
  ...flawedReads,
  ...flawedAtScale,
  ...flawedMembers,
  ...flawedComplete,
  ...flawedThreePhaseCommit,
  ...flawedXa,
  ...flawedMessaging,
  ...flawedTcc,
  ...flawedSaga,
  ...flawedLeases,
  ...flawedLocks,
  ...flawedPercolator,
  ...flawedDates,
  ...flawedGenerals,
  ...flawedReplicas,
  ...flawedAvailability,
  ...flawedGossip,
  ...flawedFailureDetection,
  ...flawedHashing,
  ...flawedZab,
  ...flawedPbft,
]

/** Adds the protocols of a course of one's own, and their flawed rules. Every session of this thread then knows them. */
export function addProtocols(own: readonly Protocol[], flawed: readonly RuleOverride[]): void {
  const all = { protocols, alternatives } as { protocols: Protocol[]; alternatives: RuleOverride[] }
  all.protocols.push(...own)
  all.alternatives.push(...flawed)
}
