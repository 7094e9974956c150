/** Compiles an application and its checks for the sandbox. */
import type { Plugin } from 'esbuild'
import { getGlobals, getModules } from '../../core/app/process/globals.ts'
import { sentence } from '../../core/base/worded.ts'
import { type AnswerFolder, memoryFolder } from '../compiler/answerFolder.ts'
import { bundleFolder } from '../compiler/bundle.ts'
import { readBundle } from '../compiler/compile.ts'
import { type CompileResult, reject } from '../compiler/diagnostic.ts'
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

/** `files` resolves and loads the entry, and whatever it may import besides the simulated modules. */
export async function compileApp(folder: AnswerFolder, files: Plugin): Promise<CompileResult> {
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
    plugins: [SIMULATED_MODULES, files],
  })
  if (bundled.kind === 'bundled') {
    const globals = [...LANGUAGE, ...Object.keys(getGlobals())]
    return instrument(readBundle(bundled, folder), { kind: 'app', globals, hasProbes: false })
  }
  if (bundled.problem.message !== CANNOT_WAIT.message) return bundled
  return reject({
    message: sentence`this await is outside an async function`.text,
    place: bundled.problem.place,
    next: sentence`make its function async, or move it from the top level into setup`.text,
  })
}

/** Compiles code that imports no files, such as a notebook's block. Its lines are reported as those of `file`. */
export function compileAppText(text: string, file: string): Promise<CompileResult> {
  const folder = { ...memoryFolder({ 'start.ts': text }), nameOf: () => file }
  const refusal = {
    text: sentence`a block can't import files or packages`.text,
    notes: [{ text: sentence`copy the code into the block, or check it from a .ts file`.text }],
  }
  return compileApp(folder, {
    name: 'one-text',
    setup(bundle) {
      bundle.onResolve({ filter: /.*/ }, ({ kind }) =>
        kind === 'entry-point' ? { path: folder.entry } : { errors: [refusal] },
      )
      bundle.onLoad({ filter: /.*/ }, () => ({ contents: text, loader: 'ts' }))
    },
  })
}
