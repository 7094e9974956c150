/**
 * What loading a protocol from source needs from the platform. `#sourcePlatform` is `nodeSourcePlatform.ts` in
 * Node, and `src/web/kernel/browserSourcePlatform.ts` on the website.
 */

import type { CompiledCode } from '../compiler/compiledCode.ts'
import type { Sources } from './compiledModule.ts'

/** One protocol file of an instructor's course, or a notebook's blocks. */
export interface ProtocolCode {
  readonly file: string
  readonly compiled: CompiledCode
  /** Whether the code isn't the course's, but a notebook's or that of `repl FILE`. `file` then has no folder. */
  readonly isDesign: boolean
}

export interface Stripped {
  readonly script: string
  /** Converts a position in `script`, as acorn counts it, to a line of the source. */
  lineOf(position: { readonly line: number; readonly column: number }): number
}

export interface SourcePlatform {
  /** Returns the source of all reference protocols. */
  builtInSources(): Sources
  /** Returns the compiled protocols of the instructor's course, or an empty list for the built-in course. */
  ownProtocols(): readonly ProtocolCode[]
  stripTypes(source: string): Stripped
  /** Evaluates an expression outside the sandbox. Stack traces call it `filename`. */
  evaluate(code: string, filename: string): unknown
}
