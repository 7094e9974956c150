/** Defines the global state of a system as immutable plain data. */
import { byText, canonicalText, type Json, type Value } from '../base/canonical.ts'
import type { Operation } from '../base/operation.ts'
import type { Body, OperationId } from '../node/node.ts'
import type { ArmedFault } from './choice.ts'
import type { Disk } from './disk.ts'
import { linkText } from './faults/links.ts'

/** A message in flight. Untimed searches ignore `id`, `sentUs` and `dueUs`. */
export interface Envelope {
  readonly from: string
  readonly to: string
  readonly body: Body
  readonly op: OperationId | null
  readonly id: number
  readonly sentUs: number
  readonly dueUs: number
}

export interface Timer {
  readonly timer: string
  readonly arg: Json
  readonly dueUs: number
  /** The earliest local time at which the timer may fire. Timed searches use this instead of `dueUs`. */
  readonly fromUs: number
  /** A sequence number that breaks ties between equal deadlines. */
  readonly order: number
}

/**
 * A node's local clock. It showed `localUs` at the real time `sinceUs`, and has run at a constant rate since
 * then. `rate` is relative to real time, as a numerator and a denominator.
 */
export interface Clock {
  readonly rate: readonly [number, number]
  readonly sinceUs: number
  readonly localUs: number
}

export const TRUE_CLOCK: Clock = { rate: [1, 1], sinceUs: 0, localUs: 0 }

/** Returns a clock's reading at the real time `timeUs`, in whole microseconds. */
export function localUs(clock: Clock, timeUs: number): number {
  if (clock === TRUE_CLOCK) return timeUs
  const [up, down] = clock.rate
  return clock.localUs + Math.floor(((timeUs - clock.sinceUs) * up) / down)
}

/** Converts a duration on a local clock to real time, in whole microseconds. */
export function trueSpanUs(clock: Clock, spanUs: number): number {
  const [up, down] = clock.rate
  return Math.ceil((spanUs * down) / up)
}

/** The complete state of one node: its memory, clock, armed timers (in canonical order) and disk. */
export interface NodeSlot {
  readonly up: boolean
  /** Whether the process is paused. A paused process takes no steps, but its clock keeps running. */
  readonly paused: boolean
  readonly clock: Clock
  /** The in-memory state, or null while the node is down. */
  readonly state: Value
  readonly timers: readonly Timer[]
  readonly disk: Disk
}

/** Returns the state of a crashed node, which retains only its disk and clock. */
export function downNode(disk: Disk, clock = TRUE_CLOCK): NodeSlot {
  return { up: false, paused: false, clock, state: null, timers: [], disk }
}

/** The amount of each budget that has been used. */
export interface Spent {
  readonly crashes: number
  readonly drops: number
  readonly duplicates: number
  readonly timeouts: number
  readonly processCrashes: number
  readonly partitions: number
  readonly pauses: number
  readonly lies: number
  readonly ticks: number
  readonly clockSteps: number
  readonly corruptions: number
}

/** The global state: all nodes with their disks and clocks, the clients, and the messages in flight. */
export interface World {
  /** Virtual time in microseconds. */
  readonly timeUs: number
  /**
   * The next sequence number for envelopes and timers.
   * @internal
   */
  readonly next: number
  readonly nodes: { readonly [name: string]: NodeSlot }
  /** Each client's operations so far, oldest first. */
  readonly clients: { readonly [name: string]: readonly Operation[] }
  /** The messages in flight, in send order. */
  readonly wire: readonly Envelope[]
  /** The links that a network partition has cut, as sorted `from>to` strings. */
  readonly cut: readonly string[]
  /** The extra delay of each slow link, in microseconds. It is missing if no link is slow. */
  readonly slow?: { readonly [link: string]: number } | undefined
  /**
   * The faults that wait for their moment. It is missing if there are none.
   * @internal
   */
  readonly armed?: readonly ArmedFault[] | undefined
  /** The Byzantine nodes, sorted by name. They collude and can sign for each other. */
  readonly traitors: readonly string[]
  /** The distinct messages that Byzantine nodes have received and can replay, in canonical order. */
  readonly heard: readonly Body[]
  /** Each property's summary of the observations so far (its fold), in the order of `Model.properties`. */
  readonly folds: readonly Value[]
  /** How much of each budget the run has used. */
  readonly spent: Spent
  /**
   * The number of values drawn from each named random stream.
   * @internal
   */
  readonly draws: { readonly [stream: string]: number }
  /**
   * Set while a `boot` is enabled: a node's first `start` has called `ctx.pick`, and only requests have followed.
   * @internal
   */
  readonly hasOpenPicks?: true
}

export const NOTHING_SPENT: Spent = {
  crashes: 0,
  drops: 0,
  duplicates: 0,
  timeouts: 0,
  processCrashes: 0,
  partitions: 0,
  pauses: 0,
  lies: 0,
  ticks: 0,
  clockSteps: 0,
  corruptions: 0,
}

export const COUNTED_BUDGETS = Object.keys(NOTHING_SPENT) as readonly (keyof Spent)[]

/**
 * Serializes a message without its ID and timestamps, so that duplicates have the same text. The receiver
 * comes first, so the texts sort by receiver.
 */
export function envelopeText(envelope: Pick<Envelope, 'from' | 'to' | 'body' | 'op'>): string {
  const op = envelope.op === null ? '' : ` #${envelope.op.client}.${envelope.op.n}`
  return `${envelope.to}<${envelope.from} ${canonicalText(envelope.body)}${op}`
}

/** Serializes a node's state, omitting its timer deadlines. */
export function slotText(slot: NodeSlot): string {
  const clock = slot.clock === TRUE_CLOCK ? '' : canonicalText(slot.clock)
  return textOfSlot(slot, clock, () => '')
}

/** Serializes a node's state, including its local time at `timeUs` and the time remaining on each timer. */
export function timedSlotText(slot: NodeSlot, timeUs: number): string {
  const nowUs = localUs(slot.clock, timeUs)
  return textOfSlot(slot, ` at ${nowUs}`, ({ fromUs }) =>
    fromUs <= nowUs ? ' due' : ` in ${fromUs - nowUs}`,
  )
}

function textOfSlot(slot: NodeSlot, clock: string, when: (timer: Timer) => string): string {
  const timers = slot.timers.map((t) => `${t.timer}(${canonicalText(t.arg)})${when(t)}`).join(' ')
  return `${slot.up ? 'up' : 'down'}${slot.paused ? ' paused' : ''}${clock} ${canonicalText(slot.state)} [${timers}] ${canonicalText(slot.disk)}`
}

/** Returns each message's position in the FIFO queue of its link. */
export function placesOf(network: readonly Pick<Envelope, 'from' | 'to'>[]): number[] {
  const sent = new Map<string, number>()
  return network.map(({ from, to }) => {
    const link = linkText(from, to)
    const place = sent.get(link) ?? 0
    sent.set(link, place + 1)
    return place
  })
}

/**
 * Serializes a message together with `place`, its position in the link's queue. When the texts are sorted,
 * identical messages are adjacent and ordered by position.
 */
export function placedText(message: Pick<Envelope, 'from' | 'to' | 'body' | 'op'>, place: number): string {
  return place === 0 ? envelopeText(message) : `${envelopeText(message)}\0${String.fromCharCode(place)}`
}

/**
 * Serializes the nodes, the clients and the network. If `ordered` is set, the text includes the send order on
 * each link. If `timed` is set, it includes the clock readings, but not the times at which messages were sent.
 */
export function textBeforeFolds(
  state: World,
  ordered = false,
  timed = false,
  textOf = (slot: NodeSlot) => (timed ? timedSlotText(slot, state.timeUs) : slotText(slot)),
): string {
  const places = ordered ? placesOf(state.wire) : []
  const nodes = Object.keys(state.nodes).map((name) => `${name} ${textOf(state.nodes[name]!)}`)
  return [
    ...nodes,
    canonicalText(state.clients),
    ...state.wire.map((envelope, i) => placedText(envelope, places[i] ?? 0)).sort(byText),
    state.cut.join() + (state.slow === undefined ? '' : canonicalText(state.slow)),
    state.traitors.join(),
    canonicalText(state.heard),
  ].join('\n')
}
