/** The properties of accounts that reserve: no money comes from nowhere, and no reservation stands for ever. */
import type { Body } from '../../node/node.ts'
import { type Observation, property } from '../../world/property.ts'

type Reserved = { readonly tx: string; readonly amount: number }

/** What each account has announced last: `{ type: 'account', available, has, reserved }`. */
type Accounts = {
  readonly [node: string]: {
    readonly available: number
    readonly has: number
    readonly reserved: readonly Reserved[]
  }
}

function follow(fold: Accounts, seen: Observation): Accounts {
  if (seen.kind !== 'output' || seen.body.type !== 'account') return fold
  const { available, has, reserved } = seen.body as Body & Accounts[string]
  return { ...fold, [seen.node]: { available, has, reserved } }
}

/** Judged in every world: at the end the books can be right although they were wrong before, and somebody has bought. */
export const resourceConservation = property<Accounts>({
  name: 'ResourceConservation',
  says: 'Resource conservation: an account never has more available than it has, nor less than nothing, and no reservation is below zero',
  first: {},
  see: follow,
  judge: {
    kind: 'always',
    broken(fold) {
      for (const [node, { available, has, reserved }] of Object.entries(fold)) {
        const below = reserved.find(({ amount }) => amount < 0)
        if (below !== undefined)
          return `${below.tx} has ${below.amount} reserved at ${node}, so ${available} of ${has} are available`
        if (available < 0 || available > has) return `${node} has ${available} of ${has} available`
      }
      return null
    },
  },
})

/** Judged for each transaction: in the sum, -30 and 30 would cancel out. */
export const noHangingTry = property<Accounts>({
  name: 'NoHangingTry',
  says: 'No hanging Try: in the end each reservation is spent or given back',
  first: {},
  see: follow,
  judge: {
    kind: 'afterRepair',
    open: (fold) =>
      Object.entries(fold).flatMap(([node, { reserved }]) =>
        reserved
          .filter(({ amount }) => amount > 0)
          .map(({ tx, amount }) => ({
            node,
            what: `ends the reservation of ${tx}`,
            why: `${tx} has ${amount} reserved at ${node}, and nobody will ever spend it or give it back`,
            state: 'reserved',
          })),
      ),
  },
})
