/**
 * SM(m), the algorithm for signed messages: loyal generals agree, however many traitors there are (Lamport, Shostak & Pease 1982,
 * section 4).
 */
import { type Context, defineNode } from '../../node/node.ts'
import type { Liar } from '../../world/model.ts'
import { defineProtocol } from '../../world/protocol.ts'
import {
  assignGenerals,
  type CommanderConfig,
  generalsParams,
  interactiveConsistency,
  type LieutenantConfig,
  majority,
  ORDERS,
  type Order,
  otherOrder,
} from './generals.ts'

/** A signature of the order and of all earlier signatures. */
type Signature = { readonly by: string; readonly signature: string }
type Chain = readonly Signature[]
type Message = { readonly type: 'order'; readonly value: Order; readonly chain: Chain }

/** The rules of the algorithm. `flawed/generals.ts` replaces one of them at a time. */
interface SignedMessagesRules {
  /** The number of rounds: one for the commander, and one for each traitor. */
  rounds(m: number): number
  /** True if every signature is valid. */
  mayBelieve(order: Order, chain: Chain, verify: Context['verify']): boolean
  /** True if a chain may have these signers. All must be different, or one traitor alone could make a chain of any length. */
  mayHaveSigned(signers: readonly string[]): boolean
  /**
   * True if an order is in time: in round r it must have r signatures (Dolev & Strong 1983; the paper itself has a time-out for
   * every hop). Otherwise a traitor could send an order so late that nobody can pass it on.
   */
  inTime(signatures: number, round: number): boolean
  /** Adds an order. The orders are a set, so it does not matter how often an order arrives. */
  keep(orders: readonly Order[], order: Order): readonly Order[]
  /** True if a lieutenant passes on this order. It must pass on every new one. */
  mustRelay(orders: readonly Order[], order: Order): boolean
  /** The decision for these orders. Two orders prove that the commander is a traitor, and all lieutenants must then decide the same. */
  decide(orders: readonly Order[]): Order
}

const signedMessagesRules: SignedMessagesRules = {
  rounds: (m) => m + 1,
  mayBelieve: (order, chain, verify) =>
    chain.every(({ by, signature }, i) => verify(by, signedContent(order, chain.slice(0, i)), signature)),
  mayHaveSigned: (signers) => new Set(signers).size === signers.length,
  inTime: (signatures, round) => signatures >= round,
  keep: (orders, order) => (orders.includes(order) ? orders : [...orders, order].sort()),
  mustRelay: (orders, order) => !orders.includes(order),
  decide: majority,
}

/** The content of a signature: the order and the earlier signatures. */
function signedContent(order: Order, chain: Chain) {
  return { order, chain: chain.map(({ by, signature }) => ({ by, signature })) }
}

const commander = defineNode<Record<string, never>, never, CommanderConfig>({
  start(ctx) {
    const value = ctx.config.order
    ctx.output({ type: 'command', value })
    const signature = { by: ctx.self, signature: ctx.sign(signedContent(value, [])) }
    ctx.broadcast({ type: 'order', value, chain: [signature] })
    return {}
  },
  on: {},
})

interface Lieutenant {
  /** The orders that the commander has signed; sorted. */
  orders: readonly Order[]
  round: number
}

function lieutenant(rule: SignedMessagesRules) {
  const rounds = (ctx: Context<LieutenantConfig>) => rule.rounds(ctx.config.m)

  return defineNode<Lieutenant, Message, LieutenantConfig>({
    start(ctx) {
      ctx.arm('round', Number(ctx.config.roundMs), 1)
      return { orders: [], round: 1 }
    },
    on: {
      order(state, { body: { value, chain } }, ctx) {
        const signers = chain.map(({ by }) => by)
        const expected = signers[0] === ctx.config.commander && rule.mayHaveSigned(signers)
        if (!expected || state.round > rounds(ctx) || signers.includes(ctx.self)) return ctx.refuse()
        if (!rule.inTime(chain.length, state.round)) return ctx.refuse()
        if (!rule.mayBelieve(value, chain, ctx.verify)) return ctx.refuse()
        const relay = chain.length < rounds(ctx) && rule.mustRelay(state.orders, value)
        state.orders = rule.keep(state.orders, value)
        if (!relay) return
        const signature = { by: ctx.self, signature: ctx.sign(signedContent(value, chain)) }
        for (const peer of ctx.peers)
          if (!signers.includes(peer)) ctx.send(peer, { type: 'order', value, chain: [...chain, signature] })
      },
    },
    timers: {
      round(state, ctx, round) {
        state.round = Number(round) + 1
        if (Number(round) < rounds(ctx)) ctx.arm('round', Number(ctx.config.roundMs), state.round)
        else ctx.output({ type: 'decide', value: rule.decide(state.orders) })
      },
    },
    view: ({ orders, round }) => ({ orders: [...orders], round }),
  })
}

/** The Byzantine generals with signed messages. Fewer loyal generals are enough than in `oralMessages`. */
export const signedMessages = defineProtocol({
  name: 'signed-messages',
  source:
    'Lamport, Shostak & Pease, The Byzantine Generals Problem, TOPLAS 1982, section 4; Dolev & Strong 1983',
  says: 'every order carries the signatures of all generals that passed it on, so a traitor can hide an order but not change it; m traitors need m + 2 generals',
  cluster: ['c', 'l1', 'l2'],
  rules: signedMessagesRules,
  roles: (rule) => ({ commander, lieutenant: lieutenant(rule) }),
  params: generalsParams,
  assign: assignGenerals,
  properties: interactiveConsistency,
  rounds: 'round',
  lies(said, liar) {
    if (said !== null) return Array.isArray(said['chain']) ? changedOrder(said as Message, liar) : []
    const general = String(liar.config['commander'] ?? liar.self)
    const heard = liar.heard.filter((body) => Array.isArray(body['chain'])) as Message[]
    const signed = heard.flatMap((message) => changedChains(message, liar))
    // A traitor without the key of the commander can only forge that signature, and add its own.
    const own = liar.traitors.includes(general) ? traitorChains(general, liar) : forgedChains(general, liar)
    return [...signed, ...own]
  },
  label({ type, value, chain }, fits = () => true) {
    if (type !== 'order') return `${type === 'command' ? 'orders' : 'decides'} ${String(value)}`
    const signers = Array.isArray(chain) ? (chain as Chain) : []
    const marked = signers.map(({ by, signature }, i) => {
      const isTrue = fits(by, signedContent(value as Order, signers.slice(0, i)), signature)
      return isTrue ? by : `${by}!`
    })
    return `${String(value)} :${marked.length === 0 ? 'unsigned' : marked.join(':')}`
  },
})

/** The other order with the same signers. Traitors sign it again, and the signatures of loyal generals no longer fit. */
function changedOrder({ value, chain }: Message, liar: Liar): readonly Message[] {
  const other = otherOrder(value)
  let anew: Chain = []
  for (const one of chain)
    anew = liar.traitors.includes(one.by) ? withSignature(anew, other, one.by, liar) : [...anew, one]
  return [claim(other, anew)]
}

/** A true order with fewer signatures, or with one more signature of a traitor. */
function changedChains({ value, chain }: Message, liar: Liar): readonly Message[] {
  return chain.flatMap((_, i) => {
    const start = chain.slice(0, i + 1)
    return [start, ...liar.traitors.map((name) => withSignature(start, value, name, liar))].map((one) =>
      claim(value, one),
    )
  })
}

/** The orders that traitors can sign without any loyal general, if the commander is a traitor. */
function traitorChains(general: string, liar: Liar): readonly Message[] {
  const friends = liar.traitors.filter((name) => name !== general)
  const longest = Number(liar.config['m']) + 1
  const short = [[general], ...friends.map((name) => [general, name])]
  const stretched = short.map((names) =>
    Array.from({ length: longest }, (_, i) => names[Math.min(i, names.length - 1)]!),
  )
  return ORDERS.flatMap((order) => [...short, ...stretched].map((names) => signedBy(names, order, liar)))
}

/** Orders with a forged signature of the commander, with and without a true signature of the traitor. */
function forgedChains(general: string, liar: Liar): readonly Message[] {
  const forged = [{ by: general, signature: 'forged' }]
  return ORDERS.flatMap((order) =>
    [forged, withSignature(forged, order, liar.self, liar)].map((chain) => claim(order, chain)),
  )
}

function signedBy(signers: readonly string[], order: Order, liar: Liar): Message {
  let chain: Chain = []
  for (const by of signers) chain = withSignature(chain, order, by, liar)
  return claim(order, chain)
}

function withSignature(chain: Chain, order: Order, by: string, liar: Liar): Chain {
  return [...chain, { by, signature: liar.sign(by, signedContent(order, chain)) }]
}

function claim(value: Order, chain: Chain): Message {
  return { type: 'order', value, chain }
}
