/** Draws the ballots, votes and decisions of single-decree Paxos. */
import type { AnswerPicture, CardChange } from 'splitbrain/checks'

export const paxosPicture: AnswerPicture = {
  start: ({ card: { term } }) => ({ status: term === undefined ? undefined : `restarted B${term}` }),
  outputs: {
    decide: ({ value }) => ({ status: `decided ${value}`, waits: false, values: { decided: value } }),
  },
  sent: {
    prepare: ({ ballot }) => inBallot('preparing', Number(ballot), true),
    accept: ({ ballot }) => inBallot('proposing', Number(ballot), true),
    promise: ({ ballot }) => ({ ...inBallot('promised', Number(ballot)), values: { promised: ballot } }),
    accepted: ({ ballot, value }) => ({
      ...inBallot('accepted', Number(ballot)),
      values: { promised: ballot, accepted: `${value} in ${ballot}` },
    }),
  },
}

function inBallot(status: string, ballot: number, waits = false): CardChange {
  return { status: `${status} B${ballot}`, term: ballot, waits }
}
