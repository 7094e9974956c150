/** Compiles an application and its checks for the sandbox. */
import type { BuildOptions, OnResolveResult, Plugin } from 'esbuild'
import { getGlobals, getModules } from '../../core/app/process/globals.ts'
import { type LocalizableText, sentence } from '../../core/base/text/localizableText.ts'
import { type AnswerFolder, memoryFolder } from '../compiler/answerFolder.ts'
import { bundleFolder } from '../compiler/bundle.ts'
import { readBundle } from '../compiler/compile.ts'
import { type CompileResult, type Rejected, reject } from '../compiler/diagnostic.ts'
import { instrument } from '../compiler/instrument.ts'
import { CANNOT_WAIT } from '../compiler/passes/forbidden.ts'
import { LANGUAGE } from '../sandbox/globals.ts'

const SIMULATED_MODULES: Plugin = {
  name: 'simulated-modules',
  setup(bundle) {
    bundle.onResolve({ filter: /^[^.]/ }, ({ path }) =>
      Object.hasOwn(getModules(), path) ? { path, external: true } : null,
    )
  },
}

interface AppOptions {
  /** The globals that the code may use besides those of the language. Default: all. */
  readonly globals?: readonly string[]
  readonly changes?: BuildOptions
}

/** `files` resolve and load the entry, and whatever it may import besides the simulated modules. */
export async function compileApp(
  folder: AnswerFolder,
  files: readonly Plugin[],
  { globals = Object.keys(getGlobals()), changes }: AppOptions = {},
): Promise<CompileResult> {
  const bundled = await bundleFolder(folder, {
    format: 'iife',
    mainFields: ['module', 'main'],
    supported: {
      'async-await': false,
      'async-generator': false,
      'for-await': false,
      'dynamic-import': false,
    },
    tsconfigRaw: {},
    plugins: [SIMULATED_MODULES, ...files],
    ...changes,
  })
  if (bundled.kind === 'bundled')
    return instrument(readBundle(bundled, folder), {
      kind: 'app',
      globals: [...LANGUAGE, ...globals],
      hasProbes: false,
    })
  return rewordTopLevelAwait(bundled)
}

export function rewordTopLevelAwait(rejected: Rejected): Rejected {
  if (rejected.problem.message !== CANNOT_WAIT.message) return rejected
  return reject({
    message: sentence`this await is outside an async function`.text,
    place: rejected.problem.place,
    next: sentence`make its function async, or move it from the top level into setup`.text,
  })
}

/** Compiles code that imports no files, such as a notebook's block. Its lines are reported as those of `file`. */
export function compileAppText(text: string, file: string): Promise<CompileResult> {
  return compileOneText(text, file, () =>
    refuseImport(
      sentence`a block can't import files or packages`,
      sentence`copy the code into the block, or check it from a .ts file`,
    ),
  )
}

/** `resolveImport` decides about each import that isn't a simulated module. */
export function compileOneText(
  text: string,
  file: string,
  resolveImport: (path: string) => OnResolveResult,
): Promise<CompileResult> {
  const folder = { ...memoryFolder({ 'start.ts': text }), nameOf: () => file }
  const oneText: Plugin = {
    name: 'one-text',
    setup(bundle) {
      bundle.onResolve({ filter: /.*/ }, ({ kind, path }) =>
        kind === 'entry-point' ? { path: folder.entry } : resolveImport(path),
      )
      bundle.onLoad({ filter: /.*/ }, () => ({ contents: text, loader: 'ts' }))
    },
  }
  return compileApp(folder, [oneText])
}

export function refuseImport(
  { text }: LocalizableText,
  advice: LocalizableText,
): Pick<OnResolveResult, 'errors'> {
  return { errors: [{ text, notes: [{ text: advice.text }] }] }
}
