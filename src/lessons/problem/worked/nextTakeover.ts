/** Works out what tm3 can decide when it takes over Paxos Commit. Only ballot 1, the highest so far, can have a No. */
import { type LocalizableText, sentence } from '../../../core/base/text/localizableText.ts'
import type { StoredVote } from '../../../core/protocols/commit/paxosCommit.ts'
import {
  type Named,
  namesOf,
  no,
  nodesOf,
  quorumsWith,
  table,
  type WorkedProblem,
  type Working,
  yes,
} from './workedProblem.ts'

type Acceptor = Named<{ readonly votes: { readonly [participant: string]: StoredVote } }>

const PARTICIPANTS = ['rm1', 'rm2']

export const nextTakeover: WorkedProblem = {
  facts: (session) =>
    table(
      ['', 'stored vote of rm1', 'stored vote of rm2'],
      nodesOf<Acceptor>(session, 'tm').map(({ name, votes }) => [
        name,
        ...PARTICIPANTS.map((one) => voteCell(votes[one])),
      ]),
    ),

  solve(session, outcome) {
    const acceptors = nodesOf<Acceptor>(session, 'tm')
    return (outcome === 'commit' ? commits : aborts)(acceptors, acceptors[2]!)
  },

  label({ type, ballot, votes }) {
    if (type !== 'promise' && type !== 'store') return null
    const stored = Object.entries(votes as { readonly [participant: string]: StoredVote | boolean })
    const words = stored.map(([name, vote]) => {
      if (typeof vote === 'boolean') return [name, vote ? 'yes' : 'no'].join('=')
      return [name, vote.yes ? 'yes' : 'no'].join('=').concat(`@${vote.ballot}`)
    })
    return [type, ballot, ...words.sort()].join(' ')
  },
}

function commits(acceptors: readonly Acceptor[], leader: Acceptor): Working {
  const against = acceptors.filter(({ votes }) => Object.values(votes).some((vote) => !vote.yes))
  const quorum = quorumsWith(acceptors, leader).find(
    (members) =>
      !members.some((one) => against.includes(one)) &&
      PARTICIPANTS.every((name) => storing(members, name, true).length > 0),
  )
  if (quorum)
    return yes(
      sentence`It can commit: in the quorum of ${namesOf(quorum)}, the highest-ballot vote is Yes for both rm1 and rm2.`,
    )
  if (against.includes(leader))
    return no(
      sentence`It can't commit: tm3 itself stores a No from ballot 1, and no vote is from a higher ballot.`,
    )
  if (against.length >= 3)
    return no(
      sentence`It can't commit: ${namesOf(against)} store a No from ballot 1, the highest, and tm3 needs a promise from at least one of them.`,
    )
  const lacking = PARTICIPANTS.find((name) =>
    storing(acceptors, name, true).every((one) => against.includes(one)),
  )!
  if (storing(acceptors, lacking, true).length === 0)
    return no(sentence`It can't commit: no acceptor stores a Yes for ${lacking}, so tm3 proposes No for it.`)
  return no(
    sentence`It can't commit: every acceptor that stores a Yes for ${lacking} also stores a No for the other participant, from the highest ballot.`,
  )
}

function aborts(acceptors: readonly Acceptor[], leader: Acceptor): Working {
  for (const name of PARTICIPANTS) {
    const [against] = storing(acceptors, name, false)
    if (against)
      return yes(
        sentence`It can abort: ${against.name} stores a No for ${name} from ballot 1, the highest, and may be in the quorum.`,
      )
    const blank = quorumsWith(acceptors, leader).find((members) => members.every(({ votes }) => !votes[name]))
    if (blank)
      return yes(
        sentence`It can abort: ${namesOf(blank)} store no vote for ${name}, so with that quorum, tm3 proposes No.`,
      )
  }
  const [first, second] = PARTICIPANTS.map((name) => {
    const holders = storing(acceptors, name, true)
    return holders.includes(leader)
      ? sentence`tm3 itself stores a Yes for ${name}`
      : sentence`every quorum gets a Yes for ${name} from one of ${namesOf(holders)}`
  })
  return no(sentence`It can't abort: nobody stores a No, ${first!}, and ${second!}.`)
}

function storing(acceptors: readonly Acceptor[], participant: string, isYes: boolean): Acceptor[] {
  return acceptors.filter(({ votes }) => votes[participant]?.yes === isYes)
}

function voteCell(vote: StoredVote | undefined): LocalizableText | string {
  if (vote === undefined) return ''
  return vote.yes ? sentence`Yes in ballot ${vote.ballot}` : sentence`No in ballot ${vote.ballot}`
}
