/** Works out which values a new Paxos ballot can choose. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Session } from '../../../core/scenario/session.ts'
import {
  allOf,
  type Named,
  namesOf,
  no,
  nodesOf,
  type WorkedProblem,
  type Working,
  yes,
} from './workedProblem.ts'

interface Acceptor {
  /** The ballot of its latest vote, or -1. */
  readonly vballot: number
  readonly vval: string | null
}

export const nextBallot: WorkedProblem = {
  solve(session, value) {
    const acceptors = nodesOf<Acceptor>(session, 'a')
    if (value === 'D') return choosesOwnValue(acceptors)
    const [voter] = acceptors.filter(({ vval }) => vval === value).sort((a, b) => b.vballot - a.vballot)
    if (voter === undefined) return neverReported(session, value)
    const higher = acceptors.filter(({ vballot }) => vballot > voter.vballot)
    if (higher.length >= 3)
      return no(
        sentence`Ballot 3 can't choose ${value}: its last vote was in ballot ${voter.vballot}, but ${namesOf(higher)} have voted in a higher ballot, and any three acceptors include one of them.`,
      )
    const others = acceptors.filter((one) => one !== voter && !higher.includes(one)).slice(0, 2)
    return yes(
      sentence`Ballot 3 can choose ${value}: ${voter.name} reports its vote from ballot ${voter.vballot}, and the other two promises may come from ${namesOf(others)}, which have no higher vote.`,
    )
  },
}

function choosesOwnValue(acceptors: readonly Named<Acceptor>[]): Working {
  const voters = acceptors.filter(({ vval }) => vval !== null)
  if (voters.length >= 3)
    return no(
      sentence`Ballot 3 can't choose D: ${namesOf(voters)} have voted, so any three promises report a vote, and p4 can't propose its own value.`,
    )
  const blank = acceptors.filter(({ vval }) => vval === null).slice(0, 3)
  return yes(
    sentence`Ballot 3 can choose D: ${namesOf(blank)} have never voted, so their promises leave p4 free.`,
  )
}

function neverReported({ current }: Session, value: string): Working {
  const votes = current.moments
    .flatMap(({ sent }) => sent)
    .filter(({ body }) => body.type === 'accepted' && body['value'] === value)
  const voters = [...new Set(votes.map(({ from }) => from))].sort()
  if (voters.length === 0)
    return no(sentence`Ballot 3 can't choose ${value}: nobody has voted for it, and it isn't p4's own value.`)
  return no(
    sentence`Ballot 3 can't choose ${value}: every acceptor that voted for it (${allOf(voters)}) later voted for another value, and reports only its latest vote.`,
  )
}
