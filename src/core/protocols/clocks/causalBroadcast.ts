/**
 * Causal broadcast, in which a node delivers a message only after every message that causally precedes it.
 * This is CBCAST from Birman, Schiper & Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 1991.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { allFaultsExcept } from '../../world/tolerance.ts'
import { mapCells } from '../basics/pictureCells.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { causalInvariants, nothingHeldBack } from './causalOrder.ts'
import { drawPosts } from './distinctPosts.ts'
import type { VectorStamp } from './logicalClocks.ts'

/** A broadcast message. `stamp` is the sender's vector clock, already incremented for this post. */
type Post = { readonly type: 'post'; readonly text: string; readonly stamp: VectorStamp }
type Write = { readonly type: 'write'; readonly text: string }

interface State {
  /** The number of posts delivered from each node. */
  seen: { [node: string]: number }
  /** The texts that this node has posted, used to deduplicate client requests. */
  written: string[]
  waiting: { from: string; text: string; stamp: VectorStamp }[]
}

const rules = {
  /**
   * Returns true if the post is the next one from its sender and all its causal predecessors have been
   * delivered.
   */
  mayDeliver: (seen: VectorStamp, from: string, stamp: VectorStamp): boolean =>
    Object.keys(stamp).every((node) =>
      node === from ? stamp[node] === seen[node]! + 1 : stamp[node]! <= seen[node]!,
    ),
}

const process = (rule: typeof rules) =>
  defineNode<State, Write | Post>({
    start: (ctx) => ({
      seen: Object.fromEntries([ctx.self, ...ctx.peers].map((name) => [name, 0])),
      written: [],
      waiting: [],
    }),
    on: {
      /** Stamps a post with the vector clock, delivers it locally and broadcasts it. */
      write(state, { body: { text } }, ctx) {
        if (state.written.includes(text)) return
        state.written.push(text)
        const stamp = { ...state.seen, [ctx.self]: state.seen[ctx.self]! + 1 }
        ctx.output({ type: 'wrote', text })
        deliver(state, ctx, ctx.self, text)
        ctx.broadcast({ type: 'post', text, stamp })
      },
      post(state, { from, body: { text, stamp } }, ctx) {
        // 1. Put the post in the holdback queue.
        state.waiting.push({ from, text, stamp })
        for (;;) {
          // 2. Find a queued post whose causal predecessors have all been delivered.
          const next = state.waiting.findIndex((post) => rule.mayDeliver(state.seen, post.from, post.stamp))
          if (next < 0) return
          // 3. Deliver it and repeat, because it may unblock others.
          const [post] = state.waiting.splice(next, 1)
          deliver(state, ctx, post!.from, post!.text)
        }
      },
    },
    view: ({ seen, waiting }) => ({
      seen,
      ...(waiting.length > 0 && { waiting: waiting.map(({ text }) => text) }),
    }),
    picture: ({ seen, waiting }) => ({
      values: {
        ...mapCells(
          Object.keys(seen)
            .sort()
            .map((name) => [name, seen[name]!] as const),
          Number,
        ),
        'held back': waiting.map(({ text }) => text).join(', ') || null,
      },
    }),
  })

function deliver(state: State, ctx: Context, from: string, text: string): void {
  state.seen[from]! += 1
  ctx.output({ type: 'deliver', text })
}

export const causalBroadcast = defineProtocol({
  name: 'causal-broadcast',
  source: 'Birman, Schiper & Stephenson, Lightweight Causal and Atomic Group Multicast, TOCS 1991: CBCAST',
  says: 'a group chat that delivers each post after the posts it depends on',
  cluster: ['ann', 'bob', 'carl'],
  rules,
  roles: (rule) => ({ process: process(rule) }),
  requests: { write: { to: 'process', fields: { text: 'hello' }, says: 'broadcasts a post' } },
  load: drawPosts,
  properties: [...causalInvariants, nothingHeldBack],
  // A node keeps its clock in memory only, so it doesn't survive a crash. The texts must be distinct.
  tolerates: [
    {
      faults: allFaultsExcept('crash'),
      requests: ['ann', 'bob', 'carl', 'ann', 'bob'].map((to, i) => ({
        atMs: 40 * i,
        client: `c${i}`,
        to,
        body: { type: 'write', text: `text ${i}` },
      })),
    },
  ],
  label: labelBy({
    write: ({ text }) => ['write', formatValue(text)],
    post: ({ text, stamp }) => [
      'post',
      `${formatValue(text)}, vector [${Object.values(stamp as VectorStamp).join(' ')}]`,
    ],
    deliver: ({ text }) => `shows ${text}`,
    wrote: '',
  }),
})
