/** Works out which of three concurrent transactions SSI aborts. */
import { joined, listed, sentence } from '../../../core/base/text/localizableText.ts'
import { type Database, openIn } from '../../../core/protocols/isolation/sessions.ts'
import { covers, type Range, type Row, rangeText } from '../../../core/protocols/isolation/table.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { namesOf, no, nodesOf, table, type WorkedProblem, type Working, yes } from './workedProblem.ts'

interface Transaction {
  readonly name: string
  readonly reads: readonly Range[]
  readonly key: number
}

export const threeCommits: WorkedProblem = {
  facts: (session) =>
    table(
      ['', 'asks to commit', 'searches the keys', 'writes the key'],
      transactionsIn(session).map(({ name, reads, key }, i) => [
        String(i + 1),
        name,
        rangeText(reads[0]!),
        String(key),
      ]),
    ),

  solve(session, name) {
    const all = transactionsIn(session)
    const own = all.find((one) => one.name === name)!
    const earlier = all.slice(0, all.indexOf(own))
    const committed: Transaction[] = []
    for (const next of earlier) if (!isAborted(next, committed).isYes) committed.push(next)
    const { isYes, says } = isAborted(own, committed)
    const aborted = earlier.find((one) => !committed.includes(one))
    if (aborted === undefined) return { isYes, says }
    return { isYes, says: joined([says, sentence`${aborted.name} was aborted, and so doesn't count.`], ' ') }
  },

  label: ({ type, write }) => (type === 'commit' ? [type, `key=${(write as Row).key}`].join(' ') : null),
}

function isAborted(own: Transaction, committed: readonly Transaction[]): Working {
  const { name, key } = own
  const rival = committed.find((one) => one.key === key)
  if (rival)
    return yes(sentence`${name} is aborted: ${rival.name} has already committed a write of key ${key}.`)
  const order = [...committed, own]
  const missedBy = (reader: Transaction): Transaction[] =>
    order.filter((writer) => writer !== reader && covers(reader.reads, writer.key))
  const conflicts = order.flatMap((reader) => missedBy(reader).map((writer) => [reader, writer] as const))
  const chains = conflicts.flatMap(([t1, t2]) => missedBy(t2).map((t3) => [t1, t2, t3] as const))
  const dangerous = chains.find((chain) => order.find((one) => chain.includes(one)) === chain[2])
  if (dangerous) {
    const [t1, t2, t3] = dangerous
    return yes(
      sentence`${name} is aborted: ${t2.name}'s key ${t2.key} is in ${t1.name}'s range, and ${t3.name}'s key ${t3.key} is in ${t2.name}'s. That makes ${arrows(dangerous)}, and ${t3.name} committed first.`,
    )
  }
  const [chain] = chains
  if (chain)
    return no(
      sentence`${name} commits: no earlier commit wrote key ${key}. The only two conflicts in a row are ${arrows(chain)}, but ${chain[2].name} isn't the first of them to commit.`,
    )
  if (conflicts.length === 0)
    return no(
      sentence`${name} commits: no earlier commit wrote key ${key}, and ${namesOf(order)} have no conflict with each other.`,
    )
  return no(
    sentence`${name} commits: no earlier commit wrote key ${key}, and ${namesOf(order)} don't have two conflicts in a row, only ${listed(conflicts.map(arrows))}.`,
  )
}

function arrows(chain: readonly Transaction[]): string {
  return chain.map(({ name }) => name).join(' → ')
}

/** Returns the transactions in the order in which they ask to commit. */
function transactionsIn(session: Session): Transaction[] {
  const open = new Map(openIn(nodesOf<Database<Pick<Transaction, 'reads'>>>(session, 'db')[0]!))
  return ['ann', 'bob', 'cy'].map((name) => {
    const { body } = session.world.wire.find(({ from }) => from === name)!
    return { name, reads: open.get(name)!.reads, key: (body['write'] as Row).key }
  })
}
