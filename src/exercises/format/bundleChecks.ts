/** Bundles a checks file and its local imports into a single JavaScript module. */
import { basename, dirname } from 'node:path'
import { esbuild } from '../../host/compiler/esbuild.ts'

export interface ChecksBundle {
  readonly code: string
  /** The source map of `code`. */
  readonly map: string
  /** The external modules that `code` requires, including `splitbrain` and `splitbrain/checks`. */
  readonly requires: readonly string[]
  /** The bundled files, relative to the folder of the checks file. */
  readonly inputs: readonly string[]
}

export function bundleChecks(file: string): ChecksBundle {
  const { outputFiles, metafile } = esbuild().buildSync({
    // Use a relative path, because esbuild would treat a `*` in the folder's path as a glob.
    entryPoints: [`./${basename(file)}`],
    bundle: true,
    write: false,
    outfile: 'checks.cjs',
    sourcemap: 'external',
    sourcesContent: false,
    absWorkingDir: dirname(file),
    format: 'cjs',
    platform: 'node',
    target: 'node26',
    packages: 'external',
    external: ['splitbrain', 'splitbrain/checks'],
    // Ignore the course's tsconfig.json. It maps `vitest` to type declarations, which esbuild would then try
    // to bundle.
    tsconfigRaw: {},
    metafile: true,
    logLevel: 'silent',
  })
  const output = (ending: string) => outputFiles.find(({ path }) => path.endsWith(ending))!.text
  const requires = Object.values(metafile.outputs).flatMap(({ imports }) => imports.map(({ path }) => path))
  return { code: output('.cjs'), map: output('.map'), requires, inputs: Object.keys(metafile.inputs) }
}
