/** Compiles a file of checks into a function that evaluates its modules afresh. Packages load only once. */
import { readFileSync } from 'node:fs'
import { createRequire, SourceMap, type SourceMapping } from 'node:module'
import { basename, dirname } from 'node:path'
import { compileFunction } from 'node:vm'
import type { Plugin } from 'esbuild'
import { API } from '../../../core/app/process/globals.ts'
import type { PlacedText } from '../../../core/base/app/appResult.ts'
import { attempt } from '../../../core/base/errors.ts'
import { joined, prose, sentence } from '../../../core/base/text/localizableText.ts'
import { refuseImport, rewordTopLevelAwait } from '../../../host/app/compileApp.ts'
import { bundleFolder } from '../../../host/compiler/bundle.ts'
import { diskFolder } from '../../../host/compiler/compileAnswer.ts'
import type { Sources } from '../runtime/stack.ts'

/** A `.ts` file, or a block of a notebook. */
export interface CheckSource {
  /** An absolute path. Imports are resolved from there. */
  readonly path: string
  readonly text: string
  /** A block's lines are reported under this name, and it can't import files. */
  readonly blockName?: string
}

export interface CompiledFile {
  /** The name under which the entry's lines are reported. */
  readonly name: string
  readonly sources: Sources
  /** `modules` replace the packages of their names. */
  evaluate(api: Record<string, unknown>, modules: (name: string) => unknown): void
}

/** The name of the compiled code in a stack. */
const BUNDLE = 'splitbrain-checks.cjs'
const API_NAMES = Object.keys(API)

/** Bundles the file with its relative imports, without running it. A compile error is returned, not thrown. */
export async function compileForNode({
  path,
  text,
  blockName,
}: CheckSource): Promise<CompiledFile | PlacedText> {
  const folder = diskFolder(path)
  const entry: Plugin = {
    name: 'entry',
    setup(bundle) {
      bundle.onResolve({ filter: /.*/ }, ({ kind, path: imported }) => {
        if (kind === 'entry-point') return { path }
        if (blockName === undefined || !imported.startsWith('.')) return null
        return refuseImport(
          sentence`a block can't import files or packages`,
          sentence`copy the code into the block, or check it from a .ts file`,
        )
      })
      bundle.onLoad({ filter: /.*/ }, (loaded) =>
        loaded.path === path ? { contents: text, loader: 'ts' } : null,
      )
    },
  }
  const bundled = await bundleFolder(folder, {
    platform: 'node',
    packages: 'external',
    tsconfigRaw: {},
    supported: { 'dynamic-import': false },
    banner: { js: "'use strict';" },
    plugins: [entry],
  })
  const name = blockName ?? basename(path)
  if (bundled.kind === 'problem') {
    const { message, next, place } = rewordTopLevelAwait(bundled).problem
    const file = place?.file === basename(path) ? name : place?.file
    return {
      text: joined([prose(message), prose(next)], '; '),
      place: place && { file: file!, line: place.line },
    }
  }

  const map = new SourceMap(JSON.parse(bundled.map))
  const sources: Sources = {
    locate({ file, line, column }) {
      const found = file === BUNDLE ? map.findEntry(line - 1, column - 1) : {}
      if (!('originalSource' in found)) return null
      const { originalSource, originalLine } = found as SourceMapping
      const source = decodeURIComponent(originalSource)
      return { file: source === basename(path) ? name : source, line: originalLine + 1 }
    },
    read: (file) =>
      file === name ? text : attempt(() => readFileSync(`${dirname(path)}/${file}`, 'utf8'), ''),
  }
  // The code is a function of its own, so that it may declare any name of the API.
  const run = compileFunction(`return function (module, exports, require) {${bundled.code}\n}`, API_NAMES, {
    filename: BUNDLE,
  })
  const requirePackage = createRequire(path)
  return {
    name,
    sources,
    evaluate(api, modules) {
      const module = { exports: {} }
      const require = (imported: string): unknown => modules(imported) ?? requirePackage(imported)
      run(...API_NAMES.map((one) => api[one]))(module, module.exports, require)
    },
  }
}
