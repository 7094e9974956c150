/** The command interface, exit codes and output helpers shared by all commands. */

import { say } from '../../src/core/base/text/language.ts'
import { type Line, lineText, plain, toned } from '../../src/core/base/views/view.ts'
import { escapeJsonControls } from '../../src/core/draw/controlCharacters.ts'
import { spokenLine } from '../../src/core/draw/spokenText.ts'
import { cutLine, padLine, textWidth } from '../../src/core/draw/wrap.ts'
import { UsageProblem } from '../errors.ts'
import { paint, type Theme } from '../terminal/theme.ts'

export const EXIT = {
  good: 0,
  /** A check or a property failed. */
  failed: 1,
  usage: 2,
  /** An input file, such as a lesson, history or trace, is invalid. */
  invalid: 3,
  gaveUp: 4,
  /** A bug in splitbrain. */
  bug: 70,
  /** The terminal was closed. */
  hungUp: 129,
  interrupted: 130,
  /** The output was closed, and the input went on. */
  brokenPipe: 141,
  terminated: 143,
} as const

/** The verdict on a property, or on an answer. */
type VerdictKind = 'held' | 'broken' | 'passed' | 'failed' | 'error' | 'gaveUp'

/** Returns the exit code for some verdicts. A failure takes precedence over an inconclusive result. */
export function exitForVerdicts(kinds: readonly VerdictKind[]): number {
  if (kinds.some((kind) => kind === 'broken' || kind === 'failed' || kind === 'error')) return EXIT.failed
  return kinds.includes('gaveUp') ? EXIT.gaveUp : EXIT.good
}

/** Returns the lowest code of a failure, so that a wrong verdict is never reported as inconclusive. */
export function combineExitCodes(codes: readonly number[]): number {
  const failures = codes.filter((code) => code !== EXIT.good)
  return failures.length > 0 ? Math.min(...failures) : EXIT.good
}

/** The input, output and environment available to a command. */
export interface Io {
  /**
   * Writes data to standard output. Use `err` for messages, which it translates. Both methods strip control characters unless
   * `mode` is `verbatim`, which is needed for the styled text that `paint` returns.
   */
  out(text: string, mode?: 'verbatim'): void
  err(text: string, mode?: 'verbatim'): void
  /** The terminal width, or 80 if it is unknown. */
  readonly columns: number
  readonly theme: Theme
  /**
   * Whether the interactive UI can be used. It requires both input and output to be terminals, and is
   * disabled when plain output is requested.
   */
  readonly interactive: boolean
  readonly ascii: boolean
  /** Whether output goes to a screen reader, in which case diagrams are rendered as sentences. */
  readonly aloud: boolean
  /** Version information for bug reports, such as `splitbrain 0.1.0, Node 24.1.0, linux`. */
  readonly versions: string
  /**
   * The workspace folder, or undefined to use the default. For an instructor's course, this is a subfolder of
   * `workspaceRoot`. Reading this property throws `WorkspaceProblem` if the folder no longer exists.
   */
  readonly workspace: string | undefined
  /** The top-level workspace folder, which contains the folders of all courses. */
  readonly workspaceRoot: string | undefined
  /** The default data folder for a node that `serve` runs, or null if none is configured. */
  readonly nodeDisk: string | null
  /** Reads all of standard input. */
  read(): string
  /** Returns the file's text, or a one-sentence reason why it cannot be read. A missing file is not `isUnreadable`. */
  readFile(
    file: string,
  ):
    | { readonly text: string }
    | { readonly problem: string; readonly isUnreadable?: boolean; readonly isFolder?: boolean }
  /** Writes a file, creating its folder if needed. Throws `UsageProblem` on failure. */
  writeFile(file: string, text: string | Uint8Array): void
  /** Removes the file that `writeFile` would replace, unless it is a device. Throws `UsageProblem` on failure. */
  removeFile(file: string): void
  /** Throws `UsageProblem` if `writeFile` would fail, so that commands can fail early. Writes nothing. */
  requireWritable(file: string): void
  /**
   * Sets the handler for the first Ctrl-C. If the handler returns true, the program keeps running so that it
   * can report a partial result.
   */
  onInterrupt(stop: (() => boolean) | null): void
  /** Lets a closed pipe end the program at once. Only a command whose exit code is no verdict may call this. */
  endWithOutput(): void
  /** Runs long synchronous work, during which Ctrl-C exits immediately without any cleanup. */
  compute<T>(work: () => T): T
  /**
   * Yields each input line. Both Esc and Ctrl-C call `stop`. If `stop` returns false, Ctrl-C also exits the
   * program.
   */
  lines(
    prompt: string,
    complete: (line: string) => readonly string[],
    stop?: () => boolean,
    typed?: PromptHistory,
  ): AsyncIterable<string>
}

/** Previously entered lines, oldest first. In a terminal, the arrow keys recall them. */
export interface PromptHistory {
  readonly history: readonly string[]
  remember(line: string): void
}

/** A subcommand of `splitbrain`. */
export interface CliCommand {
  /** The synopsis shown in the help, such as `check <exercise> [file]`. */
  readonly usage: string
  /** The description shown in the command's own help. */
  readonly says: string
  /** A short description for the command list. Defaults to `says`. */
  readonly summary?: string
  /** The command's flags, such as `--seed <n>`, each with its help text. */
  readonly options?: readonly (readonly [flags: string, says: string])[]
  /** The flags that can be repeated, such as `--exercise`. Their values are joined with commas. */
  readonly listOptions?: readonly string[]
  /**
   * Returns true if the command selects or creates a course. In that case, the workspace's own course is not
   * loaded.
   */
  choosesCourse?(words: readonly (string | undefined)[]): boolean
  /** Whether the course's protocols are left unloaded, so that the command can survive their mistakes. */
  readonly skipsProtocols?: boolean
  /** Advice for users who pass a flag from another tool, keyed by that flag. */
  readonly foreignOptions?: { readonly [flag: string]: string }
  /** Runs the command and returns its exit code. `words` holds the positional arguments in `usage` order. */
  run(io: Io, words: readonly (string | undefined)[], options: Options): number | Promise<number>
}

/** Lazy loaders by the name of the command. */
export type Commands = { readonly [name: string]: () => Promise<CliCommand> }

export interface Options {
  readonly [flag: string]: string | boolean | undefined
}

/** Returns the value of a flag, given its declaration, such as `--may-crash <nodes>`. */
export function optionValue(options: Options, flags: string): Options[string] {
  const name = /--([a-z-]+)/.exec(flags)![1]!
  return options[name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())]
}

/** Returns a file's text. Throws `UsageProblem`, with the advice `next`, if it can't be read. */
export function requireText(io: Io, file: string, next: string): string {
  const read = io.readFile(file)
  if ('problem' in read) throw new UsageProblem(read.problem, next)
  return read.text
}

/** Writes to standard output if `file` is null or `-`. Otherwise, writes the file and says what it wrote. */
export function writeOutput(io: Io, file: string | null, text: string, what: (file: string) => string): void {
  if (file === null || file === '-') return io.out(text)
  io.writeFile(file, text)
  io.err(`wrote ${what(file)}\n`)
}

/** Prints a message for a person, in their language. */
export function tell(io: Io, text: string): void {
  io.out(text.replace(/.+/g, sayAligned))
}

/** Returns a dim line in the reader's language, such as a label and a command. */
export function dimLine(text: string): Line {
  return toned('dim', sayAligned(text))
}

/** Keeps the second column of a translated line where it was. */
function sayAligned(english: string): string {
  const [text, firstColumn] = [say(english), /^ *\S.*? {2,}/]
  const width = text === english ? undefined : firstColumn.exec(english)?.[0].length
  return width === undefined
    ? text
    : text.replace(firstColumn, (cell) => lineText(padLine(plain(`${cell.trimEnd()}  `), width)))
}

/** Prints lines in the terminal's color theme, without trailing whitespace. */
export function print(io: Io, lines: readonly Line[]): void {
  const spoken = io.aloud ? lines.map(spokenLine) : lines
  io.out(spoken.map((line) => `${paint(trimEnd(line), io.theme, io.ascii)}\n`).join(''), 'verbatim')
}

export function printJson(io: Io, value: { readonly [name: string]: unknown }): void {
  const text = JSON.stringify({ schemaVersion: 1, ...value }, null, 2)
  io.out(`${escapeJsonControls(text)}
`)
}

/** Returns a signal that the first Ctrl-C aborts. The program keeps running until the command ends. */
export function interruptSignal(io: Io): AbortSignal {
  const stop = new AbortController()
  io.onInterrupt(() => {
    stop.abort()
    return true
  })
  return stop.signal
}

function trimEnd(line: Line): Line {
  const length = lineText(line).trimEnd().length
  let at = 0
  return line.flatMap((span) => {
    const text = span.text.slice(0, Math.max(0, length - at))
    at += span.text.length
    return text === '' ? [] : [{ ...span, text }]
  })
}

/** Pads cells so that the columns line up. All rows must have the same number of cells. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => textWidth(row[i] ?? ''))))
  return rows.map((row) =>
    row
      .map((cell, i) => cell + ' '.repeat(widths[i]! - textWidth(cell)))
      .join('  ')
      .trimEnd(),
  )
}

/** Aligns the columns, and cuts each row to the terminal's width. */
export function alignedLines(io: Io, rows: readonly (readonly string[])[]): Line[] {
  return alignColumns(rows).map((row) => cutLine(plain(row), io.columns))
}
