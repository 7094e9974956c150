/** Progress of membership changes: a leader that is asked for a change carries it out. */
import { property } from '../../world/property.ts'

type Changes = {
  readonly leader: string | null
  /** The changes that this leader was asked for, and has not answered; null after a fault that excuses a missing answer. */
  readonly open: readonly string[] | null
}

/** A new leader does not know what its predecessor was asked for, so a change has to be asked for again. */
export const changeDone = property<Changes>({
  name: 'ChangeDone',
  says: 'Change done: if nothing fails, the leader carries out every change of the members, or says why not',
  byName: true,
  first: { leader: null, open: [] },
  see(fold, seen) {
    const { leader, open } = fold
    if (open === null) return fold
    switch (seen.kind) {
      case 'disturbance':
        return seen.what === 'timeout' ? fold : { leader, open: null }
      case 'output':
        return seen.body.type === 'elected' ? { leader: seen.node, open: [] } : fold
      case 'invoke':
        return seen.body.type === 'change' && seen.to === leader
          ? { leader, open: [...open, nameOf(seen.op)].sort() }
          : fold
      case 'return':
        return open.includes(nameOf(seen.op))
          ? { leader, open: open.filter((name) => name !== nameOf(seen.op)) }
          : fold
      case 'traitor':
        return fold
    }
  },
  judge: {
    kind: 'afterRepair',
    excused: ({ open }) => open === null,
    open: ({ leader, open }) =>
      (open ?? []).map((name) => ({
        node: leader!,
        what: `the change of ${name} is done`,
        why: `${leader} leads, and never answers the change of ${name}`,
        state: 'changes its members',
      })),
  },
})

function nameOf({ client, n }: { readonly client: string; readonly n: number }): string {
  return n === 1 ? client : `${client} (request ${n})`
}
