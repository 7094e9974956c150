/** Draws each server's role in its latest view, and the log that it has replicated. */
import type { AnswerPicture, Json } from 'splitbrain/checks'
import { committedTo, fieldsOf, type Log, listOf, putThenGet } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  request: putThenGet('server'),
  tip: 'Write a value, crash the primary, and watch the backup take over.',
  received: {
    view({ view }, { self, card }) {
      const { number, primary, backup } = fieldsOf(view)
      if (Number(number) < (card.term ?? 0)) return undefined
      const role = self === primary ? 'primary' : self === backup ? 'backup' : 'idle'
      return { status: `${role}, view ${number}`, term: Number(number), leads: self === primary }
    },
    ack: ({ number, length }, { card }) =>
      number === card.term ? { log: committedTo(card.log, length) } : undefined,
  },
  sent: {
    view({ view }) {
      const { number, primary, backup } = fieldsOf(view)
      return { status: `view ${number}: ${primary} ${backup ?? ''}`.trim() }
    },
    replicate: ({ log }, { card }) => ({ log: logOf(log, card.log) }),
    ack: ({ length }, { received, card }) =>
      received?.type === 'replicate'
        ? { log: committedTo(logOf(received['log'], card.log), length) }
        : undefined,
  },
}

/** Keeps the marks of the entries that have already been acknowledged. */
function logOf(entries: Json | undefined, before: Log = []): Log {
  return listOf(entries).map(({ value }, i) => {
    const text = String(value ?? 'get')
    return before[i]?.text === text ? before[i] : { text }
  })
}
