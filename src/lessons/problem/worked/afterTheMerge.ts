/** Works out whether an OR-set contains tea after it has merged r1's state. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { allOf, no, nodesOf, shownValue, table, type WorkedProblem, yes } from './workedProblem.ts'

interface Replica {
  readonly state: { readonly added: { readonly [tag: string]: string }; readonly removed: readonly string[] }
}

export const afterTheMerge: WorkedProblem = {
  facts: (session) =>
    table(
      ['', '', 'added tags', 'removed tags'],
      ['r1', 'r2', 'r3'].map((name) => {
        const { added, removed } = mergedTags(session, [name])
        const hasTea = shownValue(session, name, 'value') === 'tea'
        return [
          name,
          hasTea ? sentence`contains tea` : sentence`doesn't contain tea`,
          added.join(' '),
          removed.join(' '),
        ]
      }),
    ),

  solve(session, receiver) {
    const { added, removed } = mergedTags(session, ['r1', receiver])
    const live = added.filter((tag) => !removed.includes(tag))
    if (live.length === 0)
      return no(
        sentence`Tea isn't in the set at ${receiver}: between them, r1 and ${receiver} have removed every tag that either lists as added (${allOf(added)}).`,
      )
    return yes(
      sentence`Tea is in the set at ${receiver}: the merged state has the added tag ${live[0]!}, which neither r1 nor ${receiver} has removed.`,
    )
  },
}

function mergedTags(session: Session, names: readonly string[]): { added: string[]; removed: string[] } {
  const states = names.flatMap((name) => nodesOf<Replica>(session, name)).map(({ state }) => state)
  return {
    added: [...new Set(states.flatMap(({ added }) => Object.keys(added)))].sort(),
    removed: [...new Set(states.flatMap(({ removed }) => removed))].sort(),
  }
}
