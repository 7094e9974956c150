/** Defines how the compiler reports an error in a user's code. It returns the first one, and throws none. */
import type { CompiledCode, Place } from './compiledCode.ts'

export interface Diagnostic {
  readonly message: string
  /** Null if the error concerns a whole file. */
  readonly place: Place | null
  /** Advice on how to fix it. */
  readonly next: string
}

export interface Rejected {
  readonly kind: 'problem'
  readonly problem: Diagnostic
}

export type CompileResult = { readonly kind: 'compiled'; readonly program: CompiledCode } | Rejected

export const CORRECT_LINE = 'correct this line and save'

export function reject(problem: Diagnostic): Rejected {
  return { kind: 'problem', problem }
}
