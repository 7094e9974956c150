/** The commands that inject a fault into one message: `drop`, `dup`, `delay` and `corrupt`. */
import { sentence } from '../../base/text/localizableText.ts'
import type { Choice, MessageHarm, MessageTrigger, Parcel } from '../../world/choice.ts'
import { bodyFields, changedBody, completeMessage } from '../commands/messages.ts'
import { takeStep } from '../commands/note.ts'
import {
  actOnMessages,
  listSelected,
  type MessageAction,
  parseSelector,
  SELECTOR_HELP,
} from '../commands/selectMessages.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command, Result, Session } from '../session.ts'
import { positional } from '../warnings.ts'
import { endOf, isTime, joinUnits, listOrNone, microsOf, setting } from '../words.ts'
import { slow } from './linkFaults.ts'
import { requireMessageWord } from './messageWords.ts'

export const drop: Command = {
  name: 'drop',
  aliases: ['lose'],
  usage: 'drop MESSAGE',
  says: 'Drops a message. If none of that kind is in flight, it is the next one to be sent.',
  example: 'drop decision rm2',
  shorthands: SELECTOR_HELP,
  run: (session, selector) => harmMessage(session, { name: 'drop', selector }),
  complete: completeMessage,
}

export const dup: Command = {
  name: 'dup',
  aliases: ['duplicate'],
  usage: 'dup MESSAGE',
  says: 'Duplicates a message, now or once it is sent.',
  example: 'dup prepare rm1',
  shorthands: SELECTOR_HELP,
  run: (session, selector) => harmMessage(session, { name: 'dup', selector }, { kind: 'duplicate' }),
  complete: completeMessage,
}

export const delay: Command = {
  name: 'delay',
  usage: 'delay MESSAGE [by] TIME',
  says: 'Delays one message, now or once it is sent. With only a node or a route, it does what slow does.',
  example: 'delay prepare rm2 by 50ms',
  shorthands: SELECTOR_HELP,
  run(session, all, keyword) {
    const words = joinUnits(all)
    const by = words.findIndex(({ text }) => text === 'by')
    const time = by < 0 ? words.findLast(isTime) : words[by + 1]
    if (time === undefined)
      throw new ScenarioProblem(endOf(words), 'expected "by" and a time, such as: by 50ms', 'by')
    const byUs = microsOf(time)
    const others = words.filter((word, i) => i === by || word === time)
    const selector = words.filter((word) => !others.includes(word))
    const links = readLinks(session, selector)
    if (links !== null) return slow.run(session, [...links, time], keyword)
    return harmMessage(session, { name: 'delay', selector, others }, { kind: 'delay', byUs })
  },
  complete: (session, before) => [...completeMessage(session, before), ...(before.length > 1 ? ['by'] : [])],
}

export const corrupt: Command = {
  name: 'corrupt',
  usage: 'corrupt MESSAGE field=VALUE...',
  says: 'Changes fields of a message in flight.',
  example: 'corrupt vote tm yes=false',
  shorthands: SELECTOR_HELP,
  run(session, words) {
    const others = words.filter((word) => setting(word) !== null)
    const choose = (parcel: Parcel): Choice => {
      if (others.length > 0)
        return {
          kind: 'corrupt',
          parcel,
          into: changedBody(
            parcel.body,
            others.map((word) => setting(word)!),
          ),
        }
      throw new ScenarioProblem(
        endOf(words),
        sentence`expected a field to change; ${parcel.body.type} has ${listOrNone(bodyFields(parcel.body))}`,
      )
    }
    return actOnMessages(session, { name: 'corrupt', selector: positional(words), others, choose })
  },
  complete: (session, before) => [
    ...completeMessage(session, before),
    ...(before.length > 0 && session.run !== null
      ? session.world.wire
          .filter((e) => e.body.type === before[0])
          .flatMap((e) => bodyFields(e.body).map((field) => `${field}=`))
      : []),
  ],
}

/** Returns the arguments for `slow` if the words name nodes, but no message. */
function readLinks({ current }: Session, words: readonly Word[]): Word[] | null {
  const { sender, receiver, party, ordinal, terms } = parseSelector(current, words)
  const nodes = [sender, receiver, party].filter((name) => name !== undefined)
  const isOne = ordinal !== undefined || words.some(({ text }) => text === 'next' || text === 'message')
  const isNodes = nodes.length > 0 && nodes.every((name) => current.model.cluster.names.includes(name))
  if (isOne || !isNodes || terms.some(({ text }) => text !== 'link')) return null
  const texts = party === undefined ? [sender ?? 'all', '>', receiver ?? 'all'] : [party]
  return texts.map((text) => ({ text, column: words[0]!.column }))
}

/** Without `harm`, the message is lost. */
function harmMessage(session: Session, action: Omit<MessageAction, 'choose'>, harm?: MessageHarm): Result {
  const { name, selector } = action
  const trigger =
    listSelected(session, name, selector).length === 0 ? readFutureMessage(session, selector) : null
  if (trigger !== null)
    return takeStep(session, { kind: 'arm', fault: null, trigger, forUs: 0, ...(harm && { harm }) }, selector)
  return actOnMessages(session, {
    ...action,
    choose: (parcel) => ({ ...(harm ?? { kind: 'drop' }), parcel }),
  })
}

/**
 * Returns null unless the words name one future message. Without `next`, a mere route may mean a lasting fault, and a type
 * that is in flight elsewhere may come with the wrong node.
 */
function readFutureMessage(session: Session, words: readonly Word[]): MessageTrigger | null {
  const {
    sender = null,
    receiver = null,
    party = null,
    ordinal,
    terms,
  } = parseSelector(session.current, words)
  const has = (word: string): boolean => words.some(({ text }) => text === word)
  const isMany = has('all') || has('every') || has('messages')
  if (terms.length > 1 || ordinal !== undefined || isMany || /^\d/.test(terms[0]?.text ?? '')) return null
  if (!has('next') && (terms.length === 0 || listSelected(session, 'drop', terms).length > 0)) return null
  const word = terms[0] === undefined ? null : requireMessageWord(session, terms[0])
  return { when: 'after', word, node: party, from: sender, to: receiver }
}
