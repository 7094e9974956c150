/** Finds the files that a protocol or a checks file needs in order to run. */
import { basename, dirname, resolve } from 'node:path'
import { attempt } from '../../../src/core/base/errors.ts'
import { esbuild } from '../../../src/host/compiler/esbuild.ts'
import { importedFiles } from '../exercises/importedFiles.ts'

/**
 * Returns the paths of `file` and of all that it imports, directly or not. Unlike the `places` of a compiled protocol,
 * these include data, and files that only re-export. If it doesn't compile, every import that it mentions counts.
 */
export function bundledFiles(file: string): readonly string[] {
  return attempt(() => compilerInputs(file), null) ?? importedFiles(file)
}

/** The options follow those of `compileFolder`, so that both see the same imports. */
function compilerInputs(file: string): readonly string[] {
  const { metafile } = esbuild().buildSync({
    absWorkingDir: dirname(file),
    entryPoints: [`./${basename(file)}`],
    outfile: 'unused.cjs',
    bundle: true,
    write: false,
    metafile: true,
    packages: 'external',
    preserveSymlinks: true,
    resolveExtensions: ['.ts', '.js', '.json'],
    loader: { '.js': 'ts', '.cjs': 'ts', '.mjs': 'ts' },
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  })
  // An input's name ends with its import attributes, such as `with { type: 'json' }`.
  return Object.keys(metafile.inputs).map((name) => resolve(dirname(file), name.replace(/ with \{.*\}$/, '')))
}
