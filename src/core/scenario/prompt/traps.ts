/** Recognizes released lines that don't do what they seem to. They keep their meaning, so a screen can only say so. */

import { ownValue } from '../../base/ownValue.ts'
import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import type { View } from '../../base/views/view.ts'
import type { Envelope } from '../../world/world.ts'
import type { Offer } from '../problem.ts'
import type { Result, Session } from '../session.ts'
import { offerWord } from './offers.ts'
import { REPAIRS } from './shortForms.ts'

export interface Trap {
  readonly notice: LocalizableText
  /** The lines that lead to what was probably meant. */
  readonly offers: readonly Offer[]
  /** The output that the user probably expected. */
  readonly view?: View
}

/** Call it after the command has run. `from` is the number of steps that the run had before. */
export function findTrap(
  session: Session,
  words: readonly string[],
  from: number,
  { warnings = [] }: Result,
): Trap | null {
  const [name = '', first, second] = words
  if (session.run === null) return null
  if (name === 'history' && first === undefined) return explainHistory(session)
  if (name === 'crash') return explainDetector(session)
  if (warnings.length === 0 || second === undefined) return null
  if (name === 'run' && first === 'until') return explainMissedMessage(session, second, from)
  if (name === 'deliver' && first === 'all') {
    const meant = ['deliver every', ...words.slice(2)].join(' ')
    return {
      notice: sentence`That delivered everything. Type undo, and then: ${meant}`,
      offers: [offerWord('undo')],
    }
  }
  const skipped = words.slice(2).filter((word) => session.current.model.cluster.names.includes(word))
  if (['restart', 'pause', 'resume'].includes(name) && skipped.length > 0) {
    const says = sentence`do the same to this node`
    return {
      notice: sentence`${name} took only the first node, and not ${skipped.join(' ')}.`,
      offers: skipped.map((node) => ({ line: `${name} ${node}`, says })),
    }
  }
  const repair = ownValue(REPAIRS, name)
  if (repair === undefined || !/^[\d.]+m?s$/.test(words.at(-1)!)) return null
  const [wait, end] = [`run ${words.at(-1)}`, `${repair} ${first}`]
  return {
    notice: sentence`No time has passed. Type ${wait}, and then: ${end}`,
    offers: [{ line: wait, says: sentence`let time pass` }],
  }
}

function explainHistory(session: Session): Trap | null {
  if (Object.keys(session.world.clients).length === 0) return null
  return {
    view: session.copy().execute('show history').view!,
    notice: sentence`Your run is unchanged, but judge now expects a history that you type in.`,
    offers: [],
  }
}

/** A perfect failure detector hears only of a node that stops in the protocol's own way. */
function explainDetector({ current }: Session): Trap | null {
  if (current.model.params['detector'] !== 'perfect') return null
  return {
    notice: sentence`The other nodes will notice this crash only with detector=timeout.`,
    offers: [{ line: 'detector=timeout', says: sentence`repeat the run with timeouts` }],
  }
}

/** `run until` waits for an output, so it runs past a message of that name. */
function explainMissedMessage({ current: { moments } }: Session, word: string, from: number): Trap | null {
  const isMeant = ({ body }: Envelope): boolean => body.type.toLowerCase() === word.toLowerCase()
  const sentAt = moments.findIndex(({ sent }, i) => i >= from && sent.some(isMeant))
  if (sentAt < 0) return null
  const ids = moments[sentAt]!.sent.filter(isMeant).map(({ id }) => id)
  const arrivedAt = moments.findLastIndex(({ envelope }) => envelope !== null && ids.includes(envelope.id))
  const sent = { line: `goto ${sentAt + 1}`, says: sentence`go back to when ${word} had just been sent` }
  const arrived = { line: `goto ${arrivedAt + 1}`, says: sentence`go back to when ${word} had just arrived` }
  return {
    notice: sentence`run until skips messages. To see ${word} in flight, type ${sent.line}.`,
    offers: arrivedAt < 0 ? [sent] : [sent, arrived],
  }
}
