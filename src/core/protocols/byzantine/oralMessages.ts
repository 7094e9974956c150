/**
 * OM(m), the oral-message algorithm, which reaches agreement if more than two thirds of the generals are
 * loyal (Lamport, Shostak & Pease 1982, section 3).
 */

import { type Context, defineNode } from '../../node/node.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { listCell } from '../basics/pictureCells.ts'
import { formatValue, labelBy } from '../shared/labels.ts'
import {
  assignGenerals,
  type CommanderConfig,
  commanderPicture,
  DEFAULT_ORDER,
  generalsParams,
  interactiveConsistency,
  type LieutenantConfig,
  majority,
  ORDERS,
  type Order,
  otherOrder,
  toleratesTraitors,
} from './generals.ts'
import { oralMessagesPictures } from './generalsPicture.ts'

/**
 * The generals that an order has passed through, from the commander to the sender. For example, if `c` sends
 * an order to `l1`, which relays it to `l2`, then `l2` forwards it with the path `c l1 l2`.
 */
type Path = readonly string[]
type Message = { readonly type: 'order'; readonly path: Path; readonly value: Order }

/** The rules of the algorithm. See `generalsVariants.ts` for faulty variants. */
interface OralMessagesRules {
  /** Returns the number of rounds: one for the commander, plus one per traitor tolerated. */
  rounds(m: number): number
  /**
   * Checks that the path ends with the actual sender. By the paper's assumption A2, the receiver knows who
   * sent a message.
   */
  mayBelieve(from: string, path: Path): boolean
  /** Returns the order to relay after receiving `order`. */
  relay(order: Order): Order
  /**
   * Returns the order to use in place of one that never arrived, or null to leave it out. By the paper's
   * assumption A3, the absence of a message can be detected.
   */
  absent(): Order | null
  /**
   * Returns the orders to include in the majority vote on what one general said. The orders in `own` came
   * directly from that general, and those in `others` were relayed by other lieutenants.
   */
  counted(own: readonly Order[], others: readonly Order[]): readonly Order[]
  /** Picks one of the orders. When there is no majority, all lieutenants must pick the same one. */
  decide(orders: readonly Order[]): Order
}

const oralMessagesRules: OralMessagesRules = {
  rounds: (m) => m + 1,
  mayBelieve: (from, path) => path.at(-1) === from,
  relay: (order) => order,
  absent: () => DEFAULT_ORDER,
  counted: (own, others) => [...own, ...others],
  decide: majority,
}

const commander = defineNode<Record<string, never>, never, CommanderConfig>({
  start(ctx) {
    const value = ctx.config.order
    ctx.output({ type: 'command', value })
    ctx.broadcast({ type: 'order', path: [ctx.self], value })
    return {}
  },
  on: {},
  picture: commanderPicture,
})

interface Lieutenant {
  /** The order received along each path, keyed by the path as text, such as `c l1`. */
  said: Map<string, Order>
  decided: boolean
}

function lieutenant(rule: OralMessagesRules) {
  const rounds = (ctx: Context<LieutenantConfig>) => rule.rounds(ctx.config.m)

  /** Records an order and relays it to every lieutenant that is not on its path (OM(m), step 2). */
  function storeOrder(state: Lieutenant, ctx: Context<LieutenantConfig>, path: Path, order: Order): void {
    state.said.set(path.join(' '), order)
    if (path.length >= rounds(ctx)) return
    for (const peer of without(ctx.peers, path))
      ctx.send(peer, { type: 'order', path: [...path, ctx.self], value: rule.relay(order) })
  }

  /**
   * Determines which order the last general on `path` sent, by taking a recursive majority of the direct and
   * relayed orders (OM(m), step 3).
   */
  function orderOf(state: Lieutenant, ctx: Context<LieutenantConfig>, path: Path): Order {
    const own = state.said.get(path.join(' '))
    if (path.length >= rounds(ctx)) return own ?? DEFAULT_ORDER
    const heard = without(ctx.peers, path)
      .map((peer) => [...path, peer])
      .filter((longer) => state.said.has(longer.join(' ')))
    const others = heard.map((longer) => orderOf(state, ctx, longer))
    return rule.decide(rule.counted(own === undefined ? [] : [own], others))
  }

  return defineNode<Lieutenant, Message, LieutenantConfig>({
    start(ctx) {
      ctx.arm('round', Number(ctx.config.roundMs), 1)
      return { said: new Map(), decided: false }
    },
    on: {
      order(state, { from, body: { path, value } }, ctx) {
        // 1. Ignore the order unless its path is valid and ends with the sender.
        const expected = pathsTo(ctx, path.length).some((one) => one.join(' ') === path.join(' '))
        if (!expected || path.length > rounds(ctx) || !rule.mayBelieve(from, path)) return ctx.refuse()
        // 2. Accept only one order per path, and none after the default has been substituted.
        if (state.decided || state.said.has(path.join(' '))) return ctx.refuse()
        // 3. Record the order, and relay it if another round remains.
        storeOrder(state, ctx, path, value)
      },
    },
    timers: {
      /** Fills in the orders that did not arrive in this round, and decides after the last round. */
      round(state, ctx, round) {
        // 1. Use the default, retreat, for each order that didn't arrive in this round.
        for (const path of pathsTo(ctx, Number(round))) {
          const order = state.said.has(path.join(' ')) ? null : rule.absent()
          if (order !== null) storeOrder(state, ctx, path, order)
        }
        // 2. Continue until round m + 1 is over.
        if (Number(round) < rounds(ctx))
          return ctx.arm('round', Number(ctx.config.roundMs), Number(round) + 1)
        // 3. Decide by recursive majority.
        state.decided = true
        ctx.output({ type: 'decide', value: orderOf(state, ctx, [String(ctx.config.commander)]) })
      },
    },
    view: ({ said }) => Object.fromEntries(said),
    picture(state, _disk, node) {
      const { said, decided } = state
      // `orderOf` reads only the node's peers and configuration.
      const ctx = node as Context<LieutenantConfig>
      const orders = [...said].sort().map(([path, order]) => ({ relays: path.split(' ').slice(1), order }))
      // Orders that were relayed more than once are too many to show.
      const via = (value: Order) =>
        listCell(
          orders.flatMap(({ relays, order }) => (relays.length === 1 && order === value ? relays : [])),
        )
      return {
        status: decided ? `decided ${orderOf(state, ctx, [String(ctx.config.commander)])}` : '',
        values: {
          direct: orders.find(({ relays }) => relays.length === 0)?.order ?? null,
          'attack via': via('attack'),
          'retreat via': via('retreat'),
        },
      }
    },
  })
}

/** Returns all paths of the given length that lead from the commander through other lieutenants. */
function pathsTo(ctx: Context<LieutenantConfig>, length: number): readonly Path[] {
  const all = pathsThrough(ctx.peers, [String(ctx.config.commander)], length)
  return all.filter((path) => path.length === length)
}

/**
 * Returns `path` and every path that extends it with generals from `peers`, up to `maxLength` generals in
 * total. No general appears twice in a path.
 */
function pathsThrough(peers: readonly string[], path: Path, maxLength: number): readonly Path[] {
  if (path.length > maxLength) return []
  return [path, ...without(peers, path).flatMap((peer) => pathsThrough(peers, [...path, peer], maxLength))]
}

function without(peers: readonly string[], path: Path): readonly string[] {
  return peers.filter((peer) => !path.includes(peer))
}

/** The oral-message solution to the Byzantine generals problem, with the properties `IC1` and `IC2`. */
export const oralMessages = defineProtocol({
  name: 'oral-messages',
  source: 'Lamport, Shostak & Pease, The Byzantine Generals Problem, TOPLAS 1982, section 3',
  says: 'lieutenants relay orders for m + 1 rounds and take the majority; tolerating m traitors takes 3m + 1 generals',
  cluster: ['c', 'l1', 'l2', 'l3'],
  rules: oralMessagesRules,
  roles: (rule) => ({ commander, lieutenant: lieutenant(rule) }),
  params: generalsParams,
  assign: assignGenerals,
  properties: interactiveConsistency,
  tolerates: [...toleratesTraitors(4, 1), ...toleratesTraitors(7, 2)],
  rounds: 'round',
  /** A traitor can send any message that is valid in some round, and can name a false sender in the path. */
  lies(said, liar) {
    if (said !== null) return [{ ...said, value: otherOrder(said['value'] as Order) }]
    const { commander: commands, m } = liar.config
    if (commands === undefined) return ORDERS.map((value) => ({ type: 'order', path: [liar.self], value }))
    const first = [String(commands)]
    const own = pathsThrough(liar.peers, first, Number(m)).map((path) => [...path, liar.self])
    const forged = liar.peers.map((name) => [...first, name])
    return [...own, ...forged].flatMap((path) => ORDERS.map((value) => ({ type: 'order', path, value })))
  },
  label: labelBy({
    command: ({ value }) => `orders ${value}`,
    decide: ({ value }) => `decides ${value}`,
    order({ value, path }) {
      const relays = Array.isArray(path) ? path.slice(1) : []
      return [formatValue(value), relays.length > 0 && `via ${relays.join(' then ')}`]
    },
  }),
  pictures: oralMessagesPictures,
})
