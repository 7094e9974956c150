/** Explains what a prompt accepts besides commands: the cluster's verbs, and its own few words. */

import { ownValue } from '../../base/ownValue.ts'
import { data, type LocalizableText, prose, sentence } from '../../base/text/localizableText.ts'
import { type Line, linesView, plain, toned, type View } from '../../base/views/view.ts'
import type { Session } from '../session.ts'
import { countRows, MAX_ROWS } from './eventRows.ts'
import { formatValue } from './formatBody.ts'
import { ALIASES } from './shortForms.ts'
import {
  findVerb,
  listPositionalFields,
  listReceivers,
  listVerbs,
  type Verb,
  writeExample,
  writeUsage,
} from './verbs.ts'

/** The words that only a prompt has, each with its form and its meaning. */
export const PROMPT_WORDS: { readonly [word: string]: readonly [usage: string, says: LocalizableText] } = {
  send: ['send VERB [VALUE...]', sentence`send a request without running, so that you can step through it`],
  why: ['why [NODE]', sentence`show the messages behind the latest result`],
  undo: ['undo [COUNT]', sentence`take back the last line`],
  reset: ['reset', sentence`start this cluster over`],
  break: ['break [NUMBER]', sentence`list the bugs that you can plant, or plant one`],
  find: ['find', sentence`search for a run that violates a property`],
  replay: ['replay', sentence`go to the end of the counterexample that a search has just found`],
  fix: ['fix', sentence`repeat the run without the planted bugs`],
  leader: ['leader', sentence`say which node leads`],
  status: ['status', sentence`show the state of all nodes`],
}

/** Lists the verbs, or says how a protocol without any starts. */
export function drawVerbs(session: Session): Line[] {
  const verbs = listVerbs(session)
  if (verbs.length === 0)
    return [plain(sentence`Its nodes act by themselves, without requests. Type run, or step.`)]
  const column = Math.max(...verbs.map((verb) => writeUsage(verb).length)) + 2
  const described = verbs.map((verb) => [
    ...toned('code', data(writeUsage(verb).padEnd(column))),
    ...toned('dim', prose(verb.says)),
  ])
  if (countRows(described) < MAX_ROWS) return described
  return [
    toned('code', data(verbs.map(writeUsage).join(' · '))),
    toned('dim', sentence`To have one explained, type: ${`help ${verbs[0]!.name}`}`),
  ]
}

/** Lists what a prompt accepts besides the scenario language. */
export function showOwnWords(session: Session): View {
  const verbs = listVerbs(session).map((verb) => [writeUsage(verb), prose(verb.says)] as const)
  const rows = [...verbs, ...Object.values(PROMPT_WORDS)].map(([usage, says]) => [
    { ...data(usage), tone: 'code' as const },
    says,
  ])
  return { kind: 'table', columns: ['', ''], rows }
}

/** Returns the help on a verb, a word of the prompt or an alias, or null if the word is none of those. */
export function explainWord(session: Session, word: string): View | null {
  const verb = findVerb(session, word)
  if (verb !== undefined) return explainVerb(session, verb)
  const [usage, says] = ownValue(PROMPT_WORDS, word) ?? []
  if (usage !== undefined) return linesView(toned('strong', data(usage)), plain(says!))
  const command = ownValue(ALIASES, word)
  return command === undefined
    ? null
    : linesView(plain(sentence`${word} stands for ${command}. Type: help ${command}`))
}

function explainVerb({ current: run }: Session, verb: Verb): View {
  const positional = listPositionalFields(verb)
  const options = Object.entries(verb.fields).flatMap(([field, value]) =>
    positional.includes(field) ? [] : [`[${field}=${formatValue(value)}]`],
  )
  const receivers = listReceivers(run, verb)
  const example = writeExample(run, verb)
  const receiver =
    receivers.length === 1
      ? sentence`It goes to ${receivers[0]!}, and runs until the reply.`
      : sentence`It goes to the leader, or to the first running node of ${receivers.join(' ')}, and runs until the reply.`
  const examples = [
    example,
    ...(receivers.length > 1 ? [`${example} at ${receivers[1]}`] : []),
    `send ${example}`,
  ]
  return linesView(
    toned(
      'strong',
      data([writeUsage(verb), ...options, ...(receivers.length > 1 ? ['[at NODE]'] : [])].join(' ')),
    ),
    plain(prose(verb.says)),
    plain(receiver),
    [...toned('dim', sentence`For example:`), ...toned('code', data(` ${examples.join(' · ')}`))],
  )
}
