/** Draws each replica's view, and the commands that it has prepared and executed. */
import type { AnswerPicture, Body, CardChange, SeenStep } from 'splitbrain/checks'
import { submitTo, uncommitted, withEntry } from '../shared/pictureParts.ts'

export const picture: AnswerPicture = {
  request: submitTo('replica'),
  tip: 'Crash the primary and send a request, so that the backups change the view.',
  start: (step) => ({ ...inView(step.card.term ?? 0, step), log: uncommitted(step.card.log) }),
  outputs: {
    execute: ({ index, command }, { card }) => ({
      log: withEntry(card.log, index, {
        ...card.log?.[Number(index) - 1],
        text: String(command ?? 'no-op'),
        committed: true,
      }),
    }),
  },
  sent: {
    prePrepare: proposed,
    prepare: proposed,
    newView: ({ view }, step) => inView(Number(view), step),
    viewChange: ({ view }) => ({
      status: `wants view ${view}`,
      term: Number(view),
      leads: false,
      waits: true,
    }),
  },
}

function inView(view: number, { self, cards }: SeenStep): CardChange {
  const names = Object.keys(cards)
  const leads = names[view % names.length] === self
  return { status: `${leads ? 'primary' : 'backup'}, view ${view}`, term: view, leads, waits: false }
}

function proposed({ view, seq, command }: Body, step: SeenStep): CardChange {
  const { log } = step.card
  const entry = { term: Number(view), text: String(command ?? 'no-op') }
  return {
    ...inView(Number(view), step),
    log: log?.[Number(seq) - 1]?.committed ? log : withEntry(log, seq, entry),
  }
}
