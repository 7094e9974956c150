/** Runs the compiler's passes on JavaScript exactly as it is written, without esbuild. */
import type { CompiledCode } from '../../../src/host/compiler/compiledCode.ts'
import { instrument } from '../../../src/host/compiler/instrument.ts'

/** The `line` of each resulting place is an offset in `code`. Throws if the code is rejected. */
export function instrumentText(code: string, globals: readonly string[], hasProbes = false): CompiledCode {
  const starts = Array.from(code.matchAll(/^/gm), ({ index }) => index)
  const locate = (line: number, column: number) => ({
    file: 'a.js',
    line: starts[line - 1] + column - 1,
    column: 1,
  })
  const result = instrument(
    { code, sources: { 'a.js': code }, locate },
    { kind: 'module', globals, hasProbes },
  )
  if (result.kind === 'problem') throw new Error(result.problem.message)
  return result.program
}
