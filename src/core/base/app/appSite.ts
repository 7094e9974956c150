/** The compiler's description, for the checker, of a statement or a call in an application's own code. */
import type { SourceLine } from '../sourceLine.ts'

export interface AppSite extends SourceLine {
  /** The variables and the strings that it mentions, outside any nested statement or function. */
  readonly names: readonly string[]
  readonly strings: readonly string[]
  /** Set for a statement that awaits, outside a `catch`: the first site of its function. */
  readonly awaitsIn?: number
  /** Set for a comparison with a literal `undefined`. */
  readonly testsPresence?: boolean
}
