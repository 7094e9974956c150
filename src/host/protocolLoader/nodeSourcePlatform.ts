/** Reads, strips and evaluates the source of protocols in Node. */
import { readFileSync } from 'node:fs'
import module from 'node:module'
import { join } from 'node:path'
import process from 'node:process'
import { runInThisContext } from 'node:vm'
import { esbuild } from '../compiler/esbuild.ts'
import { packageRoot } from '../files/packageRoot.ts'
import type { Sources } from './compiledModule.ts'
import { ownProtocols } from './ownProtocols.ts'
import type { SourcePlatform, Stripped } from './sourcePlatform.ts'
import { STRIP_OPTIONS, strippedByEsbuild } from './strippedByEsbuild.ts'

let shipped: Sources | undefined

export const sourcePlatform: SourcePlatform = {
  builtInSources() {
    shipped ??= JSON.parse(
      readFileSync(join(packageRoot(), '.build', 'protocolSources.json'), 'utf8'),
    ) as Sources
    return shipped
  },
  ownProtocols,
  stripTypes,
  evaluate: (code, filename) => runInThisContext(code, { filename }),
}

/**
 * Node strips types faster than esbuild. If it fails, esbuild either locates the syntax error
 * or compiles the construct that Node doesn't support, such as an enum.
 */
function stripTypes(source: string): Stripped {
  // The function announces that it is experimental, which is of no use to a learner.
  const { emitWarning } = process
  process.emitWarning = () => {}
  try {
    return { script: module.stripTypeScriptTypes(source), lineOf: ({ line }) => line }
  } catch {
    return stripWithEsbuild(source)
  } finally {
    process.emitWarning = emitWarning
  }
}

export function stripWithEsbuild(source: string): Stripped {
  return strippedByEsbuild(esbuild().transformSync(source, STRIP_OPTIONS))
}
