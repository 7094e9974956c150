/** The line that begins with one of the protocol's verbs, and `send`, which doesn't wait for the reply. */
import { sentence } from '../../base/text/localizableText.ts'
import { linesView } from '../../base/views/view.ts'
import { ScenarioProblem, type Word } from '../problem.ts'
import { type Command, NOTHING, type Result, type Session } from '../session.ts'
import { endOf, oneOf } from '../words.ts'
import { describeCall, describeEnding } from './describeCall.ts'
import { makeCall } from './makeCall.ts'
import { isCall, parseCall } from './parseCall.ts'
import { findVerb, listReceivers, listVerbs } from './verbs.ts'

export const verb: Command = {
  name: 'VERB',
  usage: '[NODE] VERB [VALUE | FIELD=VALUE]... [at NODE]',
  says: "Sends one of the protocol's requests, and runs the cluster until the reply arrives.",
  example: 'begin t1',
  accepts: isCall,
  run: (session, words) => call(session, words, false),
  complete(session, before) {
    const named = findVerb(session, before[0] ?? '')
    if (named === undefined) return []
    return before.at(-1) === 'at'
      ? listReceivers(session.current, named)
      : Object.keys(named.fields).map((field) => `${field}=`)
  },
}

export const send: Command = {
  name: 'send',
  yields: true,
  usage: 'send VERB [VALUE...]',
  says: 'Sends a request without running, so that you can step through it.',
  example: 'send begin t1',
  run(session, words) {
    const { program } = session.current.origin
    if (isCall(session, words)) return call(session, words, true)
    const names = listVerbs(session).map(({ name }) => name)
    if (names.length > 0) oneOf(words[0], names, 'request', endOf(words) || 'send '.length)
    throw new ScenarioProblem(0, sentence`${program} takes no requests`)
  },
  complete: (session, before) =>
    before.length === 0 ? listVerbs(session).map(({ name }) => name) : verb.complete(session, before),
}

/** A file prints the reply, and a prompt also the messages that led to it. */
function call(session: Session, words: readonly Word[], isSendOnly: boolean): Result {
  const parsed = parseCall(session, words, isSendOnly)
  const from = session.current.moments.length
  const outcome = makeCall(session, parsed)
  const { notices, ending } = describeEnding(session.current, parsed, outcome)
  return {
    ...NOTHING,
    view: isSendOnly ? null : linesView(...notices, ...ending),
    describe: () => linesView(...describeCall(session.current, from, outcome, { notices, ending })),
  }
}
