/** Draws the follower's log as its fetches reveal it, beside the records that each leader has served. */
import type { AnswerPicture, Body } from 'splitbrain/checks'
import { committedTo, type Log, listOf, withEntry } from '../shared/pictureParts.ts'

export const picture: AnswerPicture<{ readonly offered: Log; readonly highWatermark: number }> = {
  tip: 'Each of the first three requests elects the next leader, whose log differs from the last one.',
  request: (n) =>
    n < 3 ? { to: 'ctl', body: { type: 'elect', epoch: n } } : { to: 'follower', body: { type: 'read' } },
  memory: { offered: [], highWatermark: 0 },
  received: {
    records: (body, { card }) => ({
      memory: { offered: withRecords(card.log, body), highWatermark: Number(body['highWatermark']) },
    }),
  },
  sent: {
    leader: ({ leader }) => ({ status: `elected ${leader}` }),
    fetch({ epoch, offset }, { card: { log = [], memory } }, leader) {
      const known = Number(offset) > log.length ? memory.offered : log
      return {
        status: `follows ${leader}, epoch ${epoch}`,
        term: Number(epoch),
        log: committedTo(known.slice(0, Number(offset)), memory.highWatermark),
        logStart: 0,
      }
    },
    read_ok: (body) => ({
      log: committedTo(withRecords([], { ...body, offset: 0 }), body['highWatermark']),
      logStart: 0,
    }),
    records: (body, { card }) => ({
      status: `epoch ${body['epoch']}`,
      log: committedTo(withRecords(card.log, body), body['highWatermark']),
      logStart: 0,
    }),
  },
}

function withRecords(before: Log | undefined, { offset, records }: Body): Log {
  return listOf(records).reduce(
    (log: Log, { epoch, value }, i) =>
      withEntry(log, Number(offset) + i + 1, { term: Number(epoch), text: String(value) }),
    before ?? [],
  )
}
