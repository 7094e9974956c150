/** NoneVisible: nobody sees what a transaction does before it is decided. */
import { property } from '../../world/property.ts'

/**
 * Needs outputs `{ type: 'decide', tx }`, and replies `{ type: 'read_ok', tx }` that name a transaction whose effect the client has seen,
 * or null.
 */
export const noneVisible = property<{ readonly decided: readonly string[]; readonly early: string | null }>({
  name: 'NoneVisible',
  says: 'None visible: no client sees anything of a transaction before it is decided',
  first: { decided: [], early: null },
  see(fold, seen) {
    if (fold.early !== null) return fold
    if (seen.kind === 'output' && seen.body.type === 'decide') {
      const tx = String(seen.body['tx'])
      return fold.decided.includes(tx) ? fold : { ...fold, decided: [...fold.decided, tx].sort() }
    }
    if (seen.kind !== 'return' || seen.body.type !== 'read_ok' || seen.body['tx'] === null) return fold
    const tx = String(seen.body['tx'])
    return fold.decided.includes(tx)
      ? fold
      : { ...fold, early: `${seen.op.client} saw an effect of ${tx}, and ${tx} was not decided` }
  },
  judge: { kind: 'always', broken: ({ early }) => early },
})
