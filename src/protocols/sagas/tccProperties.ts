/** The properties of TCC accounts: resources are conserved, and no reservation is held forever. */
import type { Body } from '../../node/node.ts'
import { type Observation, property } from '../../world/property.ts'

type Reserved = { readonly tx: string; readonly amount: number }

/** Each account's latest `{ type: 'account', available, has, reserved }` output. */
type Accounts = {
  readonly [node: string]: {
    readonly available: number
    readonly has: number
    readonly reserved: readonly Reserved[]
  }
}

function observe(fold: Accounts, seen: Observation): Accounts {
  if (seen.kind !== 'output' || seen.body.type !== 'account') return fold
  const { available, has, reserved } = seen.body as Body & Accounts[string]
  return { ...fold, [seen.node]: { available, has, reserved } }
}

/** Checked in every state, because even a temporarily wrong balance could be spent by a purchase. */
export const resourceConservation = property<Accounts>({
  name: 'ResourceConservation',
  says: 'Resource conservation: an account never has more available than it has, nor less than nothing, and no reservation is below zero',
  first: {},
  see: observe,
  judge: {
    kind: 'always',
    broken(fold) {
      for (const [node, { available, has, reserved }] of Object.entries(fold)) {
        const negative = reserved.find(({ amount }) => amount < 0)
        if (negative !== undefined)
          return `${negative.tx} has ${negative.amount} reserved at ${node}, so ${available} of ${has} are available`
        if (available < 0 || available > has) return `${node} has ${available} of ${has} available`
      }
      return null
    },
  },
})

/** Checked per transaction, because reservations of -30 and 30 would cancel out in a total. */
export const noHangingTry = property<Accounts>({
  name: 'NoHangingTry',
  says: 'No hanging Try: in the end each reservation is spent or given back',
  first: {},
  see: observe,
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
