/** Parses the command line, runs the command and maps its errors to exit codes. */

import { Command, CommanderError, type HelpConfiguration } from 'commander'
import { currentLanguage, say, t } from '../src/core/base/text/language.ts'
import { lineText } from '../src/core/base/views/view.ts'
import { safeText } from '../src/core/draw/wrap.ts'
import { nearest } from '../src/core/scenario/words.ts'
import { ProtocolMistake } from '../src/core/world/protocolMistake.ts'
import { ExerciseProblem } from '../src/exercises/format/exerciseFolders.ts'
import { CourseFileProblem } from '../src/host/files/courseFiles.ts'
import { WorkspaceProblem } from '../src/host/files/fileErrors.ts'
import { programName } from '../src/host/files/programName.ts'
import { QueueProblem } from '../src/host/queue/queueProblem.ts'
import type { MachineProblem } from '../src/host/sandbox/machineProblem.ts'
import { CourseProblem } from '../src/lessons/format/course/courseFolder.ts'
import { type CliCommand, EXIT, type Io } from './commands/command.ts'
import { InvalidFiles, NoVerdict, UsageProblem } from './errors.ts'
import { machineProblemOf } from './limits/machineProblemOf.ts'
import { paint, type Theme } from './terminal/theme.ts'

/** The flags accepted by every command. */
export interface GlobalFlags {
  readonly workspace: string | undefined
  /** A course folder or package name, or undefined to use the workspace's course. */
  readonly course?: string | undefined
  /** Whether to skip loading the workspace's course, which may no longer exist. */
  readonly choosesCourse?: boolean
  readonly skipsProtocols?: boolean
  readonly language?: string | undefined
  /** Whether the command works on the original text, whatever the language. */
  readonly readsOriginal?: boolean
  readonly plain: boolean
  readonly ascii: boolean
}

export interface Program {
  readonly version: string
  /** Lazy command loaders, keyed by command name. */
  readonly commands: { readonly [name: string]: () => Promise<CliCommand> }
  /** Creates a command's `Io` from the global flags. */
  io(flags: GlobalFlags): Io | Promise<Io>
  /** Selects the language for the help, or for an error that comes before `io` could. Never rejects. */
  chooseLanguage?(flags: Partial<GlobalFlags>): Promise<void>
  /** Whether to print a stack trace for internal errors. */
  readonly debug: boolean
  /** The colors of the help. Default: none. */
  readonly theme?: Theme
  out: Io['out']
  err(text: string): void
}

/** Runs one command line and returns the exit code. Never throws. */
export async function runProgram(program: Program, words: readonly string[]): Promise<number> {
  let code: number = EXIT.good
  try {
    const isHelp = firstWord(words) === 'help' || words.some(isHelpFlag)
    if (isHelp) await program.chooseLanguage?.(flagsIn(words))
    if (isHelp && (await listCommands(program, words))) return code
    const commands = await Promise.all(
      commandsToLoad(program, words).map((name) => program.commands[name]!()),
    )
    const help = currentLanguage() === 'en' ? {} : (await import('./translatedHelp.ts')).translatedHelp()
    await buildParser(program, commands, help, (exit) => {
      code = exit
    }).parseAsync([...words], { from: 'user' })
    return code
  } catch (error) {
    return await exitFor(error, program, words)
  }
}

/** Prints the list of commands that a request for help names. Returns false if it names anything else. */
async function listCommands({ commands, theme, out }: Program, words: readonly string[]): Promise<boolean> {
  const named = namedCommand(words)
  if (named !== undefined && Object.hasOwn(commands, named)) return false
  const { helpPage } = await import('./helpPages.ts')
  const asksForList = words.some(isHelpFlag) || named === 'help'
  const lines =
    (await helpPage(commands, OPTIONS, words.includes('--all') ? '--all' : named)) ??
    (asksForList ? await helpPage(commands, OPTIONS, undefined) : null)
  for (const line of lines ?? []) out(`${theme ? paint(line, theme) : lineText(line)}\n`, 'verbatim')
  return lines !== null
}

/** Returns the names of the commands to load: the one being run, or all of them for `help` and unknown names. */
function commandsToLoad(program: Program, words: readonly string[]): readonly string[] {
  const first = firstWord(words)
  if (first === undefined) return [DEFAULT_COMMAND]
  const names = Object.keys(program.commands)
  return names.includes(first) ? [first] : names
}

/** Returns the command that a command line runs, or asks about with `help`. */
function namedCommand(words: readonly string[]): string | undefined {
  const first = firstWord(words)
  return first === 'help' ? firstWord(words.slice(words.indexOf(first) + 1)) : first
}

/** The flags of every command. */
const OPTIONS: readonly (readonly [flags: string, says: string])[] = [
  [
    '--workspace <folder>',
    'the folder for your answers and progress (default: the one set by init, or ~/splitbrain)',
  ],
  [
    '--course <folder>',
    'a custom course, as a folder or a package (default: the course set in your workspace)',
  ],
  ['--language <tag>', 'the language for this command: en or zh-CN. The language command keeps one'],
  ['--plain', 'print plain text instead of the full-screen interface'],
  ['--ascii', 'draw with ASCII only'],
  ['-V, --version', 'print the version'],
]

/** The commands for authors and graders, whose files and reports must not depend on a preference. */
const READ_ORIGINAL = ['audit', 'claims', 'class', 'grade', 'handout', 'new', 'translate', 'worker']

/** The command that runs when none is given. */
const DEFAULT_COMMAND = 'start'

function firstWord(words: readonly string[]): string | undefined {
  return words.find(
    (word, i) => !word.startsWith('-') && !['--workspace', '--course', '--language'].includes(words[i - 1]!),
  )
}

function isHelpFlag(word: string): boolean {
  return word === '-h' || word === '--help'
}

/** Reads the flags that decide the language from a command line that may not parse. */
function flagsIn(words: readonly string[]): Partial<GlobalFlags> {
  const split = words.flatMap((word) => /^(--\w+)=(.*)/.exec(word)?.slice(1) ?? word)
  const given = (flag: string): string | undefined => split.findLast((_, i) => split[i - 1] === flag)
  return { workspace: given('--workspace'), course: given('--course'), language: given('--language') }
}

function buildParser(
  program: Program,
  commands: readonly CliCommand[],
  help: HelpConfiguration,
  exit: (code: number) => void,
): Command {
  const root = new Command(programName())
    .helpCommand('help [command]')
    .exitOverride()
    .showHelpAfterError(false)
    .configureOutput({ writeOut: program.out, writeErr: () => {}, outputError: () => {} })
  for (const [flags] of OPTIONS)
    if (flags.endsWith('--version')) root.version(program.version, flags)
    else root.option(flags)
  for (const command of commands) {
    const words = new Command(command.usage.split(' ')[0])
      .description(command.says)
      .configureHelp(help)
      .exitOverride()
      .helpOption('-h, --help', 'print this help')
      .configureOutput({ writeOut: program.out, writeErr: () => {}, outputError: () => {} })
    for (const part of command.usage.split(' ').slice(1)) words.argument(part)
    for (const [flags, says] of command.options ?? [])
      if (command.listOptions?.includes(flags.split(' ')[0]!))
        words.option(flags, says, (value, earlier?: string) =>
          earlier === undefined ? value : `${earlier},${value}`,
        )
      else words.option(flags, says)
    const count = command.usage.split(' ').length - 1
    words.action(async (...args: unknown[]) => {
      const options = words.optsWithGlobals()
      const given = args.slice(0, count).flat() as (string | undefined)[]
      const usage = command.usage.split(' ').slice(1)
      requireNames([
        ...[...root.options, ...words.options].map(
          (option) => [option.flags, options[option.attributeName()]] as const,
        ),
        ...given.map((word, i) => [usage[i] ?? '', word] as const),
      ])
      const io = await program.io({
        workspace: options['workspace'],
        course: options['course'],
        choosesCourse: command.choosesCourse?.(given) ?? false,
        skipsProtocols: command.skipsProtocols ?? false,
        language: options['language'],
        readsOriginal: READ_ORIGINAL.includes(words.name()),
        plain: options['plain'] === true,
        ascii: options['ascii'] === true,
      })
      exit(await command.run(io, given, options))
    })
    root.addCommand(words, { isDefault: command.usage === DEFAULT_COMMAND })
  }
  return root
}

/**
 * Throws `UsageProblem` if a file or folder argument is empty. An empty path would resolve to the working
 * directory, but it is usually the result of an unset shell variable.
 */
function requireNames(given: readonly (readonly [usage: string, value: unknown])[]): void {
  const empty = given.find(
    ([usage, value]) => value === '' && /[<[](?:folder|file|path|name)[>\]]/.test(usage),
  )
  if (empty !== undefined)
    throw new UsageProblem(`${empty[0]} is empty`, 'if you used a shell variable, check that it is set')
}

/** Prints the error with a suggested next step and returns the matching exit code. */
export async function exitFor(error: unknown, program: Program, words: readonly string[]): Promise<number> {
  const report = (message: string, next: string | null): void => {
    program.err(`splitbrain: ${safeText(say(message))}\n`)
    if (next !== null) program.err(`${safeText(next === stackOf(error) ? next : say(next))}\n`)
  }
  if (error instanceof CommanderError) return commanderExit(error, program, words, report)
  if (error instanceof UsageProblem || error instanceof WorkspaceProblem || error instanceof QueueProblem) {
    report(error.message, error.next)
    return EXIT.usage
  }
  if (error instanceof NoVerdict) {
    report(error.message, error.next)
    return EXIT.gaveUp
  }
  if (error instanceof ProtocolMistake) {
    report(error.message, null)
    return EXIT.invalid
  }
  if (error instanceof InvalidFiles) {
    for (const problem of error.problems) report(problem, null)
    return EXIT.invalid
  }
  if (
    error instanceof ExerciseProblem ||
    error instanceof CourseProblem ||
    error instanceof CourseFileProblem
  ) {
    report(error.message, error.next)
    return EXIT.invalid
  }
  const trouble = machineProblemOf(error)
  if (trouble !== null) {
    report(trouble.message, trouble.next)
    return exitOfTrouble(trouble)
  }
  const says = error instanceof Error ? error.message : String(error)
  const missingPackage = /Cannot find (?:module|package) '(esbuild|vitest)/.exec(says)?.[1]
  if (missingPackage !== undefined) {
    const next = 'install the optional dependencies: npm install --include=optional'
    report(`this command needs ${missingPackage}, which was left out when splitbrain was installed`, next)
    return EXIT.usage
  }
  report(
    `this is our bug, not yours: ${says.split('\n')[0]}`,
    program.debug
      ? stackOf(error)
      : 'Please report it, with the steps that led to it. Set SPLITBRAIN_DEBUG=1 for a stack trace.',
  )
  return EXIT.bug
}

/** Once a course's code has been loaded, the sandbox empties `stack`, and gives it only to the host. */
function stackOf(error: unknown): string {
  const { getStackString } = globalThis as { getStackString?: (error: Error) => string }
  return error instanceof Error ? error.stack || (getStackString?.(error) ?? '') : ''
}

export function exitOfTrouble({ kind }: MachineProblem): number {
  return kind === 'setup' ? EXIT.usage : EXIT.gaveUp
}

async function commanderExit(
  error: CommanderError,
  program: Program,
  words: readonly string[],
  report: (message: string, next: string | null) => void,
): Promise<number> {
  if (error.exitCode === 0) return EXIT.good
  await program.chooseLanguage?.(flagsIn(words))
  const names = Object.keys(program.commands)
  const first = namedCommand(words)
  if (first !== undefined && !names.includes(first)) {
    const near = nearest(first, names)
    report(
      `there is no command "${first}"`,
      near === null ? `${programName()} --help lists the commands` : `did you mean: ${programName()} ${near}`,
    )
    return EXIT.usage
  }
  const command = first === undefined ? undefined : await program.commands[first]!()
  const message = error.message.replace(/^error: /, '').split('\n')[0]!
  const option = /unknown option '([^'=]+)/.exec(message)?.[1] ?? ''
  const next = command?.foreignOptions?.[option]
  report(sayParserError(message), next ?? `usage: ${programName()} ${command?.usage ?? '[command]'}`)
  return EXIT.usage
}

/** Translates the messages that Commander builds. */
function sayParserError(message: string): string {
  const [, name = ''] = /'(.*)'/.exec(message) ?? []
  if (message.startsWith('unknown option')) return t("unknown option '{name}'", { name })
  if (message.startsWith('missing required')) return t("missing required argument '{name}'", { name })
  if (message.endsWith('argument missing')) return t("option '{name}' argument missing", { name })
  const isExcess = message.startsWith('too many arguments') && currentLanguage() !== 'en'
  return isExcess ? t('too many arguments') : message
}
