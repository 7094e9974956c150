/**
 * The Raft key-value store with snapshots, batching, pipelining, parallel disk writes and asynchronous apply.
 * Each feature is a separate module and is disabled by default.
 */

import { type AnyNode, type Context, defineNode } from '../../node/node.ts'
import { defineProtocol, rulesOf } from '../../world/protocol.ts'
import {
  type ApplyLaterConfig,
  type ApplyLaterRules,
  type ApplyLaterState,
  applyLater,
} from './raftApplyLater.ts'
import { type BatchConfig, type BatchRules, type BatchState, batches } from './raftBatches.ts'
import type { ElectionConfig, ElectionMessage } from './raftElectionState.ts'
import {
  clientCommand,
  commandText,
  emptyMap,
  type ImageRules,
  imageOfMap,
  imageRules,
  type KeyValueState,
  keyValueMachine,
  keyValuePicture,
  keyValueView,
  type RaftKeyValueRules,
  type Request,
  type RequestMessage,
  raftKeyValue,
} from './raftKeyValue.ts'
import {
  type ParallelWriteConfig,
  type ParallelWriteRules,
  type ParallelWriteState,
  parallelWrite,
} from './raftParallelWrite.ts'
import { type PipelineConfig, pipeline } from './raftPipeline.ts'
import { type ReplicationMessage, replication } from './raftReplication.ts'
import {
  type InstallSnapshot,
  type SnapshotConfig,
  type SnapshotRules,
  snapshotRules,
  snapshots,
} from './raftSnapshots.ts'
import {
  allFaults,
  despiteMinority,
  FIVE_SERVERS,
  hastyElections,
  STABLE_LEADER,
  WRITE_PROBE,
} from './raftTolerances.ts'

interface Rules
  extends RaftKeyValueRules,
    SnapshotRules,
    ImageRules,
    BatchRules,
    ParallelWriteRules,
    ApplyLaterRules<State> {}

interface State extends KeyValueState, BatchState, ParallelWriteState, ApplyLaterState {}

type Config = ElectionConfig &
  SnapshotConfig &
  BatchConfig &
  PipelineConfig &
  ParallelWriteConfig &
  ApplyLaterConfig

function server(rule: Rules): AnyNode {
  const snapshot = snapshots<State, Config>(rule, keyValueMachine<State>(rule), imageOfMap(rule))
  const writing = parallelWrite<State, Config>(rule)
  const applying = applyLater<State, Config>(rule, (state, ctx): void => log.applyCommitted(state, ctx))
  const log = replication<State, Config>(rule, {
    ...snapshot.machine,
    ...pipeline,
    ...writing.machine,
    ...applying.machine,
  })
  const batch = batches<State, Config>(rule, log.submit)
  const submit = (state: State, message: RequestMessage, ctx: Context<Config>) =>
    batch.submit(state, ctx, clientCommand(message))

  return defineNode<State, ElectionMessage | ReplicationMessage | InstallSnapshot | Request, Config>({
    start(ctx) {
      const saved = snapshot.restore(ctx)
      const initial = { ...emptyMap(), batch: [], unstored: null, applies: false }
      return { ...log.start(ctx, saved?.last), ...initial, ...saved?.state }
    },
    on: {
      ...log.on,
      ...snapshot.on(log.followLeader),
      read: submit,
      write: submit,
      cas: submit,
    },
    timers: { ...log.timers, ...batch.timers, ...writing.timers(log), ...applying.timers },
    view: (state) => keyValueView(state, commandText),
    picture: (state) => keyValuePicture(state, commandText),
  })
}

const rules: Rules = {
  ...rulesOf(raftKeyValue),
  ...snapshotRules,
  answerBatched: () => {},
  countsStored: () => true,
  answerCommitted: () => {},
  ...imageRules,
}

const ALL_FEATURES = { snapshotEvery: 3, batchMs: 2, pipeline: true, parallel: true, applyMs: 5 }

export const raftAtScale = defineProtocol({
  ...raftKeyValue,
  name: 'raft-at-scale',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 5 and section 10.2',
  says: 'raft-kv with optional snapshots, batching, pipelining, parallel append and asynchronous apply',
  rules,
  roles: (rule) => ({ server: server(rule) }),
  tolerates: despiteMinority(
    [
      allFaults({ snapshotEvery: 1 }),
      allFaults({ pipeline: true, parallel: true }),
      allFaults(ALL_FEATURES),
      allFaults({ ...ALL_FEATURES, ...STABLE_LEADER }, { names: FIVE_SERVERS }),
      hastyElections(['Progress'], { snapshotEvery: 2 }),
      hastyElections(['Progress'], ALL_FEATURES),
    ],
    WRITE_PROBE,
  ),
  params: {
    ...raftKeyValue.params,
    snapshotEvery: {
      default: 0,
      says: 'the number of applied entries between snapshots; 0 disables them',
    },
    batchMs: { default: 0, says: 'how long a leader collects requests for one batch; 0 disables batching' },
    pipeline: {
      default: false,
      says: 'true if a leader sends each entry once, without waiting for acknowledgments',
    },
    parallel: { default: false, says: 'true if a leader sends its entries before they are on its own disk' },
    applyMs: {
      default: 0,
      says: 'the delay before committed entries are applied; 0 applies them immediately',
    },
  },
  label: raftKeyValue.label!,
})
