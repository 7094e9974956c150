/** Works out whether a SWIM suspicion survives the merge of three membership lists. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import { no, nodesOf, type WorkedProblem, yes } from './workedProblem.ts'

interface Member {
  readonly members: { readonly [name: string]: { readonly incarnation: number; readonly status: string } }
}

export const mergedReports: WorkedProblem = {
  solve(session, member) {
    const reports = nodesOf<Member>(session, 's')
      .slice(0, 3)
      .map(({ name, members }) => ({ name, ...members[member]! }))
      .sort((a, b) => b.incarnation - a.incarnation)
    const latest = reports[0]!
    const suspicion = reports.find(({ status }) => status === 'suspect')
    if (suspicion === undefined)
      return no(sentence`s1 doesn't declare ${member} dead: none of the three lists suspects it.`)
    if (suspicion.incarnation < latest.incarnation)
      return no(
        sentence`s1 doesn't declare ${member} dead: ${latest.name} lists it as alive at incarnation ${latest.incarnation}, and the latest suspicion is only of incarnation ${suspicion.incarnation}.`,
      )
    return yes(
      sentence`s1 declares ${member} dead: ${suspicion.name} suspects it at incarnation ${suspicion.incarnation}. Only a higher incarnation could override that, and no list has one.`,
    )
  },
}
