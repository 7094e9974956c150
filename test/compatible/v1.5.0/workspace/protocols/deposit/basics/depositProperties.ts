/** The properties of the deposit protocol: durability, traceability and eventual completion of payments. */
import { property } from '../../world/property.ts'

/**
 * Requires every confirmed payment to survive a crash. The bank must emit `effect` with the id of each
 * payment and, after a restart, `opens` with the recovered ids in `booked`. Replies must also carry the id.
 */
export const confirmedIsKept = property<{
  readonly kept: readonly string[]
  readonly told: readonly string[]
}>({
  name: 'ConfirmedIsKept',
  says: 'Durability: every confirmed payment remains in the ledger, even after a crash',
  first: { kept: [], told: [] },
  see(fold, seen) {
    if (seen.kind === 'return') return { ...fold, told: addOnce(fold.told, String(seen.body['id'])) }
    if (seen.kind !== 'output') return fold
    if (seen.body.type === 'effect') return { ...fold, kept: addOnce(fold.kept, String(seen.body['id'])) }
    if (seen.body.type === 'opens') return { ...fold, kept: seen.body['booked'] as readonly string[] }
    return fold
  },
  judge: {
    kind: 'always',
    broken({ kept, told }) {
      const lost = told.find((id) => !kept.includes(id))
      return lost === undefined ? null : `a client was told that ${lost} is paid, but the ledger has lost it`
    },
  },
})

export const attributed = property<{ readonly asked: readonly string[]; readonly stray: string | null }>({
  name: 'Attributed',
  says: 'Attributed: every effect names the request that caused it',
  first: { asked: [], stray: null },
  see(fold, seen) {
    if (seen.kind === 'invoke') return { ...fold, asked: addOnce(fold.asked, String(seen.body['id'])) }
    if (seen.kind !== 'output' || seen.body.type !== 'effect' || fold.stray !== null) return fold
    const id = String(seen.body['id'])
    return fold.asked.includes(id)
      ? fold
      : { ...fold, stray: `${seen.node} booked "${id}", and no client asked for that: it cannot be traced` }
  },
  judge: {
    kind: 'always',
    // Tokens hash the fold, so its sentence is reworded here.
    broken: ({ stray }) =>
      stray?.replace(/, and no client asked .*$/, ", which matches no client's request") ?? null,
  },
})

/**
 * Requires every payment to be recorded eventually. Clients don't retry, so a request that is lost before it
 * reaches the shop is exempt.
 */
export const booked = property<{ readonly asked: readonly string[]; readonly booked: readonly string[] }>({
  name: 'Booked',
  says: 'Booked: every requested payment is eventually booked, once faults stop',
  first: { asked: [], booked: [] },
  see(fold, seen) {
    if (seen.kind === 'invoke') return { ...fold, asked: addOnce(fold.asked, String(seen.body['id'])) }
    if (seen.kind !== 'output') return fold
    const found = seen.body.type === 'opens' ? (seen.body['booked'] as readonly string[]) : []
    const all = seen.body.type === 'effect' ? [String(seen.body['id'])] : found
    return { ...fold, booked: all.reduce(addOnce, fold.booked) }
  },
  judge: {
    kind: 'afterRepair',
    open: ({ asked, booked }, { names, roleOf }) =>
      asked
        .filter((id) => !booked.includes(id))
        .map((id) => ({
          node: names.find((name) => roleOf[name] === 'bank')!,
          what: `books ${id}`,
          why: `a client requested payment ${id}, but it is never booked`,
          state: 'not booked',
        })),
  },
})

function addOnce(list: readonly string[], item: string): readonly string[] {
  return list.includes(item) ? list : [...list, item].sort()
}
