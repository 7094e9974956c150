/** Generates a seeded schedule of faults to inject into a cluster of external programs. */
import { type RandomStream, randomStream } from '../../core/base/random.ts'
import { type OneWayPartition, oneWayText } from '../../core/world/faults/oneWay.ts'

export const FAULTS = ['partition', 'loss', 'kill', 'pause', 'members', 'one-way'] as const
export type FaultKind = (typeof FAULTS)[number]

/** A scheduled fault. Times are in milliseconds since the first request. */
export type PlannedFault = { readonly fromMs: number; readonly untilMs: number } & (
  | { readonly kind: 'partition'; readonly groups: readonly (readonly string[])[] }
  | ({ readonly kind: 'one-way' } & OneWayPartition)
  /** Drops each message between nodes with probability `chance`. */
  | { readonly kind: 'loss'; readonly chance: number }
  /** Kills the nodes, and restarts them when the fault ends. */
  | { readonly kind: 'kill'; readonly nodes: readonly string[] }
  | { readonly kind: 'pause'; readonly nodes: readonly string[] }
  /**
   * A membership change that replaces one member. It is not a fault itself, but it makes faults more
   * dangerous.
   */
  | { readonly kind: 'members'; readonly members: readonly string[] }
)

/** The fraction of a run during which faults occur. The remainder is left for recovery. */
const FAULT_FRACTION = 0.8
/** The minimum and maximum duration of a short fault. It ends early if the recovery phase begins first. */
const DURATION_MS = [400, 1500] as const
/** The minimum and maximum gap between two faults of the same kind. */
const GAP_MS = [300, 1200] as const
/** The time after each long fault, in which the nodes that it struck can show what they have missed. */
export const LONG_GAP_MS = 1000

/** The kinds of fault that make nodes unreachable, so that their length decides which timeouts expire. */
export const OUTAGES = ['partition', 'one-way', 'kill', 'pause'] as const

/**
 * Returns a schedule that contains each requested kind of fault at least once. The result is determined by
 * the seed. Each kind uses its own random stream, so adding a kind doesn't affect the timing of the others.
 */
export function planFaults(
  kinds: readonly FaultKind[],
  names: readonly string[],
  seed: number,
  forMs: number,
): readonly PlannedFault[] {
  const endMs = forMs * FAULT_FRACTION
  const plan = FAULTS.filter((kind) => kinds.includes(kind)).flatMap((kind) => {
    const rng = randomStream(seed, `fault:${kind}`)
    const faults: PlannedFault[] = []
    let members = names.slice(0, Math.floor(names.length / 2) + 1)
    let atMs = Math.min(rng.integer(...GAP_MS), endMs / 4)
    while (faults.length === 0 || atMs < endMs - DURATION_MS[0]) {
      const untilMs = Math.min(atMs + rng.integer(...DURATION_MS), endMs)
      const times = { fromMs: Math.round(atMs), untilMs: Math.round(untilMs) }
      if (kind === 'members') {
        members = withOneReplaced(members, names, rng)
        faults.push({ ...times, kind, members })
      } else faults.push({ ...times, ...randomFault(kind, names, rng) })
      atMs = untilMs + rng.integer(...GAP_MS)
    }
    return faults
  })
  return plan.sort((a, b) => a.fromMs - b.fromMs)
}

/**
 * Returns faults of `lengthMs` each, one after the other from `startMs`. They strike one minority after another
 * until every node has had its turn, because any node may be the leader. The requested outages take turns too.
 */
export function planLongFaults(
  kinds: readonly FaultKind[],
  names: readonly string[],
  seed: number,
  startMs: number,
  lengthMs: number,
): readonly PlannedFault[] {
  const outages = OUTAGES.filter((kind) => kinds.includes(kind))
  if (outages.length === 0 || lengthMs === 0) return []
  const rng = randomStream(seed, 'long faults')
  const order = shuffle(names, rng)
  const size = largestMinority(names)
  const turns = Math.max(outages.length, Math.ceil(names.length / size))
  return Array.from({ length: turns }, (_, turn): PlannedFault => {
    const nodes = Array.from({ length: size }, (_, i) => order[(turn * size + i) % order.length]!).sort()
    const others = names.filter((name) => !nodes.includes(name))
    const fromMs = startMs + turn * (lengthMs + LONG_GAP_MS)
    const times = { fromMs, untilMs: fromMs + lengthMs }
    const kind = outages[turn % outages.length]!
    if (kind === 'partition') return { ...times, kind, groups: [nodes, others] }
    if (kind !== 'one-way') return { ...times, kind, nodes }
    const [from, to] = rng.chance(0.5) ? [nodes, others] : [others, nodes]
    return { ...times, kind, from, to }
  })
}

/** Returns the duration of the longest fault, or 0. A membership change has no duration. */
export function longestFaultMs(faults: readonly PlannedFault[]): number {
  const lasting = faults.filter(({ kind }) => kind !== 'members')
  return Math.max(0, ...lasting.map(({ fromMs, untilMs }) => untilMs - fromMs))
}

function largestMinority(names: readonly string[]): number {
  return Math.max(1, Math.floor((names.length - 1) / 2))
}

/** Replaces a random member with a random spare node, if there is one. */
function withOneReplaced(members: readonly string[], names: readonly string[], rng: RandomStream) {
  const spare = names.filter((name) => !members.includes(name))
  if (spare.length === 0) return [...members]
  const [removed, added] = [rng.choose(members), rng.choose(spare)]
  return names.filter((name) => name === added || (members.includes(name) && name !== removed))
}

function randomFault(kind: Exclude<FaultKind, 'members'>, names: readonly string[], rng: RandomStream) {
  const order = shuffle(names, rng)
  const minority = largestMinority(names)
  switch (kind) {
    case 'partition':
    case 'one-way': {
      const first = rng.integer(1, Math.max(1, names.length - 1))
      const [from, to] = [order.slice(0, first).sort(), order.slice(first).sort()]
      return kind === 'partition' ? { kind, groups: [from, to] } : { kind, from, to }
    }
    case 'loss':
      return { kind, chance: rng.integer(5, 30) / 100 }
    case 'kill': {
      // Sometimes kill all nodes at once, to simulate a power failure. Otherwise kill a minority.
      const count = rng.chance(0.4) ? names.length : rng.integer(1, minority)
      return { kind, nodes: order.slice(0, count).sort() }
    }
    case 'pause':
      return { kind, nodes: order.slice(0, rng.integer(1, minority)).sort() }
  }
}

function shuffle(names: readonly string[], rng: RandomStream): string[] {
  const order = [...names]
  for (let i = order.length - 1; i > 0; i--) {
    const j = rng.integer(0, i)
    ;[order[i], order[j]] = [order[j]!, order[i]!]
  }
  return order
}

/** Formats a fault, for example as `partition n1 n2 | n3` or `kill n2`. */
export function faultText(fault: PlannedFault): string {
  switch (fault.kind) {
    case 'partition':
      return `partition ${fault.groups.map((group) => group.join(' ')).join(' | ')}`
    case 'one-way':
      return oneWayText(fault)
    case 'loss':
      return `loss of ${Math.round(fault.chance * 100)} in 100 messages`
    case 'kill':
    case 'pause':
      return `${fault.kind} ${fault.nodes.join(' ')}`
    case 'members':
      return `members ${fault.members.join(' ')}`
  }
}
