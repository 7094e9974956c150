/** The values that a lieutenant has received, and how they lead to its decision, for `show tree`. */
import type { NodeSnapshot, NodeStep, Pictures, Tree } from '../../world/pictures.ts'
import { DEFAULT_ORDER, ORDERS, type Order } from './generals.ts'

interface DecisionRules {
  rounds(m: number): number
  decide(orders: readonly Order[]): Order
}

type OralLieutenant = NodeSnapshot<
  { readonly said: ReadonlyMap<string, Order>; readonly decided: boolean },
  DecisionRules & { counted(own: readonly Order[], others: readonly Order[]): readonly Order[] }
>

export const oralMessagesPictures: Pictures = {
  tree(node: OralLieutenant) {
    if (node.role !== 'lieutenant') return null
    const { from, ...root } = relayTree(node, [String(node.config['commander'])])
    return { ...root, label: `${node.self} ${node.state.decided ? 'decides' : 'would decide'}` }
  },
}

/** Follows the recursion of OM(m): the order along `path`, and what the others relayed about it. */
function relayTree(node: OralLieutenant, path: readonly string[]): Tree & { readonly value: Order } {
  const { peers, config, rules, state } = node
  const from = path.at(-1)!
  const own = state.said.get(path.join(' '))
  const label = path.length > 2 ? `via ${from}` : `${from} said`
  const direct = {
    label: path.length === 1 ? label : 'directly',
    from: path.length === 1 ? from : '',
    value: own ?? 'nothing',
  }
  if (path.length >= rules.rounds(Number(config['m'])))
    return { label, from, value: own ?? DEFAULT_ORDER, ...(path.length === 1 && { children: [direct] }) }
  const relayed = peers
    .filter((peer) => !path.includes(peer) && state.said.has([...path, peer].join(' ')))
    .map((peer) => relayTree(node, [...path, peer]))
  const counted = rules.counted(
    own === undefined ? [] : [own],
    relayed.map(({ value }) => value),
  )
  const value = rules.decide(counted)
  const [attack, retreat] = (['attack', 'retreat'] as const).map(
    (order) => counted.filter((one) => one === order).length,
  )
  const note =
    attack === retreat && value === DEFAULT_ORDER
      ? `${attack} against ${retreat}, so the default`
      : `${attack} attack, ${retreat} retreat`
  return { label, from, value, note, children: [direct, ...relayed] }
}

type SignedState = { readonly orders: readonly Order[]; readonly round: number }

/** A lieutenant doesn't store the signatures, so each chain is read from the message that carried it. */
export const signedMessagesPictures: Pictures = {
  tree(
    { self, role, config, rules, state }: NodeSnapshot<SignedState, DecisionRules>,
    steps: readonly NodeStep<SignedState>[],
  ) {
    if (role !== 'lieutenant') return null
    const messages = steps.flatMap(({ received, before, state: after }): Tree[] => {
      if (received?.body.type !== 'order') return []
      const value = received.body['value'] as Order
      const signers = ((received.body['chain'] ?? []) as readonly { by: string }[]).map(({ by }) => by)
      const fate = before.orders.includes(value)
        ? 'already known'
        : after.orders.includes(value)
          ? 'accepted'
          : 'rejected'
      return [
        {
          label: `from ${received.from}`,
          from: received.from,
          value,
          note: `round ${before.round}, chain ${signers.join(':') || '(empty)'}: ${fate}`,
        },
      ]
    })
    const isOver = state.round > rules.rounds(Number(config['m']))
    const held = ORDERS.filter((order) => state.orders.includes(order))
    return {
      label: `${self} ${isOver ? 'decides' : 'would decide'}`,
      value: rules.decide(state.orders),
      note:
        held.length === 1
          ? 'its only order'
          : held.length === 0
            ? 'no order'
            : 'both orders, so the commander lied',
      children: messages,
    }
  },
}
