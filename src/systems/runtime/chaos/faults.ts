/** The faults of a chaos run, in the order in which they are injected. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../standalone/cluster/cluster.ts'
import type { Member } from '../standalone/cluster/member.ts'

export interface ChaosAction {
  readonly action: 'kill' | 'pause' | 'partition'
  /** `leader` is the server that answers requests. */
  readonly target: 'leader' | 'follower' | 'all'
  /** Whether the fault should also outlast timeouts that a store doesn't take from `ctx.config`. */
  readonly isLong?: boolean
}

const REPLICATED: readonly ChaosAction[] = [
  { action: 'kill', target: 'leader' },
  { action: 'partition', target: 'leader', isLong: true },
  { action: 'pause', target: 'leader' },
  { action: 'kill', target: 'all' },
  { action: 'kill', target: 'follower' },
  { action: 'partition', target: 'follower' },
]

const SINGLE: readonly ChaosAction[] = [
  { action: 'kill', target: 'all' },
  { action: 'pause', target: 'all' },
]

const UNAWARE_MS = 500
/** Limits the wait for a new leader. A store that elects none in this time is not at fault yet. */
const FAILOVER_MS = 10_000

export const ROUNDS_PER_CYCLE: number = REPLICATED.length

export function faultOfRound(round: number, servers: number): ChaosAction {
  const faults = servers === 1 ? SINGLE : REPLICATED
  return faults[round % faults.length]!
}

/** Returns the servers that the fault has struck. */
export async function inject(
  cluster: Cluster,
  { action, target }: ChaosAction,
  leader: Member,
): Promise<Member[]> {
  const followers = cluster.members.filter(
    (member) => member !== leader && cluster.groupOf(member) === cluster.groupOf(leader),
  )
  const victims = { leader: [leader], follower: followers.slice(0, 1), all: [...cluster.members] }[target]
  if (action === 'kill') await Promise.all(victims.map((victim) => victim.kill()))
  // A paused server is cut off too, or it would hear of its successor before it could serve a stale read.
  else for (const victim of victims) cluster.setCutOff(victim, true)
  if (action === 'pause') for (const victim of victims) victim.pause()
  return victims
}

/**
 * Restarts all servers but the old leader, and waits for one of them to answer. They are a majority, so they must
 * have every acknowledged write. If the old leader came back with them, its copy could hide what they have lost.
 */
export async function restartFollowers(cluster: Cluster, leader: Member): Promise<void> {
  const followers = cluster.members.filter((member) => member !== leader)
  for (const follower of followers) void follower.start()
  const deadlineMs = performance.now() + FAILOVER_MS
  const isOver = ({ isAnswering, failure }: Member): boolean => isAnswering || failure !== null
  while (!followers.some(isOver) && performance.now() < deadlineMs) await sleep(50)
}

/** Ends every pause, and a moment later every partition. */
export async function reconnect(cluster: Cluster): Promise<void> {
  const paused = cluster.members.filter(({ state }) => state === 'paused')
  for (const member of paused) member.resume()
  if (paused.length > 0) await sleep(UNAWARE_MS)
  for (const member of cluster.members) cluster.setCutOff(member, false)
}
