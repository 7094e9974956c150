/** Parses and runs scenarios and collects their output. */

import type { AppResult } from '../base/app/appResult.ts'
import { inEnglish } from '../base/text/language.ts'
import type { View } from '../base/views/view.ts'
import { viewText } from '../draw/text.ts'
import { ScenarioProblem } from './problem.ts'
import { releaseOf, SEPARATOR, separatorLine } from './recording/separator.ts'
import type { Result, Session } from './session.ts'
import type { Warning } from './warnings.ts'

/** Thrown for an invalid scenario line. Includes the line number. */
export class LineProblem extends Error {
  override readonly name = 'LineProblem'
  constructor(
    readonly line: number,
    readonly text: string,
    readonly problem: ScenarioProblem,
  ) {
    super(explainProblem(text, problem))
  }
}

export interface Played {
  readonly views: readonly View[]
  readonly verdicts: Result['verdicts']
  /** Set by `playRequiring` if a required event didn't occur. */
  readonly absent?: AbsentEvents
  /** Set by a TypeScript cell that has any. */
  readonly findings?: CellFindings
  /** Set by a `ts app` block. */
  readonly checks?: readonly AppResult[]
}

/** The output of a TypeScript cell that a test must not overlook. */
export interface CellFindings {
  /** The first `console.assert` that failed. */
  readonly failedAssertion: string | null
  readonly warnings: readonly string[]
}

/** The required events that didn't occur, and the types of those that did. */
export interface AbsentEvents {
  readonly events: readonly string[]
  readonly instead: readonly string[]
}

/**
 * Executes lines in order, calling `onLine` before each, `onWarning` for each warning, and `onLasting` with the lasting
 * form of a line that has a number or a label. Throws `LineProblem` at the first invalid line.
 */
export function play(
  session: Session,
  lines: readonly { readonly text: string; readonly line: number }[],
  onLine: (line: number) => void = () => {},
  onWarning: (line: number, warning: Warning) => void = () => {},
  onLasting: (line: number, lasting: string) => void = () => {},
): Played {
  const views: View[] = []
  const verdicts: Result['verdicts'][number][] = []
  session.batch(() => {
    for (const { text, line } of lines) {
      onLine(line)
      try {
        const stepsBefore = session.run?.moments.length ?? 0
        const result = session.execute(text)
        if (result.view !== null) views.push(result.view)
        verdicts.push(...result.verdicts)
        const lasting = findLastingForm(text, result)
        if (lasting !== null) onLasting(line, lasting)
        for (const warning of result.warnings ?? []) onWarning(line, warning)
        // Scenario output omits the notes that report handler exceptions, so report the exception as a
        // warning.
        const threw = session.run?.moments.slice(stepsBefore).find((step) => step.threw !== null)?.threw
        if (threw) onWarning(line, { column: 0, message: threw.message })
      } catch (error) {
        if (error instanceof ScenarioProblem) throw new LineProblem(line, text, error)
        throw error
      }
    }
  })
  return { views, verdicts }
}

/** Returns the line with lasting words in place of a number from a menu or a label, or null if it has neither. */
export function findLastingForm(line: string, { command, commands = [] }: Result): string | null {
  const [lasting = null] = commands
  return command?.name !== 'undo' &&
    commands.length === 1 &&
    command?.effect === 'changes' &&
    lasting !== line.trim()
    ? lasting
    : null
}

/** Renders views for a golden file: 80 columns, no color, and a blank line between views. */
export function goldenText(views: readonly View[]): string {
  return inEnglish(() => views.map((view) => viewText(view)).join('\n\n'))
}

/** Formats an error as the offending line, a caret under the error, the message and any suggestion. */
export function explainProblem(text: string, problem: ScenarioProblem): string {
  const advice = problem.suggestion === null ? '' : ` Try: ${problem.suggestion}`
  return `${text}\n${' '.repeat(problem.column)}^ ${problem.message}.${advice}`
}

/** Splits a scenario file into its commands and the expected output, which follows a `----` line. */
export function parseScenario(source: string): {
  commands: { text: string; line: number }[]
  expected: string | null
  /** The release that recorded the output, if the separator names one. */
  release?: string
} {
  const lines = source.replace(/\r\n?/g, '\n').split('\n')
  const separator = lines.findIndex((line) => SEPARATOR.test(line))
  const head = separator < 0 ? lines : lines.slice(0, separator)
  const commands = head
    .map((text, i) => ({ text, line: i + 1 }))
    .filter(({ text }) => text.trim() !== '' && !text.trim().startsWith('#'))
  const expected =
    separator < 0
      ? null
      : lines
          .slice(separator + 1)
          .map((line) => line.trimEnd())
          .join('\n')
          .trimEnd()
  const release = releaseOf(lines[separator] ?? '')
  return { commands, expected, ...(release && { release }) }
}

/**
 * Returns the scenario file `source` with its expected output replaced by `output`. Preserves the file's line
 * endings.
 */
export function withExpected(source: string, output: string, isBuiltIn = false): string {
  const lines = source.replace(/\r\n?/g, '\n').replace(/\n$/, '').split('\n')
  const separator = lines.findIndex((line) => SEPARATOR.test(line))
  const head = separator < 0 ? lines : lines.slice(0, separator)
  const text = `${[...head, separatorLine(isBuiltIn), output].join('\n').trimEnd()}\n`
  return source.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text
}
