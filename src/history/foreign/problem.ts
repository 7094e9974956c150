/** Defines the error thrown for an invalid history file. */
import type { Json } from '../../base/canonical.ts'

/** A parsed value and its location in the file, such as `line 12`. */
export interface Located {
  readonly location: string
  readonly form: Json
}

/** An error in a history file. The message is one sentence that starts with the location. */
export class ForeignProblem extends Error {
  override readonly name = 'ForeignProblem'
}

/** Creates a `ForeignProblem`, collapsing any line breaks in text quoted from the file. */
export function problemAt(location: string, message: string): ForeignProblem {
  return new ForeignProblem(`${location}: ${message}`.replace(/\s+/g, ' '))
}
