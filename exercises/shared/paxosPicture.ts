/** Draws the ballots, votes and decisions of single-decree Paxos. */
import type { AnswerPicture } from 'splitbrain/checks'

export const paxosPicture: AnswerPicture = {
  start: () => ({ term: undefined }),
  outputs: {
    decide: ({ value }) => ({
      status: `decided ${value}`,
      term: undefined,
      waits: false,
      values: { decided: value },
    }),
  },
  sent: {
    prepare: ({ ballot }) => ({ status: `preparing, ballot ${ballot}`, term: Number(ballot), waits: true }),
    accept: ({ ballot }) => ({ status: `proposing, ballot ${ballot}`, term: Number(ballot), waits: true }),
    promise: ({ ballot }) => ({ status: `promised ${ballot}`, values: { promised: ballot } }),
    accepted: ({ ballot, value }) => ({
      status: `accepted ${value}`,
      values: { promised: ballot, accepted: `${value} in ${ballot}` },
    }),
  },
}
