/** Decides from its text whether a line at a prompt, or a notebook's code cell, is a scenario or TypeScript. */
import { findFixedCommand, selectCommand } from '../../../core/scenario/selectCommand.ts'
import type { Command, Session } from '../../../core/scenario/session.ts'
import type { RunCell } from '../../format/lesson.ts'
import { mayBeTypeScript } from '../prompt/typescriptLines.ts'

/** Returns the first line that is neither blank nor a scenario's comment. */
export function findFirstStatement(text: string): string {
  return /^ *[^\s#].*/m.exec(text)?.[0].trim() ?? ''
}

/** The first statement decides. Only a `session` with a run knows the settings and the verbs. */
export function chooseCellLanguage(
  text: string,
  session: Session,
  declared: readonly string[],
): RunCell['kind'] {
  return chooseLineLanguage(findFirstStatement(text), session, (name) => declared.includes(name))
}

/** The order is a command that nothing can hide, a name that TypeScript `declares`, the rest of the language, and TypeScript. */
export function chooseLineLanguage(
  line: string,
  session: Session,
  declares: (name: string) => boolean,
): RunCell['kind'] {
  const [, word = '', name = ''] = /^\s*(([\w$]*)[^\s#]*)/.exec(line)!
  if (word === '' || findFixedCommand(session.commands, word) !== undefined) return 'scenario'
  if (declares(name)) return 'ts'
  if (!mayBeTypeScript(line)) return 'scenario'
  const command = selectCommand<Session, Command>(session, line)?.command
  // A verb may be a keyword too, as `delete` is, and `nodes` or `n1.log` is a value as well as a look.
  const isCode =
    command?.name === 'LOOK'
      ? !line.trim().endsWith('?')
      : command?.name !== 'NAME=VALUE' && /^\s*\w+\s*[=([]|^\s*delete\s+\w+[.[]/.test(line)
  return command === undefined || isCode ? 'ts' : 'scenario'
}
