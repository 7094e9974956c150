/** Works out which values a read at s1 can return from an ABD register. */
import { byText } from '../../../core/base/canonical.ts'
import { sentence } from '../../../core/base/text/localizableText.ts'
import { namesOf, no, nodesOf, quorumsWith, table, type WorkedProblem, yes } from './workedProblem.ts'

interface Server {
  readonly copy: {
    readonly value: string | null
    readonly tag: { readonly count: number; readonly server: string }
  }
}

export const nextRead: WorkedProblem = {
  facts: (session) =>
    table(
      ['', 'stored value', 'its version'],
      nodesOf<Server>(session, 's').map((server) => [
        server.name,
        server.copy.value ?? '',
        versionOf(server),
      ]),
    ),

  solve(session, value) {
    const servers = nodesOf<Server>(session, 's')
    const holder = servers.find(({ copy }) => copy.value === value)
    if (holder === undefined) return no(sentence`Bob can't get ${value}: no server stores it.`)
    const version = versionOf(holder)
    const higher = servers.filter((server) => isHigher(server, holder))
    if (higher.includes(servers[0]!))
      return no(
        sentence`Bob can't get ${value}: s1 always takes part, and its version (${versionOf(servers[0]!)}) is higher than ${value}'s (${version}).`,
      )
    const quorum = quorumsWith(servers, servers[0]!).find(
      (members) => members.includes(holder) && !members.some((one) => higher.includes(one)),
    )
    if (quorum === undefined)
      return no(
        sentence`Bob can't get ${value}: ${namesOf(higher)} have a higher version than ${value}'s (${version}), and every majority includes one of them.`,
      )
    return yes(
      sentence`Bob can get ${value}: ${namesOf(quorum)} are a majority, and among them, ${value}'s version (${version}) is the highest.`,
    )
  },
}

function versionOf({ copy: { tag } }: Server): string {
  return [tag.count, tag.server].join(' ').trim()
}

function isHigher({ copy: { tag: a } }: Server, { copy: { tag: b } }: Server): boolean {
  return (a.count - b.count || byText(a.server, b.server)) > 0
}
