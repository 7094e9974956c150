/**
 * Reads the first word of a line, which decides what the line is. Nothing is executed. The order is a command, a setting,
 * a verb, a command that yields to verbs, an alias, and a look.
 */
import { currentCommand } from '../../migrations/scenario/formerWords.ts'
import type { Word } from './problem.ts'
import { setting, splitWords } from './words.ts'

/** Says which lines a command reads. `Context` is the session. */
export interface Naming<Context> {
  readonly name: string
  /** Other first words. Only a word with one plain meaning belongs here; any other is a keyword in `candidates.ts`. */
  readonly aliases?: readonly string[]
  /** Set if a protocol's verb or a TypeScript variable of the same name comes first, as it does before every alias. */
  readonly yields?: true
  /** Set instead for a form that has no keyword, such as a verb. Its command gets the whole line as its arguments. */
  accepts?(context: Context, words: readonly Word[]): boolean
}

type Named = Pick<Naming<never>, 'name' | 'aliases' | 'yields' | 'accepts'>

export interface Statement<C> {
  readonly command: C
  /** The word that has selected the command. */
  readonly keyword: Word
  readonly args: readonly Word[]
}

/** Returns null if the line is empty, or if no command reads it. */
export function selectCommand<Context, C extends Naming<Context>>(
  context: Context & { readonly commands: readonly C[] },
  line: string,
): Statement<C> | null {
  const { commands } = context
  const typed = splitWords(line)
  const fixed = findFixedCommand(commands, typed[0]?.text.replace(/;+$/, '') ?? '')
  // In the arguments of these commands, a question mark may be part of a value or a label.
  const words = fixed && setting(typed.at(-1)!) ? typed : withoutEnding(typed, fixed ? /;+$/ : /[?;]+$/)
  const [keyword, ...args] = words
  if (keyword === undefined) return null
  if (fixed) return { command: fixed, keyword, args }
  const findForm = (yields: true | undefined): C | undefined =>
    commands.find((one) => one.yields === yields && one.accepts?.(context, words))
  const command =
    findForm(undefined) ?? findCommandOrAlias(commands, keyword.text.toLowerCase()) ?? findForm(true)
  return command ? { command, keyword, args: command.accepts ? words : args } : null
}

export function findCommand<C extends Named>(commands: readonly C[], name: string): C | undefined {
  // Commands are the same in every language, but a learner who is stuck may not know that yet.
  const meant = name === '帮助' ? 'help' : currentCommand(name)
  return commands.find((command) => command.name === meant && command.accepts === undefined)
}

/** Finds a command whose name nothing can hide. */
export function findFixedCommand<C extends Named>(commands: readonly C[], name: string): C | undefined {
  const command = findCommand(commands, name)
  return command?.yields ? undefined : command
}

export function findCommandOrAlias<C extends Named>(commands: readonly C[], word: string): C | undefined {
  return findCommand(commands, word) ?? commands.find(({ aliases }) => aliases?.includes(word))
}

/** Leaves out the forms that have no keyword. */
export function listNamedCommands<C extends Named>(commands: readonly C[]): C[] {
  return commands.filter(({ accepts }) => accepts === undefined)
}

function withoutEnding(words: readonly Word[], ending: RegExp): readonly Word[] {
  const last = words.at(-1)
  if (last === undefined || !ending.test(last.text)) return words
  return words.with(-1, { ...last, text: last.text.replace(ending, '') }).filter(({ text }) => text !== '')
}
