/** Completes the last word of a line at a prompt, which may begin with a command, a verb or one of the prompt's own words. */
import { ownValue } from '../../base/ownValue.ts'
import { findCommand, type Session } from '../session.ts'
import { PROMPT_WORDS } from './promptHelp.ts'
import { ALIASES } from './shortForms.ts'
import { findVerb, listReceivers, listVerbs } from './verbs.ts'

export function completePrompt(session: Session, head: string): readonly string[] {
  const before = head.trimStart().split(/\s+/)
  const typing = before.pop()!
  const [first = ''] = before
  const command = findVerb(session, first) === undefined ? ownValue(ALIASES, first) : undefined
  const released = session.complete(command === undefined ? head : head.replace(first, command))
  const own = listOwnWords(session, before).filter((word) => word.startsWith(typing))
  return [...new Set([...own, ...released])]
}

function listOwnWords(session: Session, before: readonly string[]): readonly string[] {
  const { run } = session
  if (run === null) return []
  const verbs = listVerbs(session).map(({ name }) => name)
  const [first, second = ''] = before
  if (first === undefined || (first === 'help' && before.length === 1))
    return [...verbs, ...Object.keys(PROMPT_WORDS)]
  if (findCommand(session.commands, first) !== undefined) return []
  if (first === 'why') return run.model.cluster.names
  if (first === 'send' && before.length === 1) return verbs
  const verb = findVerb(session, first === 'send' ? second : first)
  if (verb === undefined) return []
  return before.at(-1) === 'at'
    ? listReceivers(run, verb)
    : Object.keys(verb.fields).map((field) => `${field}=`)
}
