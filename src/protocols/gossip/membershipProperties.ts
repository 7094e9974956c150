/**
 * The properties of failure detectors: each member that is up finds the dead ones, and trusts the others.
 *
 * A member announces `{ type: 'lists', member, status }` when it changes its mind about another one, `{ type: 'stop' }` when it stops for
 * good, and `{ type: 'begin' }` after a restart, when it lists all others as alive again.
 */
import {
  type AnyProperty,
  type Cluster,
  type Obligation,
  type Observation,
  property,
} from '../../world/property.ts'

/** What a member believes about another one. A suspect is accused, and can still defend itself. */
export type Status = 'alive' | 'suspect' | 'dead'

type Lists = {
  readonly stopped: readonly string[]
  /** What each member believes about each other one. A missing entry means alive. */
  readonly lists: { readonly [member: string]: { readonly [other: string]: Status } }
  /** How often a member that is up was listed as dead since the last fault, by `accuser accused`. */
  readonly mistakes: { readonly [pair: string]: number }
}

/** So many mistakes about one member without a fault mean that they never end. */
const MANY = 5

const first: Lists = { stopped: [], lists: {}, mistakes: {} }

function see(fold: Lists, seen: Observation): Lists {
  // After a fault, a detector may need new mistakes to learn how slow the others are.
  if (seen.kind === 'disturbance') return seen.what === 'timeout' ? fold : { ...fold, mistakes: {} }
  if (seen.kind !== 'output') return fold
  const { node, body } = seen
  if (body.type === 'stop') return { ...fold, stopped: [...new Set([...fold.stopped, node])].sort() }
  if (body.type === 'begin')
    return {
      ...fold,
      stopped: fold.stopped.filter((one) => one !== node),
      lists: { ...fold.lists, [node]: {} },
    }
  if (body.type !== 'lists') return fold
  const [member, status] = [String(body['member']), body['status'] as Status]
  const lists = { ...fold.lists, [node]: { ...fold.lists[node], [member]: status } }
  if (status !== 'dead' || fold.stopped.includes(member)) return { ...fold, lists }
  const pair = `${node} ${member}`
  const count = Math.min(MANY, (fold.mistakes[pair] ?? 0) + 1)
  return { ...fold, lists, mistakes: { ...fold.mistakes, [pair]: count } }
}

/** What each member that is up still has to learn about each other one for which `judge` gives a reason. */
function openAbout(
  { stopped, lists }: Lists,
  { names }: Cluster,
  judge: (node: string, member: string, status: Status) => string | null,
): readonly Obligation[] {
  return names
    .filter((node) => !stopped.includes(node))
    .flatMap((node) =>
      names.flatMap((member) => {
        const status = lists[node]?.[member] ?? 'alive'
        const why = member === node ? null : judge(node, member, status)
        return why === null
          ? []
          : [{ node, what: `${node} is right about ${member}`, why, state: `lists ${member} as ${status}` }]
      }),
    )
}

const deadIsFound = property<Lists>({
  name: 'DeadIsFound',
  says: 'Dead is found: in the end each member lists every member that has stopped as dead',
  first,
  see,
  judge: {
    kind: 'afterRepair',
    open: (fold, cluster) =>
      openAbout(fold, cluster, (node, member, status) =>
        fold.stopped.includes(member) && status !== 'dead'
          ? `${member} has stopped, and in the end ${node} still lists it as ${status}`
          : null,
      ),
  },
})

const liveIsTrusted = property<Lists>({
  name: 'LiveIsTrusted',
  says: 'Live is trusted: in the end each member lists every member that is up as alive',
  first,
  see,
  judge: {
    kind: 'afterRepair',
    open: (fold, cluster) =>
      openAbout(fold, cluster, (node, member, status) => {
        if (fold.stopped.includes(member)) return null
        return status === 'alive' ? null : `${member} is up, and in the end ${node} lists it as ${status}`
      }),
  },
})

const mistakesEnd = property<Lists>({
  name: 'MistakesEnd',
  says: `Mistakes end: without a fault, nobody lists the same member as dead ${MANY} times while it is up`,
  first,
  see,
  judge: {
    kind: 'always',
    broken({ mistakes }) {
      const pair = Object.keys(mistakes).find((one) => mistakes[one] === MANY)
      if (pair === undefined) return null
      const [accuser, accused] = pair.split(' ')
      return `${accuser} has listed ${accused} as dead ${MANY} times, and ${accused} was always up`
    },
  },
})

/** No detector can promise this on a network that is sometimes slow. */
export const noFalseAlarm = property<Lists & { readonly alarm: string | null }>({
  name: 'NoFalseAlarm',
  says: 'No false alarm: nobody ever lists a member as dead that is up',
  byName: true,
  first: { ...first, alarm: null },
  see(fold, seen) {
    const { alarm } = fold
    const next = see(fold, seen)
    if (alarm !== null || seen.kind !== 'output' || seen.body.type !== 'lists') return { ...next, alarm }
    const member = String(seen.body['member'])
    const isWrong = seen.body['status'] === 'dead' && !fold.stopped.includes(member)
    return { ...next, alarm: isWrong ? `${seen.node} lists ${member} as dead, and ${member} is up` : null }
  },
  judge: { kind: 'always', broken: ({ alarm }) => alarm },
})

export const membershipProperties: readonly AnyProperty[] = [
  deadIsFound,
  liveIsTrusted,
  mistakesEnd,
  noFalseAlarm,
]
