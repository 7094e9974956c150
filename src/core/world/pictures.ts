/** Defines what a protocol declares for the pictures of state, such as `show votes`. */

import type { Json } from '../base/canonical.ts'
import type { CarriedEntries } from '../base/views/scene.ts'
import type { VoteKind } from '../base/views/statePicture.ts'
import type { Body, OperationId } from '../node/node.ts'
import type { PictureEntry } from '../node/picture.ts'

/**
 * A protocol's `pictures`, which describe a whole run. These functions run only when a picture is drawn, so they
 * can't affect a run or a search. This poll supports `show votes`, `show spans` and `show tree`:
 *
 * ```ts
 * import { defineNode, defineProtocol, type NodeSnapshot, type NodeStep } from 'splitbrain'
 *
 * type Voter = { votedFor: string | null; untilMs: number }
 * const rules = { quorum: (voters: number) => Math.floor(voters / 2) + 1 }
 *
 * const voter = defineNode<Voter, { type: 'ask' }>({
 *   start(ctx) {
 *     if (ctx.self === 'n1') for (const to of [ctx.self, ...ctx.peers]) ctx.send(to, { type: 'ask' })
 *     return { votedFor: null, untilMs: 0 }
 *   },
 *   on: {
 *     ask(state, { from }, ctx) {
 *       state.votedFor = from
 *       state.untilMs = ctx.now() + 50
 *     },
 *   },
 * })
 *
 * export const poll = defineProtocol({
 *   name: 'poll',
 *   cluster: ['n1', 'n2', 'n3'],
 *   rules,
 *   roles: () => ({ voter }),
 *   properties: [],
 *   pictures: {
 *     votes: ({ self, peers, state, rules: rule }: NodeStep<Voter, typeof rules>) =>
 *       state.votedFor === null
 *         ? []
 *         : [{
 *             round: 'poll', by: 'n1', node: self,
 *             result: `${state.votedFor} chosen`, quorum: rule.quorum(peers.length + 1),
 *           }],
 *     holds: ({ state }: NodeSnapshot<Voter>) => [{ text: `promise to ${state.votedFor}`, untilMs: state.untilMs }],
 *     tree: ({ self, state }: NodeSnapshot<Voter>) => ({
 *       label: self,
 *       children: [{ label: 'voted for', value: state.votedFor ?? 'nobody' }],
 *     }),
 *   },
 * })
 * ```
 */
export interface Pictures {
  /** Returns the votes that one step casts or reveals. Reporting a vote twice does no harm. */
  votes?(step: NodeStep): readonly Vote[]
  /** Returns what a running node holds. A span lasts until its text leaves this list or its deadline passes. */
  holds?(node: NodeSnapshot): readonly Hold[]
  /** Returns a running node's tree, or null if it has none. `steps` are the node's steps so far. */
  tree?(node: NodeSnapshot, steps: readonly NodeStep[]): Tree | null
  /** Returns a node's log for `show log at`, or null. Needed only if its `picture` has no `log`. */
  log?(node: NodeSnapshot): readonly (PictureEntry | null)[] | null
  /** Returns the log entries in a message, or null. If it throws, figures show only the message's label. */
  carries?(body: Body): CarriedEntries | null
}

/** A node at one point of a run. */
export interface NodeSnapshot<State = unknown, Rules = unknown> {
  readonly self: string
  readonly role: string
  readonly peers: readonly string[]
  readonly config: { readonly [name: string]: Json }
  readonly state: State
  /** The armed timers, with their deadlines on the node's own clock. */
  readonly timers: readonly { readonly name: string; readonly arg: Json; readonly dueMs: number }[]
  /** The rules in effect, including any faulty variants. */
  readonly rules: Rules
}

/** A node after it has handled a message or a timer. If it crashed in the step, `state` equals `before`. */
export interface NodeStep<State = unknown, Rules = unknown> extends NodeSnapshot<State, Rules> {
  /** The state before the step. */
  readonly before: State
  /** Null for a timer. */
  readonly received: { readonly from: string; readonly body: Body; readonly op: OperationId | null } | null
  readonly sent: readonly { readonly to: string; readonly body: Body }[]
}

/** A node's part in a round. Without `node`, it only announces the round. */
export interface Vote {
  /** Identifies the row, such as `ballot 2`. */
  readonly round: string
  /** The row's heading. Default: `round`. */
  readonly label?: string
  /** The node or client that started the round. */
  readonly by?: string
  /** The voter. */
  readonly node?: string
  /** Default: `voted`. */
  readonly kind?: VoteKind
  /** The text in the vote's cell. */
  readonly value?: string
  /** The value of the earlier vote that a promise reports. */
  readonly reported?: string
  /** The result of a quorum of such votes, such as `A chosen`. A vote without a result isn't counted. */
  readonly result?: string
  /**
   * The round's quorum: a number of votes, or a number from each of several groups. Default: a majority of the
   * nodes that have the voter's role.
   */
  readonly quorum?: number | readonly { readonly size: number; readonly of: readonly string[] }[]
  /** The subject of the round, such as `slot 3`. Two different results for one subject are marked as wrong. */
  readonly subject?: string
}

/** A lock, a lease or anything else that a node holds for a while. */
export interface Hold {
  readonly text: string
  /** The deadline on the node's own clock. The picture converts it to true time. */
  readonly untilMs?: number
}

/** A node of the tree that `show tree` draws. */
export interface Tree {
  readonly label: string
  readonly value?: string
  readonly note?: string
  /** The node that the value came from. The picture marks it if it is Byzantine. */
  readonly from?: string
  readonly children?: readonly Tree[]
}
