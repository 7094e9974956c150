/**
 * A snapshot of accounts that pay each other, taken with markers (Chandy & Lamport, Distributed Snapshots, ACM
 * TOCS 1985). It assumes reliable FIFO channels and no crashes, and takes only one snapshot.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { excusesProgress } from '../../world/choiceKinds.ts'
import { type AnyProperty, property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { labelBy } from '../shared/labels.ts'
import { completeCut, consistentCut, exactCut } from './cuts.ts'

const OPENING_BALANCE = 100
const AMOUNT = 10

type Request = { readonly type: 'pay'; readonly to: string } | { readonly type: 'record' }
type Message = { readonly type: 'payment'; readonly id: string } | { readonly type: 'marker' }

interface State {
  balance: number
  /** The number of payments sent, which makes their ids unique. */
  paid: number
  /** The recorded balance, or null before this node has recorded its state. */
  saved: number | null
  /** The money that was recorded as in flight to this node. */
  inFlight: number
  /** The senders whose channels are being recorded, because their markers have yet to arrive. */
  recording: string[]
}

const rules = {
  /** Returns true if a payment that arrives from this sender crossed the cut. */
  wasInFlight: (recording: readonly string[], from: string): boolean => recording.includes(from),
}

const account = (rule: typeof rules) =>
  defineNode<State, Request | Message>({
    start: () => ({ balance: OPENING_BALANCE, paid: 0, saved: null, inFlight: 0, recording: [] }),
    on: {
      record: (state, _message, ctx) => record(state, ctx),
      pay(state, { body: { to } }, ctx) {
        // A node has no channel to itself, so no marker would follow such a payment.
        if (to === ctx.self) return
        state.balance -= AMOUNT
        state.paid += 1
        const id = `${ctx.self}.${state.paid}`
        ctx.output({ type: 'event', sent: id, heard: null })
        ctx.send(to, { type: 'payment', id })
      },
      payment(state, { from, body: { id } }, ctx) {
        if (rule.wasInFlight(state.recording, from)) {
          state.inFlight += AMOUNT
          ctx.output({ type: 'on its way', id, amount: AMOUNT })
        }
        state.balance += AMOUNT
        ctx.output({ type: 'event', sent: null, heard: id })
      },
      marker(state, { from }, ctx) {
        record(state, ctx)
        state.recording = state.recording.filter((sender) => sender !== from)
      },
    },
    picture: (state) => ({
      status: statusOf(state),
      values: { balance: dollars(state.balance), snapshot: snapshotText(state) },
    }),
  })

/** Records this node's state, at most once. The markers leave before any later payment. */
function record(state: State, ctx: Context): void {
  if (state.saved !== null) return
  state.saved = state.balance
  state.recording = [...ctx.peers]
  ctx.output({ type: 'record', amount: state.saved })
  ctx.broadcast({ type: 'marker' })
}

const dollars = (amount: number): string => `$${amount}`

function statusOf({ saved, recording }: State): string {
  if (saved === null) return ''
  return recording.length > 0 ? 'still recording' : 'finished'
}

function snapshotText({ saved, inFlight }: State): string | null {
  if (saved === null) return null
  return inFlight === 0 ? dollars(saved) : `${dollars(saved)} + ${dollars(inFlight)}`
}

/** Is judged once all messages have arrived, and doesn't apply to runs with message loss or crashes. */
const snapshotTotal: AnyProperty = property<{
  readonly total: number
  readonly recorded: readonly string[]
  readonly requested: boolean
  readonly disturbed: boolean
}>({
  name: 'SnapshotTotal',
  says: 'The snapshot adds up to the money in the system',
  first: { total: 0, recorded: [], requested: false, disturbed: false },
  see(fold, seen) {
    if (excusesProgress(seen)) return { ...fold, disturbed: true }
    if (seen.kind === 'invoke' && seen.body.type === 'record') return { ...fold, requested: true }
    if (seen.kind !== 'output' || seen.body.type === 'event') return fold
    const recorded = seen.body.type === 'record' ? [...fold.recorded, seen.node].sort() : fold.recorded
    return { ...fold, total: fold.total + Number(seen.body['amount']), recorded }
  },
  judge: {
    kind: 'atRest',
    excused: ({ disturbed }) => disturbed,
    broken({ total, recorded, requested, disturbed }, { names }) {
      if (disturbed || !requested) return null
      const missing = names.find((name) => !recorded.includes(name))
      if (missing !== undefined) return `a snapshot was requested, but ${missing} never recorded its balance`
      const expected = OPENING_BALANCE * names.length
      if (total === expected) return null
      return `the snapshot adds up to ${dollars(total)}, but the system has ${dollars(expected)}`
    },
  },
})

export const chandyLamport = defineProtocol({
  name: 'chandy-lamport',
  source: 'Chandy & Lamport, Distributed Snapshots, ACM TOCS 1985',
  says: 'markers on FIFO channels take a consistent snapshot of accounts that keep paying each other',
  cluster: ['ann', 'bob'],
  wire: 'fifo',
  rules,
  roles: (rule) => ({ account: account(rule) }),
  requests: {
    pay: { to: 'account', fields: { to: 'bob' }, says: 'pays another node $10' },
    record: { to: 'account', fields: {}, says: 'starts the snapshot' },
  },
  properties: [snapshotTotal, consistentCut, completeCut, exactCut],
  tolerates: [
    {
      faults: ['delay', 'pause'],
      requests: [
        { atMs: 0, client: 'c0', to: 'ann', body: { type: 'pay', to: 'bob' } },
        { atMs: 5, client: 'c1', to: 'bob', body: { type: 'record' } },
        { atMs: 10, client: 'c2', to: 'bob', body: { type: 'pay', to: 'ann' } },
        { atMs: 15, client: 'c3', to: 'ann', body: { type: 'pay', to: 'bob' } },
      ],
    },
  ],
  label: labelBy({
    pay: ({ to }) => ['pay', `${to}`],
    payment: ['payment', dollars(AMOUNT)],
    'on its way': `records ${dollars(AMOUNT)} in flight`,
    record: ({ amount }) => (amount === undefined ? 'record' : `records ${dollars(Number(amount))}`),
    event: '',
  }),
})
