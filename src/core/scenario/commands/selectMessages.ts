/** Finds the messages in flight that the arguments of a command such as `drop` describe, and writes such arguments. */

import { findFormerMove, readFormerNumber } from '../../../migrations/scenario/formerNumbers.ts'
import { label, listed, sentence } from '../../base/text/localizableText.ts'
import { type Choice, type Parcel, parcelOf } from '../../world/choice.ts'
import { sameParcel } from '../../world/draft.ts'
import { listBodyWords } from '../../world/faults/armedFaults.ts'
import type { Envelope } from '../../world/world.ts'
import { findNode } from '../nodeNames.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Result, Run, Session } from '../session.ts'
import { endOf, nearest, textsOf } from '../words.ts'
import {
  ambiguityNote,
  fitsLabel,
  formerWordsOf,
  isMoveNumber,
  isPlainSelector,
  matchingMessages,
  moveAt,
  nameOf,
  textOf,
} from './messages.ts'
import { stepsSince, takeStep } from './note.ts'

export const SELECTOR_HELP =
  'MESSAGE is TYPE [to NODE] [from NODE], a route such as n1->n2, a value that it carries, or its number in "messages" or "show moves". If several fit, it is the next to arrive, unless you write "second" or "every".'

const FILLERS = ['next', 'message', 'messages', 'the', 'of', 'all', 'every']
const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth']

/** What some words say about a message. */
export interface Selector {
  sender?: string | undefined
  receiver?: string | undefined
  /** A single node that the words call neither the sender nor the receiver. */
  party?: string | undefined
  /** Counted from 0. */
  ordinal?: number
  readonly terms: Word[]
}

export interface MessageAction {
  readonly name: string
  /** The arguments that select the message, and the others. */
  readonly selector: readonly Word[]
  readonly others?: readonly Word[]
  choose(parcel: Parcel): Choice
}

/** Acts on the message that the words select, or on each after `every`. A number or a label is saved as a lasting name. */
export function actOnMessages(session: Session, action: MessageAction): Result {
  const { name, selector, others = [], choose } = action
  const matches = listSelected(session, name, selector)
  const [first] = matches
  if (first === undefined) throw explainAbsence(session, selector)
  if (selector.some(({ text }) => text === 'every' || text === 'all')) {
    const from = session.current.moments.length
    for (const message of matches) takeStep(session, choose(parcelOf(message)), selector)
    return stepsSince(session, from)
  }
  const isLabel = ({ text }: Word): boolean => !listTerms(session, first).includes(text.toLowerCase())
  const { terms } = parseSelector(session.current, selector)
  const lasting =
    (isNumber(selector) || (terms.some(isLabel) && readFormerNumber(selector[0]!.text) === null)) &&
    [name, writeSelector(session, first), ...textsOf(others)].join(' ')
  const result = takeStep(session, choose(parcelOf(first)), selector, ambiguityNote(session, matches))
  return lasting ? { ...result, commands: [lasting] } : result
}

/** Returns words such as `vote to tm from rm1`, which select the message whatever else is in flight on other links. */
export function writeSelector(session: Session, message: Parcel): string {
  const words = [message.body.type, 'to', message.to, 'from', message.from]
  const place = matchingMessages(session, words).findIndex((one) => sameParcel(one, message))
  return [...(place > 0 ? [ORDINALS[place] ?? `${place + 1}th`] : []), ...words].join(' ')
}

/** Returns the matches in the order of their arrival. Only `deliver` takes a lone node for the receiver. */
export function listSelected(session: Session, name: string, words: readonly Word[]): readonly Envelope[] {
  if (words.length === 0) return []
  const former = readFormerNumber(words[0]!.text)
  const texts = textsOf(words).with(0, former ?? words[0]!.text)
  const plain = isPlainSelector(texts) && !isNumber(words) ? matchingMessages(session, texts) : []
  if (plain.length > 0) return plain
  const inOrder = session.world.wire.toSorted((a, b) => a.dueUs - b.dueUs || a.id - b.id)
  if (former !== null || isNumber(words)) {
    const parcel =
      former === null
        ? requireDelivery(session, words[0]!).parcel
        : findFormerMove(session.world.wire, former, (word) => matchingMessages(session, [word])[0])
    return inOrder.filter((message) => parcel !== undefined && sameParcel(message, parcel))
  }
  const select = (selector: Selector, fits: (message: Envelope) => boolean): Envelope[] => {
    const { sender, receiver, party, ordinal } = selector
    const matches = inOrder.filter(
      (message) =>
        (sender ?? message.from) === message.from &&
        (receiver ?? message.to) === message.to &&
        (party === undefined || party === message.to || (name !== 'deliver' && party === message.from)) &&
        fits(message),
    )
    return ordinal === undefined ? matches : matches.slice(ordinal, ordinal + 1)
  }
  const selector = parseSelector(session.current, words)
  const byData = select(selector, (message) =>
    selector.terms.every(({ text }) => listTerms(session, message).includes(text.toLowerCase())),
  )
  if (byData.length > 0) return byData
  // A label may contain the name of a node, as in `attack signed by c`, so the longest one that fits comes first.
  for (let end = words.length; end > 0; end--) {
    const route = parseSelector(session.current, words.slice(end))
    const fits = (message: Envelope): boolean => fitsLabel(session, message, texts.slice(0, end))
    if (route.terms.length === 0 && inOrder.some(fits)) return select(route, fits)
  }
  return select(selector, (message) => fitsLabel(session, message, textsOf(selector.terms)))
}

export function parseSelector(run: Run, all: readonly Word[]): Selector {
  const words = all.flatMap(splitRoute)
  const findParty = (text = ''): string | undefined =>
    Object.hasOwn(run.worlds.at(-1)!.clients, text)
      ? text
      : /^\d/.test(text)
        ? undefined
        : findNode(run, text)
  const selector: Selector = { terms: [] }
  const unassigned: string[] = []
  const countParties = (): number =>
    [selector.sender, selector.receiver, ...unassigned].filter(Boolean).length
  for (const [i, word] of words.entries()) {
    const [before, { text }, after] = [words[i - 1]?.text, word, words[i + 1]?.text]
    const party = findParty(text)
    const ordinal = /^[1-9]\d*th$/.test(text) ? Number.parseInt(text, 10) - 1 : ORDINALS.indexOf(text)
    if (party !== undefined && before === 'from' && !selector.sender) selector.sender = party
    else if (party !== undefined && before === 'to' && !selector.receiver) selector.receiver = party
    else if (party !== undefined && countParties() < 2) unassigned.push(party)
    else if (ordinal >= 0) selector.ordinal = ordinal
    else if (['from', 'to'].includes(text) ? !findParty(after) : !FILLERS.includes(text))
      selector.terms.push(word)
  }
  const [first, second] = unassigned
  if (second !== undefined) return { ...selector, sender: first, receiver: second }
  if (selector.receiver !== undefined) return { sender: first, ...selector }
  return selector.sender === undefined ? { ...selector, party: first } : { receiver: first, ...selector }
}

/** Reads `n1->n2` as `n1 to n2`. */
function splitRoute({ text, column }: Word): Word[] {
  return Array.from(text.matchAll(/-?>|→|(?:(?!->)[^>→])+/g), (part) => ({
    text: /^(?:-?>|→)$/.test(part[0]) ? 'to' : part[0],
    column: column + part.index,
  }))
}

function isNumber(words: readonly Word[]): boolean {
  return words.length === 1 && isMoveNumber(words[0]!.text)
}

function requireDelivery(session: Session, word: Word): Extract<Choice, { kind: 'deliver' }> {
  const move = moveAt(session, word)
  if (move.kind === 'deliver') return move
  throw new ScenarioProblem(
    word.column,
    sentence`move ${word.text} is a timer, not a message`,
    `fire ${word.text}`,
  )
}

/** Lists the words that name a message by its data. A message to a client is also a `reply`, and one from a client a `request`. */
function listTerms(session: Session, message: Envelope): string[] {
  const { from, to, body } = message
  const { names } = session.current.model.cluster
  const direction = !names.includes(to) ? ['reply', 'response'] : names.includes(from) ? [] : ['request']
  const fields = Object.entries(body).flatMap(([field, value]) => [String(value), `${field}=${value}`])
  const words = [...listBodyWords(body), ...formerWordsOf(session, message)]
  return [...direction, ...fields, ...words].map((term) => term.toLowerCase())
}

function explainAbsence(session: Session, words: readonly Word[]): ScenarioProblem {
  const { wire } = session.world
  const inFlight = wire.map((one) => `${nameOf(session, one)} ${one.to} from ${one.from}`)
  if (words[0] === undefined)
    return new ScenarioProblem(
      endOf(words),
      sentence`expected a message; in flight: ${inFlight.join(', ') || label('nothing')}`,
      inFlight[0] ?? null,
    )
  const wanted = textsOf(words).join(' ')
  const available = wire.map((one) => `${textOf(session, one)} (${one.from} to ${one.to})`)
  return new ScenarioProblem(
    words[0].column,
    available.length === 0
      ? sentence`no message is in flight`
      : sentence`no ${wanted} is in flight; there is ${listed(available)}`,
    nearest(wanted, inFlight),
  )
}
