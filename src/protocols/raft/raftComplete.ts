/** Raft as a service runs it: the replicated map with reads by an index, members that change, and snapshots (Ongaro's thesis, chapters 3 to 6). */
import type { Json } from '../../base/canonical.ts'
import { type AnyNode, type Context, defineNode } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import { readsAnswered } from '../shared/clients.ts'
import type { ElectionMessage } from './raftElectionState.ts'
import { forwarding, forwardLabel } from './raftForwarding.ts'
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
} from './raftKeyValue.ts'
import {
  changingMembers,
  entryText,
  firstConfiguration,
  type LoggedConfiguration,
  type MembersConfig,
  type MembersMessage,
  type MembersState,
  membershipOf,
  type RaftMembersRules,
  raftMembers,
} from './raftMembers.ts'
import {
  type RaftReadRules,
  type ReadConfig,
  type ReadMessage,
  type ReadState,
  raftReadRules,
  raftReads,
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

/** The rules of the protocol. Each file in `flawed/` replaces one of them at a time. */
interface Rules extends RaftMembersRules, RaftReadRules, SnapshotRules, ImageRules {
  /** True if a server answers a read only when the leader has asked a majority, after the read came, whether it still leads. */
  readsNeedRound(): boolean
}

type State = ReadState & MembersState

type Config = ReadConfig & MembersConfig & SnapshotConfig

/** A snapshot also has the members: the entry that named them may be among those that it replaces. */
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

/** A machine for each part. Where two parts have the same function, both are called. */
function server(rule: Rules): AnyNode {
  const reads = readPart<State, Config>(rule, () => log)
  const members = changingMembers<State, Config>(membershipOf(rule), () => log)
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
    log.submit(state, ctx, [clientCommand(message)])
  const installing = snapshot.on(log.heed)

  return defineNode<
    State,
    ElectionMessage | ReplicationMessage | InstallSnapshot | ReadMessage | MembersMessage | Request,
    Config
  >({
    start(ctx) {
      const saved = snapshot.restore(ctx)
      const first = { ...emptyMap(), ...reads.start(), changes: [], applied: firstConfiguration(ctx) }
      return { ...log.start(ctx, saved?.last), ...first, ...saved?.state }
    },
    on: {
      ...log.on,
      ...reads.on,
      ...members.on,
      InstallSnapshot(state, message, ctx) {
        installing.InstallSnapshot(state, message, ctx)
        // A read may have waited for an entry that came with the snapshot.
        reads.timers.apply(state, ctx)
      },
      read: (state, message, ctx) => reads.read(state, message, ctx, rule.readsNeedRound() ? null : 0),
      write: submit,
      cas: submit,
    },
    timers: {
      ...log.timers,
      ...reads.timers,
      election(state, ctx) {
        if (members.mayLead(state, ctx)) return log.timers.election(state, ctx)
      },
    },
    view: (state) => keyValueView(state, entryText),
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
  says: 'raft-kv as a service runs it: reads need no entry in the log, members can be replaced, and snapshots keep the log short',
  cluster: ['n1', 'n2', 'n3', 'n4', 'n5'],
  rules,
  roles: (rule) => ({ server: forwarding(server(rule), ['write', 'cas', 'change', 'transfer']) }),
  params: {
    ...raftMembers.params,
    snapshotEvery: {
      default: 100,
      says: 'after how many applied entries a server takes a snapshot; 0 for never',
    },
  },
  properties: [...raftMembers.properties, readsAnswered],
  label(body) {
    switch (body.type) {
      case 'InstallSnapshot':
        return `snapshot up to ${String(body['index'])}`
      case 'restore':
        return `state after ${String(body['index'])}`
      case 'Forward':
        return forwardLabel(body)
      case 'ReadIndex':
      case 'ReadIndexResult':
        return raftReads.label!(body)
      default:
        return raftMembers.label!(body)
    }
  },
})
