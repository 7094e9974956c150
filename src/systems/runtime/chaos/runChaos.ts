/** Injects faults into a real cluster under load, and checks the clients' history for linearizability. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { HistoryOperation } from '../../../core/history/history.ts'
import { linearizable } from '../../../core/history/linearizable.ts'
import { awaitAnswer, StoreFailure, throwIfStopped } from '../awaitAnswer.ts'
import { type Cluster, CONFIG } from '../standalone/cluster/cluster.ts'
import { type ChaosAction, faultOfRound, inject, reconnect, restartFollowers } from './faults.ts'
import { keepMoving } from './mover.ts'
import { STORE_MODEL } from './storeModel.ts'
import { Workload } from './workload.ts'

/** Frequent snapshots, so that a server that was away needs one to catch up. */
export const CHAOS_CONFIG = { snapshotEvery: 200 }

/** Long enough for the other servers to elect a leader and make progress. */
const FAULT_MS = 4 * CONFIG.electionMs
const CALM_MS = 600

/** The lower bound and the default for the duration of a long fault. */
export const LONG_FAULT_MS = { min: FAULT_MS, default: 5000 }

export type ChaosVerdict =
  | { readonly kind: 'held' }
  /** `witness` is empty unless the history isn't linearizable. */
  | { readonly kind: 'broken'; readonly why: string; readonly witness: readonly HistoryOperation[] }
  | { readonly kind: 'gaveUp'; readonly why: string }

export interface InjectedFault extends Pick<ChaosAction, 'action' | 'target'> {
  readonly servers: readonly string[]
  /** The old leader, if it stays down while the other servers restart. */
  readonly restartedLast: string | null
}

export interface ChaosReport {
  readonly verdict: ChaosVerdict
  readonly faults: readonly InjectedFault[]
  readonly operations: number
  /** The writes whose client never learned the outcome. */
  readonly unknown: number
  /** The moves of shards that finished. Only a cluster of several groups has any. */
  readonly moves?: number
  readonly longestGapMs: number
  readonly longestFaultMs: number
}

/** Starts the cluster, and injects one fault in each round. The caller stops the cluster. */
export async function runChaos(
  cluster: Cluster,
  rounds: number,
  onFault: (fault: InjectedFault) => void,
  longFaultMs: number = LONG_FAULT_MS.default,
): Promise<ChaosReport> {
  await awaitAnswer(cluster)
  const workload = new Workload(cluster.members.map(({ port }) => port))
  const moving = keepMoving(cluster, workload)
  const { groups } = cluster
  const size = groups[0]!.length
  const faults: InjectedFault[] = []
  let longestFaultMs = 0
  let failure: string | null = null
  try {
    await sleep(CALM_MS)
    for (let round = 0; round < rounds; round++) {
      const fault = faultOfRound(round, size)
      const { action, target, isLong = false } = fault
      const answering = await awaitAnswer(cluster)
      // The groups take turns.
      const leader =
        cluster.members.find((one) => one.isAnswering && cluster.groupOf(one) === round % groups.length) ??
        answering
      const servers = (await inject(cluster, fault, leader)).map(({ name }) => name)
      const startMs = performance.now()
      // With fewer than three servers, the followers are no majority.
      const isStaggered = action === 'kill' && target === 'all' && size >= 3
      faults.push({ action, target, servers, restartedLast: isStaggered ? leader.name : null })
      onFault(faults.at(-1)!)
      await sleep(isLong ? longFaultMs : target === 'all' ? CALM_MS : FAULT_MS)
      if (isStaggered) await restartFollowers(cluster, leader)
      longestFaultMs = Math.max(longestFaultMs, performance.now() - startMs)
      await reconnect(cluster)
      await awaitAnswer(cluster)
      await sleep(CALM_MS)
      workload.useNewKeys()
    }
    await workload.stop()
    if (!(await workload.readEverything()))
      failure = 'a final read got no result, although every fault was repaired'
    throwIfStopped(cluster)
  } catch (error) {
    if (!(error instanceof StoreFailure)) throw error
    failure = error.message
  } finally {
    await workload.stop()
  }
  const { history, longestGapMs, wrongReply } = workload
  const moves = await moving
  if (groups.length > 1 && moves === 0) failure ??= 'no move of a shard finished'
  return {
    verdict: judge(history, failure ?? wrongReply),
    faults,
    operations: history.length,
    unknown: history.filter(({ outcome }) => outcome === 'info').length,
    ...(groups.length > 1 && { moves }),
    longestGapMs: Math.round(longestGapMs),
    longestFaultMs: Math.round(longestFaultMs),
  }
}

function judge(history: readonly HistoryOperation[], failure: string | null): ChaosVerdict {
  const verdict = linearizable(history, STORE_MODEL)
  if (verdict.kind === 'broken')
    return { kind: 'broken', why: `the history isn't linearizable: ${verdict.why}`, witness: verdict.witness }
  if (failure !== null) return { kind: 'broken', why: failure, witness: [] }
  if (!history.some(({ f, outcome }) => f !== 'read' && outcome === 'ok'))
    return { kind: 'broken', why: 'no write completed', witness: [] }
  return verdict.kind === 'held' ? { kind: 'held' } : { kind: 'gaveUp', why: verdict.why }
}
