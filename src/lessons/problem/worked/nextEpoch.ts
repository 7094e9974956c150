/**
 * Works out which commands Zab's next epoch can commit if n1 leads it. Of two histories with the same `currentEpoch`,
 * one is a prefix of the other, so only a higher epoch can displace a command.
 */
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { ZabState } from '../../../core/protocols/zookeeper/zabBroadcast.ts'
import type { Transaction } from '../../../core/protocols/zookeeper/zabRules.ts'
import { namesOf, no, nodesOf, quorumsWith, table, type WorkedProblem, yes } from './workedProblem.ts'

export const nextEpoch: WorkedProblem = {
  facts: (session) =>
    table(
      ['', 'currentEpoch', 'history (zxid and command)'],
      nodesOf<ZabState>(session, 'n').map(({ name, current, history }) => [
        name,
        String(current),
        history.map((one) => `${zxidText(one)} ${one.command}`).join(', '),
      ]),
    ),

  solve(session, command) {
    const servers = nodesOf<ZabState>(session, 'n')
    const leader = servers[0]!
    const [holder] = servers
      .filter(({ history }) => history.some((one) => one.command === command))
      .sort((a, b) => b.current - a.current)
    if (holder === undefined) return no(sentence`Command ${command} can't be committed: no history has it.`)
    const newer = servers.filter(({ current }) => current > holder.current)
    if (newer.includes(leader))
      return no(
        sentence`Command ${command} can't be committed: no history that has it is above currentEpoch ${holder.current}, so it loses to n1 (currentEpoch ${leader.current}), which is in every quorum.`,
      )
    const quorum = quorumsWith(servers, leader).find(
      (members) => members.includes(holder) && !members.some((one) => newer.includes(one)),
    )
    if (quorum === undefined)
      return no(
        sentence`Command ${command} can't be committed: no history that has it is above currentEpoch ${holder.current}, so it loses to ${namesOf(newer)}, and every quorum includes one of them.`,
      )
    const winner = quorum.toSorted((a, b) => b.current - a.current || b.history.length - a.history.length)[0]!
    return yes(
      sentence`Command ${command} can be committed: it is in ${winner.name}'s history (currentEpoch ${winner.current}, last zxid ${zxidText(winner.history.at(-1)!)}), and no history in the quorum of ${namesOf(quorum)} beats that one.`,
    )
  },
}

function zxidText({ epoch, counter }: Transaction): string {
  return `${epoch}.${counter}`
}
