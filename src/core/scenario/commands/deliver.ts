/** The `deliver` command, which delivers messages in flight. */
import { sentence } from '../../base/text/localizableText.ts'
import { applyNextDue, dueInOrder } from '../../run/due.ts'
import type { HandlerPath } from '../../world/choice.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import type { Command, Result, Session } from '../session.ts'
import { positional } from '../warnings.ts'
import { countOf, oneOf, setting } from '../words.ts'
import { afterSelector, ambiguityNote, completeMessage, findMessage } from './messages.ts'
import { stepsSince, takeStep } from './note.ts'

const MAX_DELIVERIES = 1000

export const deliver: Command = {
  name: 'deliver',
  usage: 'deliver all | deliver TYPE [NODE [from NODE]] [crash=EFFECTS [disk=N]] [pick=N]',
  says: 'Delivers one message, or all messages until none is in flight. With crash=N, the receiver crashes after N effects of its handler.',
  example: 'deliver prepare rm1 crash=2',
  manualEntries: {
    'crash=EFFECTS':
      'Crashes the receiver after that many sends, outputs and disk operations of its handler.',
    'disk=N': 'Selects which unsynced writes survive that crash, as for `crash`.',
    'pick=N':
      "The option that the handler's `ctx.pick` returns, counted from 0. Repeat it for several calls.",
  },
  shorthands:
    '"deliver 2" selects a message by its number in "show moves", and "deliver TYPE from NODE" by its sender.',
  ignores: (words) => (words[0]?.text === 'all' ? words.slice(1) : afterSelector(positional(words))),
  run(session, words) {
    if (words[0]?.text === 'all') return deliverAll(session)
    const plain = positional(words)
    const message = findMessage(session, plain)
    const others = ambiguityNote(session, plain)
    const handlerPath = readHandlerPath(words.filter((word) => setting(word) !== null))
    return takeStep(session, { kind: 'deliver', parcel: message, ...handlerPath }, words, others)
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
        sentence`after ${MAX_DELIVERIES} deliveries messages are still in flight: these nodes keep responding to each other; deliver them one by one, or use run`,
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
    oneOf({ text: name, column: word.column }, ['crash', 'disk', 'pick'], 'setting')
    if (name === 'pick') handlerPath.picks = [...(handlerPath.picks ?? []), countOf(value)]
    if (name === 'crash') handlerPath.crash = { disk: 0, ...handlerPath.crash, after: countOf(value) }
    if (name === 'disk') handlerPath.crash = { after: 0, ...handlerPath.crash, disk: countOf(value) }
  }
  return handlerPath
}
