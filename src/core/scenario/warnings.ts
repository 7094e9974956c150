/** Rejects the words that a command doesn't use, and warns about those that it may have misread. */

import { joined, type Marking, prose, sentence } from '../base/text/localizableText.ts'
import type { Verdict } from '../base/verdict.ts'
import { neverAtRestNotes } from '../run/neverAtRest.ts'
import { markDoubts, type Note } from '../run/passNotes.ts'
import { untriedIn, untriedNotes } from '../run/untriedFaults.ts'
import { ScenarioProblem, type Word } from './problem.ts'
import { setting } from './words.ts'

export interface Warning {
  readonly column: number
  readonly message: string
  /** See `Note`. */
  readonly isAssumption?: true
}

/** Describes which arguments a command uses. */
export interface Grammar {
  /** A one-line syntax summary, such as `crash NODE [process]`. */
  readonly usage: string
  /** Returns how many leading arguments the command uses. A further one is an error. */
  reads?(words: readonly Word[]): number
  /**
   * Returns the arguments that the command doesn't use. Define this instead of `reads` if unused arguments
   * can appear before the end of the line.
   */
  ignores?(words: readonly Word[]): readonly Word[]
  /** Whether the same setting may appear several times, with every occurrence taking effect. */
  readonly repeatsSettings?: true
  /** Whether it gives verdicts, and so accepts `expect=violated`. */
  readonly takesExpectation?: true
}

interface Noted {
  readonly note: string | null
  readonly marking?: Marking | undefined
  readonly warnings?: readonly Warning[]
  readonly found?: readonly Verdict[]
  readonly untested?: readonly Note[]
}

/**
 * Checks a command's arguments and adds any warnings to its result. The text of every warning is also
 * appended to the result's `note`.
 */
export function withWarnings<T extends Noted>(result: T, grammar: Grammar, words: readonly Word[]): T {
  const warnings = [
    ...(grammar.repeatsSettings ? [] : repeatedSettings(words)),
    ...roundedNumbers(words),
    ...(result.warnings ?? []),
  ]
  if (warnings.length === 0) return result
  const notes = [
    ...(result.note === null ? [] : [{ text: result.note, marking: result.marking }]),
    ...warnings.map(({ message }) => prose(message)),
  ]
  const { text, marking } = joined(notes, '; ')
  return { ...result, warnings, note: text, marking }
}

/** Adds a warning for each property that held without being judged, each untried fault, and all else that is untested. */
export function withRestWarnings<T extends Noted>(result: T, ofSteps: readonly Note[]): T {
  const { found = [], untested = [] } = result
  const notes: Note[] = [
    ...ofSteps,
    ...untested,
    ...markDoubts('weak-invariant', ...neverAtRestNotes(found)),
    ...markDoubts('idle-option', ...untriedNotes(found.flatMap(untriedIn))),
  ]
  if (notes.length === 0) return result
  const earlier = result.note === null ? [] : [{ text: result.note, marking: result.marking }]
  const { text, marking } = joined([...earlier, ...notes], '; ')
  const added = notes.map(({ text: message, isAssumption }) => ({
    column: 0,
    message,
    ...(isAssumption && { isAssumption }),
  }))
  const warnings = [...(result.warnings ?? []), ...added]
  return { ...result, warnings, note: text, marking }
}

/** Returns the arguments that aren't settings. */
export function positional(words: readonly Word[]): readonly Word[] {
  return words.filter((word) => setting(word) === null)
}

/** Throws `ScenarioProblem` at the first word that the command wouldn't use. */
export function requireAllWords({ reads, ignores, usage }: Grammar, words: readonly Word[]): void {
  const [unused] = ignores?.(words) ?? words.slice(reads?.(words) ?? words.length)
  if (unused !== undefined) throw surplusProblem(unused, usage)
}

export function surplusProblem({ text, column }: Word, usage: string): ScenarioProblem {
  return new ScenarioProblem(column, sentence`"${text}" is one word too many; the form is ${usage}`)
}

function repeatedSettings(words: readonly Word[]): readonly Warning[] {
  const seen = new Map<string, string>()
  return words.flatMap((word) => {
    // In the `client` command, each request after `then` has its own fields. `pick` may also be repeated,
    // once for each call to `ctx.pick`.
    if (word.text === 'then') seen.clear()
    const name = setting(word)?.name
    if (name === undefined || name === 'pick') return []
    const earlier = seen.get(name) ?? word.text
    seen.set(name, word.text)
    if (earlier === word.text) return []
    return [
      {
        column: word.column,
        message: `${earlier} and ${word.text} conflict, and only one of them is used; remove the other`,
      },
    ]
  })
}

function roundedNumbers(words: readonly Word[]): readonly Warning[] {
  return words
    .map((word) => setting(word)?.value ?? word)
    .filter(({ text }) => /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text)))
    .map(({ text, column }) => ({
      column,
      message: `${text} is too large to be stored exactly; use a smaller number`,
    }))
}
