/** Converts the errors that a command throws into errors that point to the offending word in the line. */

import { ValueProblem } from '../base/canonical.ts'
import { sentence } from '../base/text/localizableText.ts'
import { lookalikeIn, lookalikeRemedy, lookalikeSentence, lookalikeText } from '../base/text/lookalike.ts'
import { UnknownName } from '../base/unknownName.ts'
import { HistoryProblem } from '../history/history.ts'
import { ProtocolMistake } from '../world/protocolMistake.ts'
import { ProblemInProtocol, ScenarioProblem, type Word } from './problem.ts'
import { nearest, normalizeQuotes } from './words.ts'

/** Thrown for a line whose first word means nothing here. */
export class UnknownLine extends ScenarioProblem {}

export function unknownCommand({ text, column }: Word, names: readonly string[]): ScenarioProblem {
  if (text === 'servers')
    return new ScenarioProblem(
      column,
      'real servers start only in "splitbrain repl", or on the first line of a lab cell or a file for "splitbrain run"',
    )
  const message = sentence`no command is called "${text}"; type help for all of them`
  return new UnknownLine(column, message, nearest(text, names))
}

/**
 * Converts an error caused by the line's arguments to a `ScenarioProblem`. Returns any other error unchanged.
 */
export function locatedError(error: unknown, line: string, command: Word, words: readonly Word[]): unknown {
  if (error instanceof ScenarioProblem) return lookalikeProblem(line) ?? error
  if (error instanceof ProtocolMistake) return new ProblemInProtocol(command.column, error.message)
  if (error instanceof UnknownName)
    return new ScenarioProblem(columnOf(error.word, words), error.message, nearest(error.word, error.known))
  if (error instanceof RangeError || error instanceof HistoryProblem || ValueProblem.is(error))
    return new ScenarioProblem((words[0] ?? command).column, error.message)
  return error
}

/**
 * Returns an error if a failed line contains a Unicode lookalike character, since that is the most likely
 * cause of the failure. Otherwise returns null.
 */
function lookalikeProblem(line: string): ScenarioProblem | null {
  const outsideQuotes = normalizeQuotes(line)
    .replace(/(^|\s)#.*$/, '')
    .replace(/"[^"]*"/g, (text) => ' '.repeat(text.length))
    // Curly apostrophes are ordinary characters in a scenario, so don't report them.
    .replace(/[\u2018-\u201b]/g, ' ')
  const found = lookalikeIn(outsideQuotes)
  if (found === null) return null
  return found.plain === ''
    ? new ScenarioProblem(found.at, `${lookalikeText(found)}: ${lookalikeRemedy(found)}`)
    : new ScenarioProblem(found.at, lookalikeSentence(found), found.plain)
}

/**
 * Returns the column of `name` among the words, where it appears alone or as the name of a setting. Falls
 * back to the column of the first word.
 */
function columnOf(name: string, words: readonly Word[]): number {
  for (const { text, column } of words) {
    const [before = ''] = text.split('=')
    const at = before === name ? 0 : before.endsWith(`.${name}`) ? before.length - name.length : -1
    if (at >= 0) return column + at
  }
  return words[0]?.column ?? 0
}
