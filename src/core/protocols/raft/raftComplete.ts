/**
 * The Raft key-value store as a real service would run it, with ReadIndex reads, membership changes and
 * snapshots (Ongaro's thesis, chapters 3 to 6).
 */

import type { Json } from '../../base/canonical.ts'
import { type AnyNode, type Context, defineNode } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import { readsAnswered } from '../shared/clients.ts'
import type { ElectionMessage } from './raftElectionState.ts'
import { forwarding } from './raftForwarding.ts'
import {
  clientCommand,
  emptyMap,
  type ImageRules,
  imageOfMap,
  imageRules,
  keyValueMachine,
  keyValueView,
  type Request,
  type RequestMessage,
  raftKeyValue,
} from './raftKeyValue.ts'
import { withForwarding } from './raftLabels.ts'
import {
  changingMembers,
  entryText,
  initialConfiguration,
  type LoggedConfiguration,
  type MembersConfig,
  type MembersMessage,
  type MembersState,
  membershipOf,
  membersPicture,
  type RaftMembersRules,
  raftMembers,
} from './raftMembers.ts'
import { changeCommitted, changeDone, transferSucceeds } from './raftMembersProperties.ts'
import {
  type RaftReadRules,
  type ReadConfig,
  type ReadMessage,
  type ReadState,
  raftReadRules,
  readPart,
} from './raftReads.ts'
import { type Replication, type ReplicationMessage, replication } from './raftReplication.ts'
import {
  type Image,
  type InstallSnapshot,
  type SnapshotConfig,
  type SnapshotRules,
  snapshotRules,
  snapshots,
} from './raftSnapshots.ts'
import { allFaults, hastyElections, STABLE_LEADER, TRANSFERS_WITH_ONE_DOWN } from './raftTolerances.ts'

/** The rules of the protocol. See `raftCompleteVariants.ts` for faulty variants. */
interface Rules extends RaftMembersRules, RaftReadRules, SnapshotRules, ImageRules {
  /** Whether a read must wait for the leader to confirm its leadership with a new round of heartbeats. */
  readsNeedRound(): boolean
}

type State = ReadState & MembersState

type Config = ReadConfig & MembersConfig & SnapshotConfig

/**
 * Adds the cluster configuration to the snapshot, because the log entry that defined the configuration may be
 * compacted away.
 */
function imageOf(rule: Rules): Image<State> {
  const ofMap = imageOfMap(rule)
  return {
    take: (state) => ({ map: ofMap.take(state), applied: state.applied as Json }),
    restore(image) {
      const { map, applied } = image as { readonly map: Json; readonly applied: Json }
      return { ...ofMap.restore(map), applied: applied as LoggedConfiguration }
    },
  }
}

/**
 * Combines the modules into one server. Reads and membership changes both define the `answered` hook, so the
 * server calls both implementations.
 */
function server(rule: Rules): AnyNode {
  const reads = readPart<State, Config>(rule, () => log)
  const members = changingMembers<State, Config>(rule, membershipOf(rule), () => log)
  const withMembers = members.machine(keyValueMachine<State>(rule))
  const snapshot = snapshots<State, Config>(rule, withMembers, imageOf(rule))
  const log: Replication<State, Config> = replication(rule, {
    ...snapshot.machine,
    ...reads.machine,
    answered(state, ctx, from, stamp) {
      reads.machine.answered?.(state, ctx, from, stamp)
      withMembers.answered?.(state, ctx, from, stamp)
    },
  })
  const submit = (state: State, message: RequestMessage, ctx: Context<Config>) =>
    members.submit(state, ctx, clientCommand(message))
  const installing = snapshot.on(log.followLeader)

  return defineNode<
    State,
    ElectionMessage | ReplicationMessage | InstallSnapshot | ReadMessage | MembersMessage | Request,
    Config
  >({
    start(ctx) {
      const saved = snapshot.restore(ctx)
      const initial = { ...emptyMap(), ...reads.start(), changes: [], applied: initialConfiguration(ctx) }
      return { ...log.start(ctx, saved?.last), ...initial, ...saved?.state }
    },
    on: {
      ...log.on,
      ...reads.on,
      ...members.on,
      InstallSnapshot(state, message, ctx) {
        installing.InstallSnapshot(state, message, ctx)
        // A pending read may have been waiting for an entry that this snapshot covers.
        reads.timers.apply(state, ctx)
      },
      read: (state, message, ctx) => reads.read(state, message, ctx, rule.readsNeedRound() ? null : 0),
      write: submit,
      cas: submit,
    },
    timers: { ...log.timers, ...reads.timers, ...members.timers },
    view: (state) => keyValueView(state, entryText),
    picture: membersPicture,
  })
}

const rules: Rules = {
  ...rulesOf(raftMembers),
  ...raftReadRules,
  ...snapshotRules,
  ...imageRules,
  readsNeedRound: () => true,
}

export const raftComplete = defineProtocol({
  ...raftMembers,
  name: 'raft-complete',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, chapters 3 to 6',
  says: 'raft-kv with ReadIndex, membership changes and snapshots',
  cluster: ['n1', 'n2', 'n3', 'n4', 'n5'],
  rules,
  roles: (rule) => ({ server: forwarding(server(rule), ['write', 'cas', 'change', 'transfer']) }),
  params: {
    ...raftMembers.params,
    snapshotEvery: {
      default: 100,
      says: 'the number of applied entries between snapshots; 0 disables them',
    },
  },
  properties: [...raftKeyValue.properties, changeDone, readsAnswered, transferSucceeds, changeCommitted],
  tolerates: [
    allFaults({ snapshotEvery: 3 }),
    hastyElections(['Progress', 'ChangeDone', 'ReadsAnswered'], { snapshotEvery: 3 }),
    allFaults({ snapshotEvery: 1, members: 4, ...STABLE_LEADER }),
    allFaults({ snapshotEvery: 2, checkQuorum: true }, TRANSFERS_WITH_ONE_DOWN),
  ],
  label: withForwarding(raftMembers.label!),
})
