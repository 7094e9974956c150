/** Decides from its text whether a notebook's code cell is a scenario or TypeScript. */
import { settingsIn } from '../../../core/scenario/prompt/changeSettings.ts'
import { findVerb } from '../../../core/scenario/prompt/verbs.ts'
import { findCommand, type Session } from '../../../core/scenario/session.ts'
import type { RunCell } from '../../format/lesson.ts'
import { mayBeTypeScript } from '../prompt/typescriptLines.ts'

/** Returns the first line that is neither blank nor a scenario's comment. */
export function findFirstStatement(text: string): string {
  return /^ *[^\s#].*/m.exec(text)?.[0].trim() ?? ''
}

/**
 * The first statement decides, in the prompt's order: a command, a `declared` name, a setting, TypeScript, and any other
 * line of the prompt. Only a `session` with a run knows the settings and the verbs.
 */
export function chooseCellLanguage(
  text: string,
  session: Session,
  declared: readonly string[],
): RunCell['kind'] {
  const line = findFirstStatement(text)
  const [word = ''] = line.split(/\s/, 1)
  if (line === '' || findCommand(session.commands, word) !== undefined) return 'scenario'
  if (declared.includes(/^[\w$]+/.exec(line)?.[0] ?? '')) return 'ts'
  // A verb may be a keyword too, as `delete` is.
  const isVerb = findVerb(session, word) !== undefined && !/[.[(]/.test(line)
  return isVerb || settingsIn(line, session) !== null || !mayBeTypeScript(line) ? 'scenario' : 'ts'
}
