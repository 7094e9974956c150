/** Draws each server's ballot, and the commands that it has accepted and applied. */
import type { AnswerPicture, Body, CardChange, Json, SeenStep } from 'splitbrain/checks'
import { type Log, uncommitted, withEntry } from '../shared/pictureParts.ts'

export const picture: AnswerPicture<{ readonly promises: readonly string[] }> = {
  tip: 'The r key appoints a leader if there is none, and otherwise submits a command.',
  request(n, cards) {
    const all = Object.values(cards)
    if (n % 2 === 1 || all.some(({ leads }) => leads))
      return { to: 'server', body: { type: 'submit', command: `x${n}` } }
    return {
      to: 'server',
      body: { type: 'lead', ballot: 1 + Math.max(n, ...all.map(({ term = 0 }) => term)) },
    }
  },
  memory: { promises: [] },
  start: ({ card }) => ({
    status: `follower, ballot ${card.term ?? 0}`,
    term: card.term ?? 0,
    log: uncommitted(card.log),
  }),
  received: {
    promise({ ballot }, { card, peers }, from) {
      if (ballot !== card.term || !card.waits) return undefined
      const promises = [...new Set([...card.memory.promises, from])]
      return { ...(2 * promises.length >= peers.length && inRole('leader', ballot)), memory: { promises } }
    },
  },
  outputs: {
    apply: ({ index, command }, { card }) => ({
      log: withEntry(card.log, index, {
        ...card.log?.[Number(index) - 1],
        text: String(command ?? 'no-op'),
        committed: true,
      }),
    }),
  },
  sent: {
    prepare: ({ ballot }) => ({ ...inRole('preparing', ballot), memory: { promises: [] } }),
    promise: ({ ballot }) => inRole('follower', ballot),
    accept: (body, step) => ({ ...inRole('leader', body['ballot']), log: voted(body, step) }),
    accepted: ({ ballot }, step) => ({
      ...inRole('follower', ballot),
      log: step.received?.type === 'accept' ? voted(step.received, step) : step.card.log,
    }),
  },
}

function inRole(role: string, ballot: Json | undefined): CardChange {
  return {
    status: `${role}, ballot ${ballot}`,
    term: Number(ballot),
    leads: role === 'leader',
    waits: role === 'preparing',
  }
}

function voted({ ballot, slot, command }: Body, { card: { log } }: SeenStep): Log | undefined {
  if (log?.[Number(slot) - 1]?.committed) return log
  return withEntry(log, slot, { term: Number(ballot), text: String(command ?? 'no-op') })
}
