/** Works out which values the coordinator of Fast Paxos can propose after a collision among five acceptors. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import { allOf, namesOf, no, nodesOf, type WorkedProblem, yes } from './workedProblem.ts'

export const afterFastBallot: WorkedProblem = {
  solve(session, value) {
    const acceptors = nodesOf<{ readonly vval: string }>(session, 'a')
    const byValue = Map.groupBy(acceptors, ({ vval }) => vval)
    if (value === 'A') {
      if (byValue.size < 3)
        return no(
          sentence`Ballot 1 can't choose A: the only votes are for ${allOf([...byValue.keys()].sort())}, so at least two of any three promises agree, and p1 must propose their value.`,
        )
      const different = [...byValue.values()].map(([first]) => first!)
      return yes(
        sentence`Ballot 1 can choose A: ${namesOf(different)} voted for three different values. Their promises show that no value has four votes, so p1 is free.`,
      )
    }
    const voters = byValue.get(value)!
    if (voters.length < 2)
      return no(
        sentence`Ballot 1 can't choose ${value}: only ${namesOf(voters)} voted for it, so any three promises show that it lacks four votes, and p1 has no reason to propose it.`,
      )
    return yes(
      sentence`Ballot 1 can choose ${value}: if ${namesOf(voters.slice(0, 2))} are among the three that promise, p1 can't rule out that ${value} has four votes, so p1 must propose it.`,
    )
  },
}
