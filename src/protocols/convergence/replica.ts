/**
 * A replica that answers at once from its own copy, and sends its whole state to the others again and again
 * (state-based replication; Shapiro, Preguica, Baquero & Zawirski, Conflict-Free Replicated Data Types, SSS 2011).
 */

import type { Json } from '../../base/canonical.ts'
import { EMPTY_TEXT } from '../../base/emptyText.ts'
import { type Body, type Context, defineNode, type Message } from '../../node/node.ts'
import type { Parameter, ProtocolDefinition } from '../../world/model.ts'
import { assignAlike } from '../../world/protocol.ts'

/** An update of a client, for the properties. `f` is its type, and `seen` are the updates that its replica knew by then. */
export type Update = {
  readonly id: string
  readonly f: string
  /** The element, the amount or the value of the request. */
  readonly what: Json
  readonly seen: readonly string[]
}

/** A replicated data type: its first state, its changes, how two states merge, and the value that a client sees. */
export interface ReplicatedType<S> {
  first(ctx: Context): S
  /** `id` is different for every update. `after` is the number of updates that this replica knew before. */
  change(state: S, body: Body, own: { readonly self: string; readonly id: string; readonly after: number }): S
  merge(mine: S, theirs: S): S
  shows(state: S): Json
  /** Updates that every replica knows at the start. */
  readonly before?: readonly Update[]
  /** Removes old notes when the timer `collect` fires. Without this function there is no such timer. */
  collect?(state: S, knows: { readonly [peer: string]: S }, ctx: Context): S
  /** The number of notes about deleted elements, for the properties. */
  notes?(state: S): number
}

export interface GossipRules {
  /** True if a replica sends its state again and again. A single message may be lost. */
  again(): boolean
}

export const gossipRules: GossipRules = { again: () => true }

/** `heard` lists the known updates, for the properties and to recognise a request that arrives twice. The merge does not use it. */
export type Gossip<S> = { readonly type: 'state'; readonly state: S; readonly heard: readonly Update[] }

type Request = { readonly type: 'put' | 'add' | 'subtract' | 'remove' }

type Config = {
  readonly gossipMs: number
  /** Set only for a type with a `collect` function. */
  readonly collectMs: number
}

interface Copy<S> {
  state: S
  heard: readonly Update[]
  /** The last known state of each other replica; empty if the type removes no notes. */
  knows: { [peer: string]: S }
}

export function replica<S extends Json>(kind: ReplicatedType<S>, rule: GossipRules) {
  const update = (copy: Copy<S>, message: Message<Request>, ctx: Context<Config>) => {
    const { op, from, body } = message
    const id = op === null ? `${from}.0` : `${op.client}.${op.n}`
    if (!copy.heard.some((one) => one.id === id)) {
      copy.state = kind.change(copy.state, body, { self: ctx.self, id, after: copy.heard.length })
      const { type, ...fields } = body as Body
      const seen = copy.heard.map((one) => one.id)
      copy.heard = mergeUpdates(copy.heard, [{ id, f: type, what: Object.values(fields)[0] ?? null, seen }])
      keep(copy, ctx)
      sendState(copy, ctx)
    }
    ctx.reply(message, { type: `${body.type}_ok` })
  }
  const keep = ({ state, heard, knows }: Copy<S>, ctx: Context<Config>) => {
    ctx.disk.write('copy', { state, heard, knows })
    ctx.disk.sync()
    show({ state, heard }, ctx)
  }
  const show = ({ state, heard }: Pick<Copy<S>, 'state' | 'heard'>, ctx: Context<Config>) =>
    ctx.output({
      type: 'holds',
      value: kind.shows(state),
      heard,
      ...(kind.notes !== undefined && { notes: kind.notes(state) }),
    })
  const sendState = ({ state, heard }: Copy<S>, ctx: Context<Config>) =>
    ctx.broadcast({ type: 'state', state, heard })
  const armTimers = (ctx: Context<Config>) => {
    if (rule.again()) ctx.arm('gossip', ctx.config.gossipMs)
    if (kind.collect !== undefined) ctx.arm('collect', ctx.config.collectMs)
  }

  return defineNode<Copy<S>, Gossip<S> | Request | { readonly type: 'get' }, Config>({
    start(ctx) {
      const copy = ctx.disk.read<Copy<S>>('copy') ?? {
        state: kind.first(ctx),
        heard: kind.before ?? [],
        knows: {},
      }
      show(copy, ctx)
      armTimers(ctx)
      return copy
    },
    on: {
      put: update,
      add: update,
      subtract: update,
      remove: update,
      get: (copy, message, ctx) => ctx.reply(message, { type: 'get_ok', value: kind.shows(copy.state) }),
      state(copy, { from, body }, ctx) {
        copy.state = kind.merge(copy.state, body.state)
        copy.heard = mergeUpdates(copy.heard, body.heard)
        if (kind.collect !== undefined) copy.knows = { ...copy.knows, [from]: body.state }
        keep(copy, ctx)
      },
    },
    timers: {
      gossip(copy, ctx) {
        sendState(copy, ctx)
        ctx.arm('gossip', ctx.config.gossipMs)
      },
      collect(copy, ctx) {
        copy.state = kind.collect!(copy.state, copy.knows, ctx)
        keep(copy, ctx)
        ctx.arm('collect', ctx.config.collectMs)
      },
    },
    view: (copy) => ({ holds: kind.shows(copy.state) }),
  })
}

/** Each update of both lists once, sorted by id. */
function mergeUpdates(mine: readonly Update[], theirs: readonly Update[]): readonly Update[] {
  const byId = new Map([...mine, ...theirs].map((one) => [one.id, one]))
  return [...byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
}

const gossipMs: Parameter = { default: 100, says: 'how often a replica sends its state to the others' }

/** The fields that all protocols of replicas share. */
export function replicas<S extends Json>(
  shows: (state: S) => Json,
  params: { readonly [name: string]: Parameter } = {},
) {
  const words = (value: Json) =>
    Array.isArray(value) ? value.join(' ') || EMPTY_TEXT : String(value ?? EMPTY_TEXT)
  return {
    params: { gossipMs, ...params },
    assign: (names, given) => assignAlike('replica', names, given),
    label(body) {
      if (body.type === 'state') return `has ${words(shows(body['state'] as S))}`
      if (body.type === 'holds') return `holds ${words(body['value'] ?? null)}`
      if (body.type === 'get_ok') return words(body['value'] ?? null)
      const what = body['element'] ?? body['by'] ?? body['value']
      return what === undefined ? body.type : `${body.type} ${String(what)}`
    },
  } satisfies Partial<ProtocolDefinition>
}
