/**
 * The Two Generals' Problem, in which two armies must coordinate an attack over a lossy channel (Akkoyunlu,
 * Ekanadham & Huber 1975; Gray 1978).
 */
import { type Context, defineNode } from '../../node/node.ts'
import { property } from '../../world/property.ts'
import { defineProtocol } from '../../world/protocol.ts'
import { labelBy } from '../shared/labels.ts'

type Config = { readonly letters: number }

interface General {
  attacks: boolean
}

type Letter = { readonly type: 'plan' } | { readonly type: 'letter'; readonly n: number }

const attack = (state: General, ctx: Context): void => {
  if (!state.attacks) ctx.output({ type: 'attack' })
  state.attacks = true
}

/**
 * Sends the next letter, if any. A general attacks as soon as it has sent or received the last letter in the
 * plan.
 */
function followPlan(state: General, ctx: Context<Config>, n: number): void {
  const { letters } = ctx.config
  if (n < letters) ctx.send(ctx.peers[0]!, { type: 'letter', n: n + 1 })
  if (n >= letters - 1) attack(state, ctx)
}

const general = defineNode<General, Letter, Config>({
  start: () => ({ attacks: false }),
  on: {
    plan: (state, _message, ctx) => followPlan(state, ctx, 0),
    letter: (state, { body: { n } }, ctx) => followPlan(state, ctx, n),
  },
  picture: ({ attacks }) => ({ status: attacks ? 'attacks' : 'waits' }),
})

/** Checked only when no letters are in flight, because a general that has not attacked by then never will. */
const together = property<{ readonly attackers: readonly string[] }>({
  name: 'Together',
  says: 'Together: both generals attack, or neither does',
  first: { attackers: [] },
  see: (fold, seen) =>
    seen.kind === 'output' && seen.body.type === 'attack'
      ? { attackers: [...fold.attackers, seen.node].sort() }
      : fold,
  judge: {
    kind: 'atRest',
    broken: ({ attackers }, { names }) =>
      attackers.length === 1
        ? `${attackers[0]} attacks alone: no letter is in flight, and ${names.find((name) => name !== attackers[0])} is still waiting`
        : null,
  },
})

/** Rules out the trivial solution in which neither general ever attacks. */
const bothAttack = property<{ readonly count: number }>({
  name: 'BothAttack',
  says: 'Both attack: it is possible for both generals to attack',
  first: { count: 0 },
  see: (fold, seen) =>
    seen.kind === 'output' && seen.body.type === 'attack' ? { count: fold.count + 1 } : fold,
  judge: { kind: 'sometimes', shown: ({ count }) => count === 2 },
})

export const twoGenerals = defineProtocol({
  name: 'two-generals',
  source:
    'Akkoyunlu, Ekanadham & Huber, Some Constraints and Tradeoffs in the Design of Network Communications, 1975; Gray 1978, section 5.8.3.3.1',
  says: 'two generals try to coordinate an attack using letters that may be lost',
  cluster: ['north', 'south'],
  rules: {},
  roles: () => ({ general }),
  params: { letters: { default: 1, says: 'the total number of letters in the plan' } },
  assign(names, params) {
    const [a, b, ...more] = names
    if (a === undefined || b === undefined || more.length > 0)
      throw new RangeError('two-generals needs two nodes, such as: north south')
    const config = { letters: params['letters'] ?? 1 }
    return { [a]: { role: 'general', peers: [b], config }, [b]: { role: 'general', peers: [a], config } }
  },
  requests: { plan: { to: 'general', fields: {}, says: 'tells a general to plan the attack' } },
  properties: [together, bothAttack],
  // No plan survives the loss of a letter, which is what this protocol demonstrates.
  tolerates: [1, 3].map((letters) => ({
    faults: ['duplicate', 'pause', 'drift', 'delay'],
    params: { letters },
  })),
  label: labelBy({ letter: ({ n }) => [`letter ${n}`] }),
})
