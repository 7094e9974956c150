/** Logical clocks: two protocols that stamp events with a number (Lamport 1978), or with a vector of numbers (Fidge 1988, Mattern 1988). */
import type { Json } from '../../base/canonical.ts'
import { type Context, defineNode } from '../../node/node.ts'
import type { Protocol } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { assignAlike, defineProtocol } from '../../world/protocol.ts'
import { completeCut, consistentCut } from './cuts.ts'
import { clockCondition, nothingIgnored, strongClockCondition } from './happensBefore.ts'

/** For each node, how many of its events are known. */
export type VectorStamp = { readonly [node: string]: number }

/** The operations of a clock. */
interface Clock<Stamp extends Json> {
  readonly zero: (names: readonly string[]) => Stamp
  /** The stamp of the next event at this node. `now` reads the physical clock, in milliseconds. */
  readonly tick: (own: Stamp, self: string, now: () => number) => Stamp
  readonly text: (stamp: Stamp) => string
}

type Request =
  | { readonly type: 'act' }
  | { readonly type: 'tell'; readonly to: string }
  | { readonly type: 'record' }
type ToldMessage<Stamp> = {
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
  /** Combines the clock of the receiver with the stamp of a message, before the receiver ticks. */
  readonly onHear: (own: Stamp, heard: Stamp) => Stamp
  /** True if a receiver makes its record before it processes the message. */
  readonly recordFirst: (marked: boolean, recorded: boolean) => boolean
  /** True if the message was in flight when the records were made. */
  readonly wasOnItsWay: (marked: boolean, recorded: boolean) => boolean
}

/** A node marks the messages that it sends after its record. A receiver without a record makes one first (Lai & Yang 1987). */
const recordFirst = (marked: boolean, recorded: boolean): boolean => marked && !recorded
/** A message without a mark is in the record of its sender. It arrived after the receiver had made its record. */
const wasOnItsWay = (marked: boolean, recorded: boolean): boolean => !marked && recorded

function processNode<Stamp extends Json>(
  { clock, announced }: ClockDefinition<Stamp>,
  is: ClockRules<Stamp>,
) {
  const event = (state: State<Stamp>, ctx: Context, what: { sent?: string; heard?: string }) => {
    state.clock = is.tick(state.clock, ctx.self, () => ctx.now())
    const [sent, heard] = [what.sent ?? null, what.heard ?? null]
    ctx.output({ type: 'event', stamp: state.clock, sent, heard, ...announced?.(ctx) })
  }
  const record = (state: State<Stamp>, ctx: Context) => {
    if (state.recorded) return
    state.recorded = true
    ctx.output({ type: 'record' })
  }
  return defineNode<State<Stamp>, Request | ToldMessage<Stamp>>({
    start: (ctx) => ({
      clock: clock.zero([ctx.self, ...ctx.peers].sort()),
      told: 0,
      recorded: false,
    }),
    on: {
      act: (state, _message, ctx) => event(state, ctx, {}),
      record: (state, _message, ctx) => record(state, ctx),
      tell(state, { body: { to } }, ctx) {
        const id = `${ctx.self}${++state.told}`
        event(state, ctx, { sent: id })
        ctx.send(to, { type: 'told', id, stamp: state.clock, marked: state.recorded })
      },
      told(state, { body: { id, stamp, marked } }, ctx) {
        if (is.recordFirst(marked, state.recorded)) record(state, ctx)
        else if (is.wasOnItsWay(marked, state.recorded)) ctx.output({ type: 'on its way', id })
        state.clock = is.onHear(state.clock, stamp)
        event(state, ctx, { heard: id })
      },
    },
    view: ({ clock: own, recorded }) => ({ clock: clock.text(own), ...(recorded && { recorded }) }),
  })
}

interface ClockDefinition<Stamp extends Json> {
  readonly name: string
  readonly source: string
  readonly says: string
  readonly clock: Clock<Stamp>
  readonly onHear: ClockRules<Stamp>['onHear']
  /** True if the stamps say that event a happened before event b. */
  readonly before: (a: Stamp, b: Stamp) => boolean
  /** More fields that every event announces, for the properties of this clock. */
  readonly announced?: (ctx: Context) => { readonly [field: string]: Json }
  readonly properties?: readonly AnyProperty[]
  readonly params?: Protocol['params']
  /** Throws `RangeError` if the parameters make no sense. */
  readonly mustMakeSense?: (params: { readonly [name: string]: Json }) => void
  readonly tickMs?: number
}

/** Makes a protocol whose nodes act, send messages and record themselves, and stamp every event with this clock. */
export function clockProtocol<Stamp extends Json>(
  shape: ClockDefinition<Stamp>,
): Protocol<ClockRules<Stamp>> {
  const { name, source, says, clock, onHear, before, properties = [], params = {}, tickMs } = shape
  const isBefore = (a: Json, b: Json) => before(a as Stamp, b as Stamp)
  const rules: ClockRules<Stamp> = { tick: clock.tick, onHear, recordFirst, wasOnItsWay }
  return defineProtocol({
    name,
    source,
    says,
    cluster: ['ann', 'bob', 'carl'],
    rules,
    roles: (is) => ({ process: processNode(shape, is) }),
    params,
    ...(tickMs !== undefined && { tickMs }),
    assign(names, config) {
      shape.mustMakeSense?.(config)
      return assignAlike('process', names, config)
    },
    requests: {
      act: { to: 'process', fields: {}, says: 'something happens at this node alone' },
      tell: { to: 'process', fields: { to: 'bob' }, says: 'sends a message to another node' },
      record: {
        to: 'process',
        fields: {},
        says: 'the node makes its record, as a part of a global snapshot',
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
    label(body) {
      // A message is shown by the stamp that it carries.
      if (body.type === 'event' || body.type === 'told') return clock.text(body['stamp'] as Stamp)
      if (body.type === 'on its way') return `${body['id']} was on its way`
      return body.type
    },
  })
}

export const lamportClocks = clockProtocol<number>({
  name: 'lamport-clocks',
  source: 'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 1978',
  says: 'every event gets a number that is higher than those of all events it knows of',
  clock: { zero: () => 0, tick: (own) => own + 1, text: String },
  onHear: (own, heard) => Math.max(own, heard),
  before: (a, b) => a < b,
})

export const vectorClocks = clockProtocol<VectorStamp>({
  name: 'vector-clocks',
  source: 'Fidge 1988; Mattern, Virtual Time and Global States of Distributed Systems, 1989',
  says: 'every event gets a vector: how many events of each node it knows of',
  clock: {
    zero: (names) => Object.fromEntries(names.map((name) => [name, 0])),
    tick: (own, self) => ({ ...own, [self]: own[self]! + 1 }),
    text: (stamp) => Object.values(stamp).join(' '),
  },
  onHear: (own, heard) =>
    Object.fromEntries(Object.keys(own).map((name) => [name, Math.max(own[name]!, heard[name]!)])),
  before: (a, b) => {
    const names = Object.keys(a)
    return names.every((name) => a[name]! <= b[name]!) && names.some((name) => a[name]! < b[name]!)
  },
})
