/** Starts esbuild-wasm in a worker, so that the sandbox compiles code there exactly as it does in the terminal. */
import * as library from 'esbuild-wasm'
import { provideEsbuild } from '../../host/compiler/esbuild.ts'

/** `packed` comes from the bundle `compilerData`. Call this once, before the worker is locked down. */
export async function startCompiler(packed: string): Promise<void> {
  const wasmModule = await WebAssembly.compile(await unpackWasm(packed))
  await library.initialize({ wasmModule, worker: false })
  provideEsbuild(library)
}

/** Decodes what the build has made of a `.wasm` import. */
export async function unpackWasm(packed: string): Promise<Uint8Array<ArrayBuffer>> {
  const text = atob(packed)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))
  return new Uint8Array(await new Response(unpacked).arrayBuffer())
}
