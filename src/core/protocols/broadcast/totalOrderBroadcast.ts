/**
 * Total order broadcast over reliable FIFO links, in which nodes deliver posts in the order of their Lamport
 * timestamps. It follows the state machine of Lamport, Time, Clocks, and the Ordering of Events in a Distributed
 * System, CACM 1978. One crash blocks it.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { causalInvariants } from '../clocks/causalOrder.ts'
import { drawPosts } from '../clocks/distinctPosts.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { fifoOrder, totalOrder, validityAtRest } from './broadcastProperties.ts'
import { chatLabel, MEMBERS, WRITES, type Write } from './groupChat.ts'

type Post = { readonly type: 'post'; readonly text: string; readonly stamp: number }
type Ack = { readonly type: 'ack'; readonly stamp: number }
type Queued = { readonly stamp: number; readonly author: string; readonly text: string }

interface State {
  clock: number
  /** The latest timestamp received from each other node. */
  heard: { [node: string]: number }
  /** The holdback queue, in the order of delivery. */
  queue: Queued[]
  delivered: string[]
  /** Set by a restart, because a crash-stop node never comes back. */
  isStopped: boolean
}

const rules = {
  /** Returns the clock after a message. Only posts need new timestamps, so a receipt adds no tick. */
  onHear: (clock: number, stamp: number): number => Math.max(clock, stamp),
  /** Returns the nodes to which a post is acknowledged. */
  ackTo: (peers: readonly string[], _author: string): readonly string[] => peers,
  /** Returns whether post `a` is delivered before post `b`. */
  precedes: (a: Queued, b: Queued): boolean =>
    a.stamp === b.stamp ? a.author < b.author : a.stamp < b.stamp,
  /** Returns whether every post with a timestamp up to `stamp` has arrived. */
  isStable: (heard: readonly number[], stamp: number): boolean => heard.every((latest) => latest >= stamp),
}

function member(rule: typeof rules) {
  function hear(state: State, from: string, stamp: number): void {
    state.clock = rule.onHear(state.clock, stamp)
    state.heard[from] = stamp
  }

  function enqueue({ queue }: State, post: Queued): void {
    const next = queue.findIndex((other) => rule.precedes(post, other))
    queue.splice(next < 0 ? queue.length : next, 0, post)
  }

  function deliverStable(state: State, ctx: Context): void {
    while (state.queue.length > 0 && rule.isStable(Object.values(state.heard), state.queue[0]!.stamp)) {
      const { text } = state.queue.shift()!
      state.delivered.push(text)
      ctx.output({ type: 'deliver', text })
    }
  }

  return defineNode<State, Write | Post | Ack>({
    start: (ctx) => ({
      clock: 0,
      heard: Object.fromEntries(ctx.peers.map((name) => [name, 0])),
      queue: [],
      delivered: [],
      isStopped: ctx.boot === 'restart',
    }),
    on: {
      /** Stamps a post and sends it. Its author has to wait like everyone else. */
      write(state, { body: { text } }, ctx) {
        if (state.isStopped) return
        state.clock += 1
        ctx.output({ type: 'wrote', text })
        enqueue(state, { stamp: state.clock, author: ctx.self, text })
        ctx.broadcast({ type: 'post', text, stamp: state.clock })
        deliverStable(state, ctx)
      },
      post(state, { from, body: { text, stamp } }, ctx) {
        if (state.isStopped) return
        // 1. Advance the clock, so that this node's later posts sort after this one.
        hear(state, from, stamp)
        // 2. Queue the post, and tell everyone how far the clock has advanced.
        enqueue(state, { stamp, author: from, text })
        for (const to of rule.ackTo(ctx.peers, from)) ctx.send(to, { type: 'ack', stamp: state.clock })
        // 3. Deliver the posts that nothing in flight can precede.
        deliverStable(state, ctx)
      },
      ack(state, { from, body: { stamp } }, ctx) {
        if (state.isStopped) return
        hear(state, from, stamp)
        deliverStable(state, ctx)
      },
    },
    picture: ({ clock, heard, queue, delivered, isStopped }) => ({
      isStopped,
      status: isStopped ? 'stopped' : '',
      values: {
        clock,
        heard: Object.entries(heard)
          .map(([name, stamp]) => `${name}=${stamp}`)
          .join(' '),
        queue: queue.map(({ text }) => text).join(' ') || null,
        delivered: delivered.join(' ') || null,
      },
      details: { queue: queue.map(({ text }) => text).join(' '), delivered: delivered.join(' ') },
    }),
  })
}

export const totalOrderBroadcast = defineProtocol({
  name: 'total-order-broadcast',
  source: 'Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 1978',
  says: 'a group chat in which every node delivers the posts in timestamp order',
  cluster: MEMBERS,
  wire: 'fifo',
  rules,
  roles: (rule) => ({ member: member(rule) }),
  requests: { write: { to: 'member', fields: { text: 'hello' }, says: 'broadcasts a post' } },
  load: drawPosts,
  properties: [totalOrder, fifoOrder, ...causalInvariants, validityAtRest],
  tolerates: [{ faults: ['pause', 'drift', 'delay'], requests: WRITES }],
  label: labelBy(
    {
      post: ({ text, stamp }) => ['post', `${formatValue(text)}, timestamp ${stamp}`],
      ack: ({ stamp }) => ['ack', `timestamp ${stamp}`],
    },
    chatLabel,
  ),
})
