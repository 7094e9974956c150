/** Collects what the reader of a history left out or had to assume, so that a verdict can report it. */
import { byText } from '../../base/canonical.ts'

export class Reading {
  /** For each field that was not read, the kinds of operation that had it. */
  readonly #ignored = new Map<string, Set<string>>()
  readonly #notes = new Map<string, string>()
  /** The kinds of operation for which some record has a value or a result, even a null one. */
  readonly valued = new Set<string>()
  /** Set if some operation names no client, so that nothing is known about its session. */
  anonymousAt: string | null = null

  /** Records a field that was not read, as it is spelled in the file. `f` is the operation that had it. */
  ignore(name: string, f = ''): void {
    this.#ignored.set(name, (this.#ignored.get(name) ?? new Set<string>()).add(f))
  }

  /** Records a sentence for the user. Only the first one on each topic is kept. */
  note(topic: string, sentence: string): void {
    if (!this.#notes.has(topic)) this.#notes.set(topic, sentence)
  }

  get ignoredFields(): readonly string[] {
    return [...this.#ignored.keys()].sort(byText)
  }

  get notes(): readonly string[] {
    return [...this.#notes.values()]
  }

  /** Returns the ignored fields that occur only in operations of the given kinds. */
  ignoredOnlyIn(kinds: readonly string[]): readonly string[] {
    return this.ignoredFields.filter((name) => [...this.#ignored.get(name)!].every((f) => kinds.includes(f)))
  }
}
