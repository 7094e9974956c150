/** Works out whether a Raft server can win an election during joint consensus. All entries have the same term. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import { compareLogs, type Server } from './raftVoters.ts'
import { namesOf, no, nodesOf, type WorkedProblem, yes } from './workedProblem.ts'

const OLD = ['n1', 'n2', 'n3']
const NEW = ['n3', 'n4', 'n5']

export const duringTheChange: WorkedProblem = {
  solve(session, name) {
    const servers = nodesOf<Server>(session, 'n')
    const candidate = servers.find((one) => one.name === name)!
    const { uses, groups } = configurationOf(candidate)
    const majorities: LocalizableText[] = []
    for (const group of groups) {
      const members = servers.filter((one) => group.includes(one.name))
      const longer = members.filter((one) => compareLogs(one, candidate) > 0)
      const written = `{${group.join(' ')}}`
      if (longer.length >= 2)
        return no(
          sentence`${name} can't win: ${uses}, so it needs two votes from ${written}, but ${namesOf(longer)} have longer logs.`,
        )
      majorities.push(
        sentence`a majority of ${written} (${namesOf(members.filter((one) => !longer.includes(one)))})`,
      )
    }
    const votes = majorities.reduce((first, second) => sentence`${first}, as well as ${second}`)
    return yes(sentence`${name} can win: ${uses}, and its log is long enough to win ${votes}.`)
  },
}

function configurationOf({ log }: Server): { uses: LocalizableText; groups: readonly (readonly string[])[] } {
  const changes = log.filter(({ command }) => Object.hasOwn(Object(command), 'members')).length
  if (changes === 0) return { uses: sentence`it still uses the initial configuration`, groups: [OLD] }
  if (changes === 1) return { uses: sentence`its latest configuration is the joint one`, groups: [OLD, NEW] }
  return { uses: sentence`its latest configuration is the new one`, groups: [NEW] }
}
