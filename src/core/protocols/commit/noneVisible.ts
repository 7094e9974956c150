/** The property that a transaction's effects are invisible until it is decided. */

import { property } from '../../world/property.ts'

/**
 * Relies on `{ type: 'decide', tx }` outputs and `{ type: 'read_ok', tx }` replies. In a reply, `tx` is the
 * transaction whose effect the client observed, or null.
 */
export const noneVisible = property<{ readonly decided: readonly string[]; readonly early: string | null }>({
  name: 'NoneVisible',
  says: "None visible: no client sees a transaction's effects before it is decided",
  first: { decided: [], early: null },
  see(fold, seen) {
    if (fold.early !== null) return fold
    if (seen.kind === 'output' && seen.body.type === 'decide') {
      const tx = String(seen.body['tx'])
      const at = fold.decided.findLastIndex((other) => other < tx) + 1
      return fold.decided[at] === tx ? fold : { ...fold, decided: fold.decided.toSpliced(at, 0, tx) }
    }
    if (seen.kind !== 'return' || seen.body.type !== 'read_ok' || seen.body['tx'] === null) return fold
    const tx = String(seen.body['tx'])
    return fold.decided.includes(tx)
      ? fold
      : { ...fold, early: `${seen.op.client} saw an effect of ${tx}, and ${tx} was not decided` }
  },
  judge: {
    kind: 'always',
    // Tokens hash the fold, so it keeps the released wording.
    broken: ({ early }) =>
      early?.replace(/, and (.*) was not decided$/, ' while $1 was still undecided') ?? null,
  },
})
