/**
 * A single-node model that measures how evenly a placement scheme distributes keys, and how many keys move
 * when a node joins or leaves.
 */
import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { answered } from '../shared/clients.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import { assignPartitions } from './fixedPartitions.ts'
import { preferenceList, type RingPoint, wrapIndex } from './hashRing.ts'
import { clockwise, evenKeys, evenRequests, monotone, nothingLost, placed } from './placementProperties.ts'
import { SCHEMES, WEIGHTED } from './placementSchemes.ts'
import {
  countLoads,
  keysLostWith,
  misplacedKeys,
  ownersOf,
  type PlacementConfig,
  type Survey,
  spreadOf,
  visiblePoints,
} from './placementSurvey.ts'

const rules = {
  /**
   * Returns the index of the point that owns a key, or null if no point does. `index` identifies the first
   * point at or after the key's position, and equals `size` if there is no such point.
   */
  next: (index: number, size: number): number | null => wrapIndex(index, size),
  /** Returns the nodes that store a key: the first `count` distinct nodes clockwise. */
  copies: (points: readonly RingPoint[], at: number, count: number): readonly string[] =>
    preferenceList(points, at, count),
}
type Rules = typeof rules

interface State {
  nodes: string[]
  /** The number of keys per node. */
  keysAt: { [node: string]: number }
  /** The number of requests per node. */
  requestsAt: { [node: string]: number }
  /** The number of keys that the last membership change moved. */
  moved: number
  /** The ring's points, scaled to [0, 1). Empty if there are too many to draw. */
  points: { at: number; owner: string }[]
  /** The results for each sample set of keys and node names. The fields above describe the first set. */
  sets: Survey[]
  /** The owner of each partition. Present only for the `partitions` scheme. */
  table?: readonly string[]
}

type Change = { readonly type: 'join' | 'leave'; readonly node: string }

/** The owner of each key in each sample set. */
type Owners = readonly (readonly (string | null)[])[]

type Table = Pick<State, 'table'>

/** Rebalances the partition table across `nodes`. Returns an empty object if the scheme has no partitions. */
function tableFor(nodes: readonly string[], { table }: Table, ctx: Context<PlacementConfig>): Table {
  if (ctx.config.scheme !== 'partitions') return {}
  return { table: assignPartitions(table ?? new Array(ctx.config.parts).fill(null), nodes) }
}

const map = (rule: Rules) => {
  const placeAll = (nodes: readonly string[], table: Table, ctx: Context<PlacementConfig>): Owners =>
    Array.from({ length: ctx.config.sets }, (_, set) => ownersOf({ ...rule, ...table }, nodes, set, ctx))
  /** Counts the keys and requests per node in each sample set, and emits the results. */
  function survey(nodes: readonly string[], owners: Owners, ctx: Context<PlacementConfig>): State {
    const sets = owners.map((ofSet, set) => countLoads(rule, nodes, ofSet, set, ctx))
    for (const [set, { nowhere, keysAt, requestsAt }] of sets.entries()) {
      const misplaced = misplacedKeys(rule, nodes, owners[set]!, set, ctx)
      ctx.output({
        type: 'spread',
        nowhere,
        misplaced,
        keys: spreadOf(keysAt),
        requests: spreadOf(requestsAt),
      })
    }
    const { keysAt, requestsAt } = sets[0]!
    return { nodes: [...nodes], keysAt, requestsAt, moved: 0, points: visiblePoints(rule, nodes, ctx), sets }
  }
  /** Applies a membership change and emits the number of keys that moved. */
  function change(state: State, nodes: readonly string[], node: string, ctx: Context<PlacementConfig>): void {
    const table = tableFor(nodes, state, ctx)
    // 1. Place every key under both the old and the new membership.
    const [before, after] = [placeAll(state.nodes, state, ctx), placeAll(nodes, table, ctx)]
    const { sets, ...counts } = survey(nodes, after, ctx)
    const checksLoss = ctx.config.copies > 0 && !nodes.includes(node)
    for (const [set, owners] of after.entries()) {
      // 2. Count the keys whose owner changed.
      const moves = owners.flatMap((next, i) => (next === before[set]![i] ? [] : [[before[set]![i], next]]))
      // 3. Count the needless moves, which don't involve the node that joined or left.
      const needless = moves.filter((move) => !move.includes(node)).length
      sets[set]!.moved = moves.length
      const lost = checksLoss && { lost: keysLostWith(rule, state.nodes, node, owners, set, ctx) }
      ctx.output({ type: 'moved', node, moved: moves.length, needless, ...lost })
    }
    Object.assign(state, counts, { moved: sets[0]!.moved, sets }, table)
  }
  return defineNode<State, Change, PlacementConfig>({
    start(ctx) {
      validateParams(ctx.config)
      const names = Array.from({ length: ctx.config.nodes }, (_, i) => `n${i + 1}`)
      const table = tableFor(names, {}, ctx)
      return { ...survey(names, placeAll(names, table, ctx), ctx), ...table }
    },
    on: {
      /** Adds a node, rebalances, and replies with the number of keys that moved. */
      join(state, message, ctx) {
        const { node } = message.body
        if (state.nodes.includes(node)) return ctx.reply(message, { type: 'join_ok', moved: 0 })
        change(state, [...state.nodes, node], node, ctx)
        ctx.reply(message, { type: 'join_ok', moved: state.moved })
      },
      /** Removes a node, rebalances, and replies with the number of keys that moved. */
      leave(state, message, ctx) {
        const { node } = message.body
        if (!state.nodes.includes(node) || state.nodes.length === 1) return ctx.refuse()
        change(
          state,
          state.nodes.filter((other) => other !== node),
          node,
          ctx,
        )
        ctx.reply(message, { type: 'leave_ok', moved: state.moved })
      },
    },
    view({ nodes, keysAt, requestsAt, moved, sets }) {
      const counts = { nodes: nodes.length, keysAt, requestsAt, moved }
      return sets.length > 1 ? { ...counts, sets } : counts
    },
    picture({ nodes, keysAt, requestsAt, moved, points }, _disk, { config }) {
      const counts = Object.values(keysAt)
      return {
        ring: points,
        values: {
          nodes: nodes.length,
          'fewest keys': Math.min(...counts),
          'most keys': Math.max(...counts),
          ...(config.skew > 0 && { 'most requests': Math.max(...Object.values(requestsAt)) }),
          moved,
        },
      }
    },
  })
}

const MIN_VALUES: { readonly [param: string]: number } = {
  nodes: 1,
  keys: 1,
  points: 1,
  probes: 1,
  sets: 1,
  parts: 1,
  copies: 0,
  split: 0,
  skew: 0,
  cap: 0,
}

/** Throws `RangeError` if the parameters are invalid. */
function validateParams(given: { readonly [param: string]: unknown }): void {
  const scheme = String(given['scheme'])
  const refuse = (why: string): never => {
    throw new RangeError(why)
  }
  if (!Object.hasOwn(SCHEMES, scheme))
    refuse(`there is no scheme ${scheme}: one of ${Object.keys(SCHEMES).join(', ')}`)
  for (const [param, min] of Object.entries(MIN_VALUES)) {
    const value = typeof given[param] === 'number' ? given[param] : Number.NaN
    const isInteger = param !== 'skew' && param !== 'cap'
    if (!(value >= min) || (isInteger && !Number.isInteger(value)))
      refuse(`${param} is a${isInteger ? ' whole' : ''} number from ${min} on, not ${given[param]}`)
  }
  const [cap, probes] = [Number(given['cap']), Number(given['probes'])]
  const weights = given['weights'] as readonly unknown[]
  if (!Array.isArray(weights) || weights.some((weight) => !(Number(weight) > 0)))
    refuse(`weights are numbers above 0, with a comma between, such as 1,2, not ${String(weights)}`)
  if (cap !== 0 && (cap < 1 || scheme !== 'ring'))
    refuse('cap bounds the load of a ring, and is 1 or more: with less there is no room for all')
  if (cap !== 0 && (probes > 1 || weights.length > 0))
    refuse('cap is for nodes of one size and one probe: leave weights and probes out')
  const [copies, split] = [Number(given['copies']), Number(given['split'])]
  if (copies > 0 && scheme !== 'ring') refuse(`copies are kept clockwise on a ring, and ${scheme} has none`)
  if (split > 0 && cap !== 0) refuse('split and cap are two ways to deal with a hot key: choose one')
  if (probes > 1 && scheme !== 'ring') refuse(`probes are places of a key on a ring, and ${scheme} has none`)
  if (weights.length > 0 && !WEIGHTED.includes(scheme))
    refuse(`${scheme} knows no weights: ${WEIGHTED.join(' and ')} do`)
}

export const keyPlacement = defineProtocol({
  name: 'key-placement',
  source:
    "Karger and others 1997 (the ring); Thaler & Ravishankar 1998; Lamping & Veach 2014; Eisenbud and others 2016; Mirrokni and others 2018 (bounded loads); Appleton & O'Reilly 2015 (probes)",
  says: 'how evenly keys are spread over nodes, and which keys move when a node joins or leaves',
  cluster: ['ring'],
  rules,
  roles: (rule) => ({ map: map(rule) }),
  params: {
    scheme: { default: 'ring', says: `how a key finds its node: ${Object.keys(SCHEMES).join(', ')}` },
    nodes: { default: 10, says: 'how many nodes there are: n1, n2 and so on' },
    keys: { default: 10_000, says: 'how many keys' },
    points: { default: 100, says: 'how many points on the ring each node has: its virtual nodes' },
    skew: {
      default: 0,
      says: 'the Zipf exponent of the requests, or 0 for one request per key',
    },
    cap: { default: 0, says: 'bounded loads: how many times the mean a node may take; 0 for no bound' },
    weights: {
      default: [],
      says: 'the weights of n1, n2 and so on; 1 if there is none',
    },
    probes: {
      default: 1,
      says: 'the number of ring positions per key; the one nearest to a point wins',
    },
    parts: { default: 1000, says: 'how many fixed partitions there are, for the scheme partitions' },
    copies: {
      default: 0,
      says: 'how many nodes store a key; 0: the nodes are a cache, which can read a lost key again',
    },
    split: {
      default: 0,
      says: 'a key with more requests than this is split into several keys; 0: no key is split',
    },
    sets: { default: 1, says: 'how many sets of keys and node names to use' },
  },
  assign(names, params) {
    validateParams(params)
    return Object.fromEntries(names.map((name) => [name, { role: 'map', peers: [], config: params }]))
  },
  requests: {
    join: { to: 'map', fields: { node: 'n11' }, says: 'adds a node' },
    leave: { to: 'map', fields: { node: 'n3' }, says: 'removes a node' },
  },
  // This model only takes measurements on a single node.
  tolerates: [],
  properties: [placed, monotone, evenKeys, evenRequests, nothingLost, answered, clockwise],
  label: labelBy({
    join: ({ node }) => ['join', formatValue(node)],
    leave: ({ node }) => ['leave', formatValue(node)],
    join_ok: ({ moved }) => ['joined:', `${moved} keys moved`],
    leave_ok: ({ moved }) => ['left:', `${moved} keys moved`],
    spread: ({ keys }) => `fullest node: ${(keys as { most: number }).most} keys`,
    moved: ({ moved }) => `${moved} keys moved`,
  }),
})
