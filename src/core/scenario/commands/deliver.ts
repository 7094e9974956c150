/** The `deliver` command, which delivers messages in flight. */
import { sentence } from '../../base/text/localizableText.ts'
import { applyNextDue, dueInOrder } from '../../run/due.ts'
import type { Choice, HandlerPath, Parcel } from '../../world/choice.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command, Result, Session } from '../session.ts'
import { countOf, oneOf, setting, textsOf } from '../words.ts'
import { completeMessage } from './messages.ts'
import { stepsSince } from './note.ts'
import { actOnMessages, SELECTOR_HELP } from './selectMessages.ts'

const MAX_DELIVERIES = 1000
const HANDLER_SETTINGS = ['crash', 'disk', 'pick']

export const deliver: Command = {
  name: 'deliver',
  usage: 'deliver all | deliver MESSAGE [crash=EFFECTS [disk=N]] [pick=N]',
  says: 'Delivers one message, or all messages until none is in flight. With crash=N, the receiver crashes after N effects of its handler.',
  example: 'deliver prepare rm1 crash=2',
  manualEntries: {
    'crash=EFFECTS':
      'Crashes the receiver after that many sends, outputs and disk operations of its handler.',
    'disk=N': 'Selects which unsynced writes survive that crash, as for `crash`.',
    'pick=N':
      "The option that the handler's `ctx.pick` returns, counted from 0. Repeat it for several calls.",
  },
  shorthands: SELECTOR_HELP,
  run(session, words) {
    const isField = (word: Word): boolean =>
      !HANDLER_SETTINGS.includes(setting(word)!.name) &&
      session.world.wire.some(({ body }) => Object.hasOwn(body, setting(word)!.name))
    const others = words.filter((word) => setting(word) !== null && !isField(word))
    const selector = words.filter((word) => !others.includes(word))
    if (/^all(?: messages)?$/.test(textsOf(words).join(' '))) return deliverAll(session)
    const path = readHandlerPath(others)
    const choose = (parcel: Parcel): Choice => ({ kind: 'deliver', parcel, ...path })
    return actOnMessages(session, { name: 'deliver', selector, others, choose })
  },
  complete: (session, before) =>
    before.length === 0 ? ['all', ...completeMessage(session, before)] : completeMessage(session, before),
}

/**
 * Delivers all messages in order of their scheduled delivery times, without firing timers. Messages to a
 * crashed node are lost.
 */
function deliverAll(session: Session): Result {
  const from = session.current.moments.length
  for (let i = 0; session.world.wire.length > 0; i++) {
    if (i === MAX_DELIVERIES)
      throw new ScenarioProblem(
        0,
        sentence`after ${MAX_DELIVERIES} deliveries messages are still in flight: these nodes keep responding to each other; use "deliver every" for those in flight now, or run`,
      )
    const { world } = session
    const messages = dueInOrder(world).filter(({ choice }) => choice.kind !== 'fire')
    const applied = applyNextDue(session.current.model, world, undefined, messages)
    if (applied === null) break
    session.push(applied.world, applied.moment)
  }
  return stepsSince(session, from)
}

/**
 * Parses the settings that control a handler's `ctx.pick` results and crash point, such as `crash=2 disk=1
 * pick=0`.
 */
export function readHandlerPath(words: readonly Word[]): HandlerPath {
  const handlerPath: { picks?: number[]; crash?: { after: number; disk: number } } = {}
  for (const word of words) {
    const { name, value } = setting(word)!
    oneOf({ text: name, column: word.column }, HANDLER_SETTINGS, 'setting')
    if (name === 'pick') handlerPath.picks = [...(handlerPath.picks ?? []), countOf(value)]
    if (name === 'crash') handlerPath.crash = { disk: 0, ...handlerPath.crash, after: countOf(value) }
    if (name === 'disk') handlerPath.crash = { after: 0, ...handlerPath.crash, disk: countOf(value) }
  }
  return handlerPath
}
