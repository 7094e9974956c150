/** Works out whether a Raft server that lacks an entry can win an election, and so overwrite it. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import { compareLogs, refusals, type Server, votersFor } from './raftVoters.ts'
import { namesOf, no, nodesOf, type WorkedProblem, yes } from './workedProblem.ts'

export const inheritedEntries: WorkedProblem = {
  solve(session, command) {
    const servers = nodesOf<Server>(session, 'n')
    const lacking = servers.filter(({ log }) => log.every((entry) => entry.command !== command))
    const [best] = lacking.toSorted((a, b) => compareLogs(b, a))
    if (best === undefined) return no(sentence`${command} can't be lost: every server stores it.`)
    const voters = votersFor(best, servers)
    if (voters.length >= 2)
      return yes(
        sentence`${command} can be lost: ${best.name} lacks it, and can win with the votes of ${namesOf(voters)}, whose logs are no more up to date.`,
      )
    const refusing = refusals(best, servers)
    return no(
      lacking.length === 1
        ? sentence`${command} can't be lost: only ${best.name} lacks it, and ${best.name} can't win, because it is refused by ${refusing}.`
        : sentence`${command} can't be lost: only ${namesOf(lacking)} lack it, and they can't win. Even ${best.name} is refused by ${refusing}.`,
    )
  },
}
