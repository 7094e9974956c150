/** Works out whether one of five Raft servers can win an election. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import { lastTerm, refusals, type Server, votersFor } from './raftVoters.ts'
import { namesOf, no, nodesOf, type WorkedProblem, yes } from './workedProblem.ts'

export const nextLeader: WorkedProblem = {
  solve(session, name) {
    const servers = nodesOf<Server>(session, 'n')
    const candidate = servers.find((one) => one.name === name)!
    const voters = votersFor(candidate, servers)
    const end = sentence`its log ends at index ${candidate.log.length} in term ${lastTerm(candidate)}`
    if (voters.length < 2)
      return no(
        sentence`${name} can't get three votes: ${end}, so it is refused by ${refusals(candidate, servers)}.`,
      )
    return yes(
      sentence`${name} can win: ${end}, and the logs of ${namesOf(voters)} are no more up to date, so they can vote for it.`,
    )
  },
}
