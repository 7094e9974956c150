/** Draws each server's role, epoch and history. */
import type { AnswerPicture, CardChange, Json } from 'splitbrain/checks'
import { fieldsOf, type Log, listOf, submitTo, uncommitted, withEntry } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  request: submitTo('server'),
  start: ({ card }) => ({ ...inRole('looking', card.term ?? 0), log: uncommitted(card.log) }),
  outputs: {
    elected: ({ epoch }) => inRole('leader', epoch),
    apply: ({ index, zxid, command }, { card }) => ({
      log: withEntry(card.log, index, {
        term: Number.parseInt(String(zxid), 10),
        text: String(command),
        committed: true,
      }),
    }),
  },
  sent: {
    newEpoch: ({ epoch }) => inRole('discovery', epoch),
    ackEpoch: ({ epoch, history }, { card }) => ({
      ...inRole('looking', epoch),
      log: logOf(history, card.log),
    }),
    newLeader: ({ history }, { card }) => ({ log: logOf(history, card.log) }),
    propose: ({ next }, { card }) => ({ log: withNext(next, card.log) }),
    ack({ epoch }, { received, card }) {
      const { history, next } = fieldsOf(received)
      const log =
        history !== undefined
          ? logOf(history, card.log)
          : next !== undefined
            ? withNext(next, card.log)
            : card.log
      return { ...inRole('follower', epoch), log }
    },
  },
}

function inRole(role: string, epoch: Json | undefined): CardChange {
  return {
    status: `${role}, epoch ${epoch}`,
    term: Number(epoch),
    leads: role === 'leader',
    waits: role === 'discovery',
  }
}

/** Keeps the marks of the entries that the server has already applied. */
function logOf(history: Json | undefined, before: Log = []): Log {
  return listOf(history).map(({ epoch, command }, i) => {
    const [entry, old] = [{ term: Number(epoch), text: String(command) }, before[i]]
    return old?.term === entry.term && old.text === entry.text ? old : entry
  })
}

/** A transaction's counter is its position within its epoch. */
function withNext(next: Json | undefined, log: Log = []): Log {
  const { epoch, counter, command } = fieldsOf(next)
  const index = log.filter((entry) => (entry?.term ?? 0) < Number(epoch)).length + Number(counter)
  return log[index - 1]?.committed
    ? log
    : withEntry(log, index, { term: Number(epoch), text: String(command) })
}
