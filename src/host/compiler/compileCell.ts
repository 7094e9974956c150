/** Compiles a cell of TypeScript, or a line typed at a prompt. */
import type { TransformResult } from 'esbuild'
import { lookalikeInError, lookalikeText } from '../../core/base/text/lookalike.ts'
import { NAMES } from '../sandbox/globals.ts'
import { firstError } from './bundle.ts'
import type { Place } from './compiledCode.ts'
import { type CompileResult, reject } from './diagnostic.ts'
import { esbuild } from './esbuild.ts'
import { instrument } from './instrument.ts'
import { readSourceMap } from './readSourceMap.ts'

const FILE = 'cell'

/**
 * Compiles one or more lines. `declared` lists the names from earlier lines, which shadow built-in names.
 * Top-level declarations become properties of the scope, so a later line can redeclare them or assign to a
 * `const`. If the last statement is an expression, its value is the result.
 */
export async function compileCell(source: string, declared: readonly string[] = []): Promise<CompileResult> {
  // At a prompt, `{ a: 1 }` almost always means an object literal and not a block.
  if (source.trimStart().startsWith('{')) {
    const asValue = await compileAs('expression', source, declared)
    if (asValue.kind === 'compiled') return asValue
  }
  return compileAs('statements', source, declared)
}

async function compileAs(
  form: 'expression' | 'statements',
  source: string,
  declared: readonly string[],
): Promise<CompileResult> {
  const text = form === 'expression' ? `(${source.trimEnd().replace(/;$/, '')}\n)` : source
  const locateInSource = (line: number, column: number): Place => ({
    file: FILE,
    line,
    column: form === 'expression' && line === 1 ? Math.max(1, column - 1) : column,
  })
  let stripped: TransformResult
  try {
    stripped = await esbuild().transform(text, {
      loader: 'ts',
      target: 'es2023',
      sourcemap: 'external',
      logLevel: 'silent',
      tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    })
  } catch (error) {
    const first = firstError(error)
    if (first === null) throw error
    const { line, column } = first.location ?? { line: 1, column: 0 }
    const sign = lookalikeInError(first.text)
    return reject({
      message: sign === null ? plainMessage(first.text) : lookalikeText(sign),
      place: locateInSource(line, column + 1),
      next: 'correct it and press Enter',
    })
  }
  const findOriginal = readSourceMap(stripped.map)
  const locate = (line: number, column: number): Place | null => {
    const found = findOriginal(line, column)
    return found && locateInSource(found.line, found.column)
  }
  const hidden = new Set([...declared, 'module', 'exports', 'require'])
  return instrument(
    { code: stripped.code, sources: { [FILE]: source }, locate },
    { kind: 'cell', globals: NAMES.filter((name) => !hidden.has(name)), hasProbes: false },
  )
}

/** Rewords esbuild's "end of file" message, which makes no sense at a prompt. */
function plainMessage(message: string): string {
  return message === 'Unexpected end of file' ? 'something is missing at the end' : message
}
