/** Describes an answer's source as plain data, so that the lines that a step ran can be shown. */
import type { CompiledCode, SourceProbe } from '../compiler/compiledCode.ts'

export interface AnswerSource {
  /** The text of each file, by its path within the answer's folder. */
  readonly files: { readonly [file: string]: string }
  /** Indexed by the numbers that the compiled answer reports. Null for code that the compiler added. */
  readonly probes: readonly (SourceProbe | null)[]
}

/** The probes that one step passed, in the order in which each was first reached. */
export interface Execution {
  readonly probes: readonly number[]
  /** For each of them, the probe that called its function, or -1 in the handler itself. */
  readonly callers: readonly number[]
}

export function describeSource({ sources, probes }: CompiledCode): AnswerSource {
  return { files: sources, probes }
}
