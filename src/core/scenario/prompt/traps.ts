/** Recognizes the valid lines that are easily misread, so that a prompt can say so. */

import { type LocalizableText, sentence } from '../../base/text/localizableText.ts'
import type { View } from '../../base/views/view.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Envelope } from '../../world/world.ts'
import { listUnpromised } from '../faultModel.ts'
import type { Offer } from '../problem.ts'
import type { Result, Session } from '../session.ts'

/** A few first options in a row could be chance. */
const MIN_PICKS = 10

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
  result: Result,
): Trap | null {
  const [name = '', first, second] = words
  if (session.run === null) return null
  if (name === 'history' && first === undefined) return explainHistory(session)
  if (name === 'byzantine' && second === undefined) return explainHonesty(first!)
  if (name === 'check' && first === undefined) return explainUnpromised(session, result)
  if (name === 'crash') return explainDetector(session)
  const isMissed = name === 'run' && first === 'until' && second !== undefined && result.warnings?.length
  if (isMissed) return explainMissedMessage(session, second, from)
  return name === 'run' && !result.warnings && !words.includes('pick=random')
    ? explainPicks(session, from)
    : null
}

/** With only first options, a node that picks a random peer never reaches the others. */
function explainPicks({ current: { moments } }: Session, from: number): Trap | null {
  const picking = moments.slice(from).filter(({ arities }) => arities.some((options) => options > 1))
  return picking.length < MIN_PICKS
    ? null
    : {
        notice: sentence`Every random choice took its first option. To draw them, add pick=random.`,
        offers: [],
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

/** The full check also judges the properties that only show what a protocol can't do. */
function explainUnpromised({ current }: Session, { verdicts, view }: Result): Trap | null {
  const examples = current.model.properties.filter(({ judge }) => judge.kind === 'sometimes')
  const unpromised = [...listUnpromised(current.model), ...examples.map(({ name }) => name)]
  const names = verdicts.flatMap(({ property, kind }) =>
    kind === 'broken' && unpromised.includes(property) ? property : [],
  )
  if (names.length === 0) return null
  return {
    view: view!,
    notice: sentence`This protocol doesn't promise ${names.join(', ')}.`,
    offers: [{ line: 'check quick', says: sentence`judge only what it promises` }],
  }
}

function explainHonesty(node: string): Trap {
  return {
    notice: sentence`It tells the truth until you choose a lie, such as: byzantine ${node} equivocate`,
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
  if (sentAt < 0) return explainUnknownOutput(moments, word)
  const ids = moments[sentAt]!.sent.filter(isMeant).map(({ id }) => id)
  const arrivedAt = moments.findLastIndex(({ envelope }) => envelope !== null && ids.includes(envelope.id))
  const sent = { line: `goto ${sentAt + 1}`, says: sentence`go back to when ${word} had just been sent` }
  const arrived = { line: `goto ${arrivedAt + 1}`, says: sentence`go back to when ${word} had just arrived` }
  return {
    notice: sentence`run until skips messages. To see ${word} in flight, type ${sent.line}.`,
    offers: arrivedAt < 0 ? [sent] : [sent, arrived],
  }
}

function explainUnknownOutput(moments: readonly StepRecord[], word: string): Trap | null {
  const reported = [...new Set(moments.flatMap(({ outputs }) => outputs.map(({ body }) => body.type)))]
  if (reported.length === 0 || reported.includes(word) || word.includes('=')) return null
  return {
    notice: sentence`run until waits for what a node reports, such as ${reported.join(', ')}.`,
    offers: [
      { line: 'undo', says: sentence`take back the last line` },
      { line: 'check quick', says: sentence`judge the run as it is now` },
    ],
  }
}
