/** Works out whether total order broadcast delivers a post, given the messages on the links to dan. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { no, table, type WorkedProblem, yes } from './workedProblem.ts'

/** An acknowledgment has no text. */
type Received = { readonly text: string | null; readonly stamp: number }

const SENDERS = ['ann', 'bob', 'carl']

export const stablePosts: WorkedProblem = {
  facts(session) {
    const label = ({ text, stamp }: Received): string => `${text ?? 'ACK'} t=${stamp}`
    const rows = SENDERS.map((from) => [from, receivedFrom(session, from).map(label).join(', ')])
    return table(['from', 'posts and acknowledgments, oldest first'], rows)
  },

  solve(session, candidate) {
    const links = SENDERS.map((from) => ({ from, messages: receivedFrom(session, from) }))
    const { stamp } = links.flatMap(({ messages }) => messages).find(({ text }) => text === candidate)!
    for (const { from, messages } of links) {
      const latest = messages.at(-1)
      if (latest === undefined)
        return no(sentence`Post ${candidate} is held back: dan has heard nothing from ${from}.`)
      if (latest.stamp < stamp)
        return no(
          sentence`Post ${candidate} is held back: it has timestamp ${stamp}, but the latest from ${from} is ${latest.stamp}.`,
        )
    }
    return yes(
      sentence`Post ${candidate} is delivered: it has timestamp ${stamp}, and dan has heard at least ${stamp} from all three nodes.`,
    )
  },
}

function receivedFrom({ world }: Session, sender: string): Received[] {
  return world.wire
    .filter(({ from, to }) => from === sender && to === 'dan')
    .map(({ body }) => ({
      text: body.type === 'post' ? String(body['text']) : null,
      stamp: Number(body['stamp']),
    }))
}
