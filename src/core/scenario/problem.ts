/** Defines the error type for invalid scenario lines. */
import { joined, type LocalizableText, type Marking } from '../base/text/localizableText.ts'

/** A word of a scenario line and its 0-based column. */
export interface Word {
  readonly text: string
  readonly column: number
}

/** A line that a prompt proposes. It runs as it stands. */
export interface Offer {
  readonly line: string
  readonly says: LocalizableText
}

/** Thrown for an invalid line. Carries the column of the error and an optional suggestion. */
export class ScenarioProblem extends Error {
  override readonly name = 'ScenarioProblem'
  /** The parts of the message. */
  readonly marking: Marking | undefined
  /** The lines to try instead. Only a prompt sets them. */
  offers: readonly Offer[] = []
  constructor(
    readonly column: number,
    message: string | LocalizableText,
    /** A suggested replacement, or null. */
    readonly suggestion: string | null = null,
    /** The message without its long list of valid words, or null if it has no such list. */
    readonly headline: string | null = null,
  ) {
    super(typeof message === 'string' ? message : message.text)
    this.marking = typeof message === 'string' ? undefined : message.marking
  }
}

/** Thrown for a valid line that can't run because of a `ProtocolMistake`. */
export class ProblemInProtocol extends ScenarioProblem {}

/** Prefixes an error with the name of the offending setting, for output that doesn't show the line itself. */
export function problemWithSetting(
  line: string,
  {
    column,
    message: text,
    marking,
    suggestion,
  }: Pick<ScenarioProblem, 'column' | 'message' | 'suggestion'> & Pick<LocalizableText, 'marking'>,
): ScenarioProblem {
  const message = { text, marking }
  const name = /(?:^|\s)([\w.-]+)="?$/.exec(line.slice(0, column))?.[1]
  if (name === undefined) return new ScenarioProblem(column, message, suggestion)
  return new ScenarioProblem(column, joined([name, message], ': '), suggestion && `${name}=${suggestion}`)
}
