/**
 * A state-based CRDT replica, which serves requests locally and periodically sends its full state to its
 * peers (Shapiro, Preguica, Baquero & Zawirski, Conflict-Free Replicated Data Types, SSS 2011).
 */

import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Body, type Context, defineNode, type Message } from '../../node/node.ts'
import type { NodePicture } from '../../node/picture.ts'
import type { Parameter, ProtocolDefinition } from '../../world/model.ts'
import { assignAlike } from '../../world/protocol.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue, labelBy } from '../shared/labels.ts'

/**
 * A client update, as the properties see it. `f` is the request type, and `seen` lists the IDs of the updates
 * that the replica had already received.
 */
export type Update = {
  readonly id: string
  readonly f: string
  /** The request's argument: an element, an amount or a value. */
  readonly what: Json
  readonly seen: readonly string[]
}

/** A replicated data type, defined by its initial state and its update, merge and query functions. */
export interface ReplicatedType<S> {
  initial(ctx: Context): S
  /**
   * Applies an update. `id` is unique, and `after` is the number of updates that this replica has already
   * seen.
   */
  change(state: S, body: Body, own: { readonly self: string; readonly id: string; readonly after: number }): S
  /** Returns the reason why an update can't be applied to this state, or null if it can. */
  problemWith?(state: S, body: Body): string | null
  merge(mine: S, theirs: S): S
  query(state: S): Json
  /** Returns the columns that `show cluster` draws next to the query result, such as tags or timestamps. */
  cells?(state: S): NodePicture['values']
  /** Updates that the initial state already reflects. */
  readonly before?: readonly Update[]
  /**
   * Garbage-collects tombstones when the `collect` timer fires. The timer is armed only if the type defines
   * this method.
   */
  collect?(state: S, knows: { readonly [peer: string]: S }, ctx: Context): S
  /** Returns the number of tombstones, which is reported to the properties. */
  countTombstones?(state: S): number
}

export interface GossipRules {
  /** Returns true if a replica resends its state periodically, which compensates for lost messages. */
  again(): boolean
}

export const gossipRules: GossipRules = { again: () => true }

/**
 * A replica's full state. `heard` lists the updates that the state reflects. The list is used to check
 * properties and to deduplicate requests; `merge` doesn't need it.
 */
export type Gossip<S> = { readonly type: 'state'; readonly state: S; readonly heard: readonly Update[] }

type Request = { readonly type: 'put' | 'add' | 'subtract' | 'remove' }

type Config = {
  readonly gossipMs: number
  /** The garbage collection interval. Set only for types that define `collect`. */
  readonly collectMs: number
}

interface ReplicaState<S> {
  state: S
  heard: readonly Update[]
  /** The last state received from each peer. Empty unless the type collects tombstones. */
  knows: { [peer: string]: S }
}

/** Maelstrom's error code for a request that is invalid and has no effect. */
const MALFORMED_REQUEST = 12

export function replica<S extends Json>(crdt: ReplicatedType<S>, rule: GossipRules) {
  const update = (local: ReplicaState<S>, message: Message<Request>, ctx: Context<Config>) => {
    const { op, from, body } = message
    const id = op === null ? `${from}.0` : `${op.client}.${op.n}`
    // 1. Skip a duplicate, which is only acknowledged again.
    if (!local.heard.some((one) => one.id === id)) {
      // 2. Reject an invalid update.
      const problem = crdt.problemWith?.(local.state, body) ?? null
      if (problem !== null)
        return ctx.reply(message, { type: 'error', code: MALFORMED_REQUEST, text: problem })
      // 3. Apply the update to the local state.
      local.state = crdt.change(local.state, body, { self: ctx.self, id, after: local.heard.length })
      const { type, ...fields } = body as Body
      const seen = local.heard.map((one) => one.id)
      local.heard = mergeUpdates(local.heard, [{ id, f: type, what: Object.values(fields)[0] ?? null, seen }])
      // 4. Make the state durable, and send it to the peers.
      persist(local, ctx)
      sendState(local, ctx)
    }
    // 5. Acknowledge the update without waiting for any peer.
    ctx.reply(message, { type: `${body.type}_ok` })
  }
  const persist = ({ state, heard, knows }: ReplicaState<S>, ctx: Context<Config>) => {
    ctx.disk.write('copy', { state, heard, knows })
    ctx.disk.sync()
    emitState({ state, heard }, ctx)
  }
  const emitState = ({ state, heard }: Pick<ReplicaState<S>, 'state' | 'heard'>, ctx: Context<Config>) =>
    ctx.output({
      type: 'holds',
      value: crdt.query(state),
      heard,
      ...(crdt.countTombstones !== undefined && { notes: crdt.countTombstones(state) }),
    })
  const sendState = ({ state, heard }: ReplicaState<S>, ctx: Context<Config>) =>
    ctx.broadcast({ type: 'state', state, heard })
  const armTimers = (ctx: Context<Config>) => {
    if (rule.again()) ctx.arm('gossip', ctx.config.gossipMs)
    if (crdt.collect !== undefined) ctx.arm('collect', ctx.config.collectMs)
  }

  return defineNode<ReplicaState<S>, Gossip<S> | Request | { readonly type: 'get' }, Config>({
    start(ctx) {
      const local = ctx.disk.read<ReplicaState<S>>('copy') ?? {
        state: crdt.initial(ctx),
        heard: crdt.before ?? [],
        knows: {},
      }
      emitState(local, ctx)
      armTimers(ctx)
      return local
    },
    on: {
      put: update,
      add: update,
      subtract: update,
      remove: update,
      get: (local, message, ctx) => ctx.reply(message, { type: 'get_ok', value: crdt.query(local.state) }),
      /** Merges a peer's state into the local one. The merge is commutative, associative and idempotent. */
      state(local, { from, body }, ctx) {
        local.state = crdt.merge(local.state, body.state)
        local.heard = mergeUpdates(local.heard, body.heard)
        if (crdt.collect !== undefined) local.knows = { ...local.knows, [from]: body.state }
        persist(local, ctx)
      },
    },
    timers: {
      /** Sends the full state to all peers (anti-entropy), which makes up for lost messages. */
      gossip(local, ctx) {
        sendState(local, ctx)
        ctx.arm('gossip', ctx.config.gossipMs)
      },
      /** Garbage-collects tombstones. */
      collect(local, ctx) {
        local.state = crdt.collect!(local.state, local.knows, ctx)
        persist(local, ctx)
        ctx.arm('collect', ctx.config.collectMs)
      },
    },
    view: (local) => ({ holds: crdt.query(local.state) }),
    picture: ({ state }) => ({
      values: {
        value: listCell([crdt.query(state) ?? []].flat().map(String)) ?? EMPTY_TEXT,
        ...crdt.cells?.(state),
      },
    }),
  })
}

/** Returns the union of two lists of updates, sorted by ID. */
function mergeUpdates(mine: readonly Update[], theirs: readonly Update[]): readonly Update[] {
  const byId = new Map([...mine, ...theirs].map((one) => [one.id, one]))
  return [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
}

const gossipMs: Parameter = { default: 100, says: 'how often a replica sends its state to the others' }

/** Returns the definition fields that all CRDT protocols share. */
export function replicas<S extends Json>(
  describe: (state: S) => string | string[],
  params: { readonly [name: string]: Parameter } = {},
) {
  return {
    params: { gossipMs, ...params },
    assign: (names, given) => assignAlike('replica', names, given),
    label: labelBy({
      state: ({ state }) => ['state:', describe(state as S), '|'].flat(),
      add: ({ element, by }) => [
        'add',
        element === undefined ? `${by} to the counter` : formatValue(element),
      ],
      subtract: ({ by }) => ['subtract', `${by} from the counter`],
      remove: ({ element }) => ['remove', formatValue(element)],
      holds: ({ value }) => `holds ${formatValue(value ?? null)}`,
    }),
  } satisfies Partial<ProtocolDefinition>
}
