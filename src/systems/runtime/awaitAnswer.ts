/** Waits for a cluster to be ready for a load. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from './standalone/cluster/cluster.ts'
import type { Member } from './standalone/cluster/member.ts'
import { Problem } from './standalone/problem.ts'

/** Thrown if a store crashes or doesn't answer although nothing is wrong with its machine. */
export class StoreFailure extends Problem {}

const READY_MS = 20_000

/** Starts the servers that are down. Once all of them are up, resolves with one that answers requests. */
export async function awaitAnswer(cluster: Cluster): Promise<Member> {
  const { members } = cluster
  throwIfStopped(cluster)
  // A store's `start` may never return, so this waits with a deadline instead.
  void cluster.start()
  for (const deadlineMs = performance.now() + READY_MS; ; await sleep(50)) {
    throwIfStopped(cluster)
    const starting = members.find(({ state }) => state === 'starting')
    const answering = members.find(({ isAnswering }) => isAnswering)
    if (starting === undefined && answering !== undefined) return answering
    if (performance.now() < deadlineMs) continue
    const what = starting === undefined ? 'no server answered a read' : `${starting.name} didn't start`
    throw new StoreFailure(`${what} within ${READY_MS / 1000} s, although there was no fault`)
  }
}

export function throwIfStopped({ members }: Cluster): void {
  const stopped = members.find(({ failure }) => failure !== null)
  if (stopped !== undefined) throw new StoreFailure(`${stopped.name} stopped: ${stopped.failure}`)
}
