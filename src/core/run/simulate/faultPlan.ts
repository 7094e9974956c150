/** Uses a simulated run's seed to schedule its requests and faults. */

import { type RandomStream, randomStream } from '../../base/random.ts'
import { type Choice, linksBetween } from '../../world/choice.ts'
import type { FaultLimit } from '../../world/choiceKinds.ts'
import { oneWayLinks } from '../../world/faults/oneWay.ts'
import type { Model } from '../../world/model.ts'
import type { Strategy } from '../../world/strategies.ts'

/**
 * The faults to inject. All of them occur before `untilMs`. At that time everything is repaired, and the run
 * continues.
 */
export interface FaultPlan {
  /** The time at which the faults end. */
  readonly untilMs: number
  /** The probability of losing a message. */
  readonly loss?: number
  /** The probability of duplicating a message. */
  readonly duplicate?: number
  /** Whether messages to and from clients are exempt from loss and duplication. */
  readonly sparesClients?: boolean
  /** The probability that a node crashes inside a handler call, between two effects. */
  readonly crashInside?: number
  /** The number of crashes between handler calls. */
  readonly crashes?: number
  /** The maximum downtime after a crash. Default: 500. */
  readonly downMs?: number
  /**
   * Additional crashes that are triggered by an event count instead of a time. With `[3]`, the node that
   * processes the run's third message or timer crashes right afterward, and restarts either immediately or
   * within `downMs`. Only events at nodes that may crash are counted.
   */
  readonly crashAfter?: readonly number[]
  /** The number of network partitions. */
  readonly partitions?: number
  /** The maximum duration of a partition. */
  readonly partitionMs?: number
  /** The probability that a partition is one-way (asymmetric). Default: 0. */
  readonly oneWay?: number
  /** The number of single-node pauses. */
  readonly pauses?: number
  /** The maximum duration of a pause. */
  readonly pauseMs?: number
  /**
   * The maximum time in flight of a message that the `rounds` strategy holds back. Default: 0, so that
   * every message has one of the model's delays.
   */
  readonly holdMs?: number
  /** The maximum clock drift, in parts per million. Each node's rate is chosen independently. */
  readonly driftPpm?: number
  /** The nodes that may crash. Default: all. */
  readonly mayCrash?: readonly string[]
  /** The number of nodes that are Byzantine from the start, or their names. Default: 0. */
  readonly traitors?: number | readonly string[]
  /** The probability that a message from a Byzantine node is a lie. Default: 0. */
  readonly lies?: number
  /** The strategies that Byzantine nodes use. Default: all. */
  readonly strategies?: readonly Strategy[]
  /**
   * Lets the Byzantine nodes follow tactics that the seed chooses, in place of `lies` and `strategies`. They also
   * send unprompted and repeated messages, and keep doing so after `untilMs`. They forge only the requests that the
   * protocol's `lies` lists, and leave replies to clients intact.
   */
  readonly attack?: boolean
  /** The longest extra delay of a message between nodes, beyond the model's `delayMs`. */
  readonly lateMs?: number
}

export const FUZZ_STRATEGIES = ['swarm', 'rounds'] as const

/**
 * How a random run places its faults:
 * - `swarm`: faults and requests happen at times that are fixed before the run starts.
 * - `rounds`: the run isolates one minority after another, and times its faults and requests by what the nodes do.
 *   This finds bugs that need several leader changes.
 */
export type FuzzStrategy = (typeof FUZZ_STRATEGIES)[number]

/** Names the `rounds` strategy in a verdict's bound. */
export const IN_ROUNDS = 'faults in rounds'

/** A client request and the time at which it is issued. */
export interface PlannedRequest {
  readonly atMs: number
  readonly client: string
  readonly to: string
  readonly body: (Choice & { kind: 'request' })['body']
}

/** A choice and the time at which it is applied. */
export interface Planned {
  readonly atUs: number
  readonly choice: Choice
}

/**
 * Returns the node that handles a choice's message or timer, provided that the node may crash. Otherwise
 * returns null.
 */
export function crashableNodeOf(model: Model, { mayCrash }: FaultPlan, choice: Choice): string | null {
  const node = choice.kind === 'deliver' ? choice.parcel.to : choice.kind === 'fire' ? choice.node : null
  return node !== null && (mayCrash ?? model.cluster.names).includes(node) ? node : null
}

/** Returns the requests and randomly timed faults in chronological order, including the final repair. */
export function planOf(
  model: Model,
  { faults, requests = [] }: { readonly faults?: FaultPlan; readonly requests?: readonly PlannedRequest[] },
  startUs: number,
): Planned[] {
  const plan: Planned[] = requests.map(({ atMs, client, to, body }) => ({
    atUs: startUs + atMs * 1000,
    choice: { kind: 'request', client, to, body },
  }))
  if (faults !== undefined) plan.push(...drawFaults(model, faults, startUs))
  return plan.sort((a, b) => a.atUs - b.atUs)
}

/** The faults that are drawn anew for each message or handler call, or for the whole run. */
type Unscheduled = 'loss' | 'duplicate' | 'crashInside' | 'delayMs' | 'lies' | 'traitors' | 'driftPpm'
/** The faults that a plan counts. Each begins at a random time, and is repaired a little later. */
type Scheduled = Exclude<FaultLimit, Unscheduled>

function drawFaults(model: Model, faults: FaultPlan, startUs: number): Planned[] {
  const plan: Planned[] = []
  const rng = randomStream(model.options.seed, 'fault plan')
  const { names } = model.cluster
  const nodes = faults.mayCrash ?? names
  for (const node of drawTraitors(model, faults))
    plan.push({ atUs: startUs, choice: { kind: 'traitor', node } })
  const draw: {
    readonly [fault in Scheduled]: () => readonly [Choice, repair: Choice, maxMs?: number | undefined]
  } = {
    crashes() {
      const node = rng.choose(nodes)
      return [{ kind: 'crash', node, disk: rng.integer(0, 7) }, { kind: 'restart', node }, faults.downMs]
    },
    partitions() {
      const side = names.filter(() => rng.chance(0.5))
      const other = names.filter((name) => !side.includes(name))
      return [drawPartition(faults, side, other, rng), { kind: 'heal' }, faults.partitionMs]
    },
    pauses() {
      const node = rng.choose(nodes)
      return [{ kind: 'pause', node }, { kind: 'resume', node }, faults.pauseMs]
    },
  }
  for (const fault of Object.keys(draw) as Scheduled[])
    for (let i = 0; i < (faults[fault] ?? 0); i++) {
      const atUs = startUs + rng.integer(0, faults.untilMs * 1000)
      const [choice, repair, maxMs = 500] = draw[fault]()
      plan.push({ atUs, choice }, { atUs: atUs + rng.integer(1, maxMs) * 1000, choice: repair })
    }
  if (faults.driftPpm !== undefined)
    for (const node of names) {
      const rate = [1_000_000 + rng.integer(-faults.driftPpm, faults.driftPpm), 1_000_000] as const
      plan.push({ atUs: startUs, choice: { kind: 'clock', node, stepUs: 0, rate } })
    }
  plan.push({ atUs: startUs + faults.untilMs * 1000, choice: { kind: 'repair' } })
  return plan
}

/** Separates two sides. Without `oneWay`, it draws no random number, so a seed's other faults stay in place. */
export function drawPartition(
  { oneWay = 0 }: FaultPlan,
  side: readonly string[],
  other: readonly string[],
  rng: RandomStream,
): Choice {
  if (oneWay === 0 || !rng.chance(oneWay)) return { kind: 'cut', links: linksBetween([side, other]) }
  const [from, to] = rng.chance(0.5) ? [side, other] : [other, side]
  return { kind: 'cut', links: oneWayLinks({ from, to }) }
}

function drawTraitors({ cluster, options }: Model, { traitors = 0 }: FaultPlan): readonly string[] {
  if (typeof traitors !== 'number') return traitors
  const rng = randomStream(options.seed, 'traitors')
  const left = [...cluster.names]
  const drawn: string[] = []
  while (drawn.length < traitors && left.length > 0)
    drawn.push(...left.splice(rng.integer(0, left.length - 1), 1))
  return drawn
}
