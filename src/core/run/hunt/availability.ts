/** Requires that clients get their results while a majority is connected and nothing else goes wrong. */

import { englishList } from '../../base/text/text.ts'
import { count } from '../../base/verdict.ts'
import type { ShardState } from '../../node/description.ts'
import type { Body } from '../../node/node.ts'
import { linksBetween } from '../../world/choice.ts'
import { groupOf } from '../../world/shards.ts'
import type { LiveCluster } from './liveCluster.ts'
import type { Plan } from './plan.ts'
import type { Recorder, Violation } from './recorder.ts'
import type { RetryingClients } from './retryingClients.ts'

export const AVAILABLE = 'Available'

/** The limits on the wait for results. A message storm uses up the steps before the time. */
export interface Deadline {
  readonly ms: number
  readonly steps: number
  /** The higher limit while disks keep changing, as they do when a talkative service works off a backlog. */
  readonly busySteps?: number
}

export const DEADLINE: Deadline = { ms: 5000, steps: 12_000, busySteps: 60_000 }
/** Once a storm has run to the real deadline, this many steps are enough to recognize the next. */
export const STORM_STEPS = 3000
/** A service is busy if one of this many latest steps was eventful. */
const BUSY_WINDOW = 2000

/**
 * Returns a deadline for a cluster whose timers have been made to fire many times in a row. A timeout that
 * doubles each time is then about as long as the run so far, and recovery may take a few of them.
 */
export function deadlineAfterBackoff({ timeUs }: LiveCluster): Deadline {
  return { ms: DEADLINE.ms + 8000 * Math.ceil(timeUs / 1_000_000), steps: 40_000 }
}

/** A period in which a request got no result, although only the `absent` nodes were unreachable. */
export interface Stall extends Violation {
  /** The number of steps before the period. */
  readonly from: number
  readonly request: Body
  readonly absent: readonly string[]
  /** Whether even the clients couldn't reach them, so that one group had to serve its shard alone. */
  readonly isConfined: boolean
  /** Whether the period used up its steps before its time. */
  readonly isStorm: boolean
  /** Set if the servers report that no group served the request's shard: whether the groups still talked. */
  readonly stuckMove?: 'silent' | 'talking' | undefined
}

/** Ends every fault, and then cuts off the `absent` nodes. */
export function calm(cluster: LiveCluster, absent: readonly string[]): void {
  cluster.repair()
  cluster.partition(linksBetween([absent, cluster.names.filter((name) => !absent.includes(name))]))
}

/** Ends every fault, and then leaves only the `present` nodes, even to the clients. Returns the others. */
export function confine(clients: RetryingClients, present: readonly string[]): readonly string[] {
  const absent = clients.cluster.names.filter((name) => !present.includes(name))
  calm(clients.cluster, absent)
  clients.reachable = present
  return absent
}

/** Runs until no call is open. Returns null if that happens in time, or if an invariant is violated first. */
export function awaitResults(
  clients: RetryingClients,
  absent: readonly string[],
  { ms, steps: maxSteps, busySteps = maxSteps } = DEADLINE,
): Stall | null {
  const { recorder, timeUs, names } = clients.cluster
  const from = recorder.plan.length
  clients.persist()
  const isStorm = (): boolean => {
    const { plan } = recorder
    if (plan.length - from > clients.patience) return true
    if (plan.length - from <= maxSteps) return false
    return (
      plan.length - from > busySteps ||
      plan.findLastIndex((step) => step.isEventful) < plan.length - BUSY_WINDOW
    )
  }
  while (clients.open.size > 0 && !isStorm() && clients.next(timeUs + ms * 1000) !== null);
  const [call] = clients.open.values()
  if (call === undefined || recorder.violation !== null) return null
  const present = names.filter((name) => !absent.includes(name))
  const although =
    present.length === 1 ? `${present[0]} was up` : `${englishList(present)} were up and connected`
  const steps = recorder.plan.slice(from)
  const tookMs = Math.round((clients.cluster.timeUs - timeUs) / 1000)
  const within = isStorm()
    ? `in a storm of ${count(steps.length, 'step')} within ${tookMs} ms`
    : `in ${ms / 1000} s`
  const shard = call.request['shard']
  const states = typeof shard === 'number' ? recorder.ownership?.statesOf(shard) : null
  const isStuck = states?.includes('served') === false && absent.length === 0
  const messages = commonestMessages(steps, (sender, receiver) =>
    isStuck
      ? names.includes(sender) &&
        names.includes(receiver) &&
        !groupOf(recorder.model, sender).includes(receiver)
      : present.includes(sender) && present.includes(receiver),
  )
  const why = [
    `${call.client}'s ${call.request.type} got no result ${within}, although ${although}.`,
    repliesText(steps, call.client),
    ...(states ? [shardText(shard as number, states)] : []),
    isStuck ? stuckText(messages, recorder) : trafficText(messages, present),
  ].join(' ')
  const stuckMove = isStuck ? (messages.length === 0 ? 'silent' : 'talking') : undefined
  const isConfined = clients.reachable.length < names.length
  return {
    property: AVAILABLE,
    why: why.trimEnd(),
    from,
    request: call.request,
    absent,
    isConfined,
    isStorm: isStorm(),
    stuckMove,
  }
}

function repliesText(steps: Plan, client: string): string {
  const refusing = steps.flatMap(({ choice }) =>
    choice.kind === 'deliver' && choice.parcel.to === client && choice.parcel.body.type === 'retry'
      ? [choice.parcel.from]
      : [],
  )
  if (refusing.length === 0) return 'Its last attempt got no reply.'
  return `Only retry came back, from ${englishList([...new Set(refusing)].sort())}.`
}

/** Summarizes the second half of the period, which shows what the nodes are stuck doing. */
function commonestMessages(steps: Plan, isWanted: (from: string, to: string) => boolean): string[] {
  const counts = new Map<string, number>()
  for (const { choice } of steps.slice(steps.length >> 1)) {
    if (choice.kind !== 'deliver' || !isWanted(choice.parcel.from, choice.parcel.to)) continue
    const { body, from, to } = choice.parcel
    const kind = `${body.type} from ${from} to ${to}`
    counts.set(kind, (counts.get(kind) ?? 0) + 1)
  }
  const commonest = [...counts].sort(([, a], [, b]) => b - a).slice(0, 3)
  return commonest.map(([kind]) => kind)
}

function trafficText(messages: readonly string[], present: readonly string[]): string {
  if (present.length === 1) return ''
  if (messages.length === 0) return 'Toward the end, they sent each other nothing.'
  return `Toward the end, they kept sending ${englishList(messages)}.`
}

function shardText(shard: number, states: readonly ShardState[]): string {
  const places = states.flatMap((state, group) => {
    if (state === 'absent') return []
    return state === 'served' ? `served by group ${group}` : `frozen in group ${group}`
  })
  return places.length === 0
    ? `No group had shard ${shard}.`
    : `Shard ${shard} ended up ${englishList(places)}.`
}

/** A move that nobody drives anymore has usually lost its timer. */
function stuckText(messages: readonly string[], { world }: Recorder): string {
  if (messages.length > 0) return `Between the groups, they kept sending ${englishList(messages)}.`
  const timers = new Set(Object.values(world.nodes).flatMap((node) => node.timers.map(({ timer }) => timer)))
  return `The groups sent each other nothing, and the armed timers were [${[...timers].sort().join(', ')}].`
}
