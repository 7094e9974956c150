/** Loads esbuild on first use, so that standalone protocol tests don't need it. */
import { nodeModule } from '../sandbox/nodeModule.ts'

type Esbuild = typeof import('esbuild')

let provided: Esbuild | null = null
let hasExitHook = false

/** Supplies the compiler in a browser, where it is an initialized esbuild-wasm and has no synchronous calls. */
export function provideEsbuild(library: Esbuild): void {
  provided = library
}

export function esbuild(): Esbuild {
  if (provided !== null) return provided
  if (nodeModule === undefined) throw new Error('the compiler has not been loaded')
  const library: Esbuild = nodeModule('node:module').createRequire(import.meta.url)('esbuild')
  // Stop esbuild on exit. Otherwise an interrupted build would print its stack traces after this program has
  // quit.
  if (!hasExitHook) process.once('exit', library.stop)
  hasExitHook = true
  return library
}
