/** Waits for a cluster to be ready for a load. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from './standalone/cluster/cluster.ts'
import type { Member } from './standalone/cluster/member.ts'
import { GIVE_UP_MS } from './standalone/limits.ts'
import { Problem } from './standalone/problem.ts'

/** Thrown if a store crashes or doesn't answer although nothing is wrong with its machine. */
export class StoreFailure extends Problem {}

/** Resolves with a server that answers requests. */
export async function awaitAnswer(cluster: Cluster): Promise<Member> {
  const deadlineMs = performance.now() + GIVE_UP_MS
  while (performance.now() < deadlineMs) {
    throwIfStopped(cluster)
    const answering = cluster.members.find(({ isAnswering }) => isAnswering)
    if (answering !== undefined) return answering
    await sleep(50)
  }
  throw new StoreFailure(`no server answered a read within ${GIVE_UP_MS / 1000} s, although all were running`)
}

export function throwIfStopped({ members }: Cluster): void {
  const stopped = members.find(({ failure }) => failure !== null)
  if (stopped !== undefined) throw new StoreFailure(`${stopped.name} stopped: ${stopped.failure}`)
}
