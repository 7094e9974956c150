/** Lamport clocks (Lamport 1978) and vector clocks (Fidge 1988, Mattern 1988). */
import type { Json } from '../../base/canonical.ts'
import { type Body, type Context, defineNode } from '../../node/node.ts'
import type { Protocol } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept, type Tolerance } from '../../world/tolerance.ts'
import { labelBy } from '../shared/labels.ts'
import { completeCut, consistentCut, exactCut } from './cuts.ts'
import { clockCondition, nothingIgnored, strongClockCondition } from './happensBefore.ts'

/** A vector timestamp: the number of known events on each node. */
export type VectorStamp = { readonly [node: string]: number }

/** The operations of a logical clock. */
interface Clock<Stamp extends Json> {
  readonly zero: (names: readonly string[]) => Stamp
  /** Returns the timestamp of this node's next event. `now` reads the physical clock, in milliseconds. */
  readonly tick: (own: Stamp, self: string, now: () => number) => Stamp
  readonly text: (stamp: Stamp) => string
  /** Writes a timestamp for a label, where no heading explains its numbers. */
  readonly describe: (stamp: Stamp) => string
}

type Request =
  { readonly type: 'act' } | { readonly type: 'tell'; readonly to: string } | { readonly type: 'record' }
type StampedMessage<Stamp> = {
  readonly type: 'told'
  readonly id: string
  readonly stamp: Stamp
  readonly marked: boolean
}

interface State<Stamp> {
  clock: Stamp
  told: number
  recorded: boolean
}

export interface ClockRules<Stamp extends Json> {
  readonly tick: Clock<Stamp>['tick']
  /** Merges a message's timestamp into the receiver's clock. This happens before the clock ticks. */
  readonly onHear: (own: Stamp, heard: Stamp) => Stamp
  /** Returns true if the receiver must take its snapshot before it processes the message. */
  readonly recordFirst: (marked: boolean, recorded: boolean) => boolean
  /** Returns true if the message was in flight across the cut. */
  readonly wasOnItsWay: (marked: boolean, recorded: boolean) => boolean
}

/**
 * A node marks every message that it sends after its snapshot. A receiver that has no snapshot yet must take
 * one before it processes a marked message (Lai & Yang 1987).
 */
const recordFirst = (marked: boolean, recorded: boolean): boolean => marked && !recorded
/** An unmarked message was sent before the cut, so it crossed the cut if it arrives after the snapshot. */
const wasOnItsWay = (marked: boolean, recorded: boolean): boolean => !marked && recorded

function processNode<Stamp extends Json>(
  { clock, extraFields }: ClockDefinition<Stamp>,
  rule: ClockRules<Stamp>,
) {
  /** Ticks the clock and timestamps an event. */
  const event = (state: State<Stamp>, ctx: Context, ids: { sent?: string; heard?: string }) => {
    state.clock = rule.tick(state.clock, ctx.self, () => ctx.now())
    const [sent, heard] = [ids.sent ?? null, ids.heard ?? null]
    ctx.output({ type: 'event', stamp: state.clock, sent, heard, ...extraFields?.(ctx) })
  }
  /** Takes this node's part of the snapshot, at most once. */
  const record = (state: State<Stamp>, ctx: Context) => {
    if (state.recorded) return
    state.recorded = true
    ctx.output({ type: 'record' })
  }
  return defineNode<State<Stamp>, Request | StampedMessage<Stamp>>({
    start: (ctx) => ({
      clock: clock.zero([ctx.self, ...ctx.peers].sort()),
      told: 0,
      recorded: false,
    }),
    on: {
      act: (state, _message, ctx) => event(state, ctx, {}),
      record: (state, _message, ctx) => record(state, ctx),
      /** Ticks the clock and sends a message with the new timestamp. */
      tell(state, { body: { to } }, ctx) {
        const id = `${ctx.self}${++state.told}`
        event(state, ctx, { sent: id })
        ctx.send(to, { type: 'told', id, stamp: state.clock, marked: state.recorded })
      },
      told(state, { body: { id, stamp, marked } }, ctx) {
        // 1. Take the snapshot first if the message is marked, or note that the message crossed the cut.
        if (rule.recordFirst(marked, state.recorded)) record(state, ctx)
        else if (rule.wasOnItsWay(marked, state.recorded)) ctx.output({ type: 'on its way', id })
        // 2. Merge the message's timestamp into the local clock.
        state.clock = rule.onHear(state.clock, stamp)
        // 3. Tick the clock for the receive event.
        event(state, ctx, { heard: id })
      },
    },
    view: ({ clock: own, recorded }) => ({ clock: clock.text(own), ...(recorded && { recorded }) }),
    picture: ({ clock: own, recorded }) => ({
      status: recorded ? 'snapshot taken' : '',
      values: { clock: clock.text(own) },
    }),
  })
}

interface ClockDefinition<Stamp extends Json> {
  readonly name: string
  readonly source: string
  readonly says: string
  readonly clock: Clock<Stamp>
  readonly onHear: ClockRules<Stamp>['onHear']
  /** Returns true if timestamp `a` precedes timestamp `b`. */
  readonly before: (a: Stamp, b: Stamp) => boolean
  /** Returns additional fields to emit with every event, for use by this clock's `properties`. */
  readonly extraFields?: (ctx: Context) => { readonly [field: string]: Json }
  readonly properties?: readonly AnyProperty[]
  readonly params?: Protocol['params']
  readonly tolerates?: Protocol['tolerates']
  /** Throws `RangeError` if the parameters are invalid. */
  readonly validateParams?: (params: { readonly [name: string]: Json }) => void
  readonly tickMs?: number
}

/**
 * Creates a protocol that timestamps every event with the given clock. On request, a node performs a local
 * event, sends a message or takes a snapshot.
 */
export function clockProtocol<Stamp extends Json>(
  definition: ClockDefinition<Stamp>,
): Protocol<ClockRules<Stamp>> {
  const { name, source, says, clock, onHear, before, properties = [], params = {}, tickMs } = definition
  const isBefore = (a: Json, b: Json) => before(a as Stamp, b as Stamp)
  const rules: ClockRules<Stamp> = { tick: clock.tick, onHear, recordFirst, wasOnItsWay }
  return defineProtocol({
    name,
    source,
    says,
    cluster: ['ann', 'bob', 'carl'],
    rules,
    roles: (rule) => ({ process: processNode(definition, rule) }),
    params,
    ...(tickMs !== undefined && { tickMs }),
    assign(names, config) {
      definition.validateParams?.(config)
      return assignAlike('process', names, config)
    },
    requests: {
      act: { to: 'process', fields: {}, says: 'causes a local event' },
      tell: { to: 'process', fields: { to: 'bob' }, says: 'sends a message to another node' },
      record: {
        to: 'process',
        fields: {},
        says: "records the node's state for a distributed snapshot",
      },
    },
    properties: [
      clockCondition(isBefore),
      strongClockCondition(isBefore),
      consistentCut,
      completeCut,
      nothingIgnored,
      ...properties,
    ],
    tolerates: definition.tolerates ?? [],
    label: labelBy({
      record: 'record snapshot',
      tell: ({ to }) => ['tell', `${to}`],
      told: ({ stamp }) => [clock.describe(stamp as Stamp)],
      event: ({ stamp }) => `event at ${clock.describe(stamp as Stamp)}`,
      'on its way': ({ id }) => `${id} was in flight`,
    }),
  })
}

/** The clocks are held in memory only, so they don't survive a crash. The requests include a snapshot. */
const TOLERANCE: Tolerance = {
  faults: allFaultsExcept('crash'),
  requests: ['ann', 'bob', 'carl'].flatMap((to, i, names) => {
    const tell = (ahead: number): Body => ({ type: 'tell', to: names[(i + ahead) % names.length]! })
    const bodies = [tell(1), { type: 'record' }, { type: 'act' }, tell(2)]
    return bodies.map((body, j) => ({ atMs: 20 * j + 15 * i, client: `c${i}${j}`, to, body }))
  }),
}

export const lamportClocks = clockProtocol<number>({
  name: 'lamport-clocks',
  source: 'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 1978',
  says: 'each event gets a higher timestamp than every event that happened before it',
  clock: { zero: () => 0, tick: (own) => own + 1, text: String, describe: (stamp) => `timestamp ${stamp}` },
  onHear: (own, heard) => Math.max(own, heard),
  before: (a, b) => a < b,
  tolerates: [
    { ...TOLERANCE, except: { StrongClockCondition: 'a single counter also orders concurrent events' } },
  ],
})

export const vectorClocks = clockProtocol<VectorStamp>({
  name: 'vector-clocks',
  source: 'Fidge 1988; Mattern, Virtual Time and Global States of Distributed Systems, 1989',
  says: "each event gets a vector that counts every node's events in its causal history",
  clock: {
    zero: (names) => Object.fromEntries(names.map((name) => [name, 0])),
    tick: (own, self) => ({ ...own, [self]: own[self]! + 1 }),
    text: (stamp) => Object.values(stamp).join(' '),
    describe: (stamp) => `vector [${Object.values(stamp).join(' ')}]`,
  },
  onHear: (own, heard) =>
    Object.fromEntries(Object.keys(own).map((name) => [name, Math.max(own[name]!, heard[name]!)])),
  before: (a, b) => {
    const names = Object.keys(a)
    return names.every((name) => a[name]! <= b[name]!) && names.some((name) => a[name]! < b[name]!)
  },
  properties: [exactCut],
  tolerates: [TOLERANCE],
})
