/** Draws each member's opinion of every member. */
import type { AnswerPicture } from 'splitbrain/checks'

export const picture: AnswerPicture = {
  cluster: 'a b c d',
  tip: 'The members probe each other on their own. Crash one, and watch the others suspect it.',
  start: ({ self, peers }) => ({
    values: Object.fromEntries([self, ...peers].sort().map((name) => [name, 'alive'])),
  }),
  outputs: { lists: ({ member, status }) => ({ values: { [String(member)]: status } }) },
  after({ card }) {
    const suspects = Object.keys(card.values).filter((name) => card.values[name] === 'suspect')
    return {
      status: suspects.length > 0 ? `suspects ${suspects.join(' ')}` : undefined,
      waits: suspects.length > 0,
    }
  },
}
