/** Completes the last word of a line at a prompt, which may also be a verb or a look. */
import type { Session } from '../session.ts'
import { verb } from '../verbs/verbCommands.ts'
import { findVerb, listVerbs } from '../verbs/verbs.ts'

export function completePrompt(session: Session, head: string): readonly string[] {
  const before = head.trimStart().split(/\s+/)
  const typing = before.pop()!
  const matching = (words: readonly string[]): string[] => words.filter((word) => word.startsWith(typing))
  if (before[0] !== undefined)
    return findVerb(session, before[0]) ? matching(verb.complete(session, before)) : session.complete(head)
  const own = session.run === null ? [] : [...listVerbs(session).map(({ name }) => name), 'leader', 'status']
  return [...new Set([...matching(own), ...session.complete(head)])]
}
