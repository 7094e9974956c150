/** The esbuild plugins that embed the compiler and the type declarations in the website's scripts. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'

/**
 * Imports WebAssembly as gzipped base64, which is a third of the size of plain base64.
 * @type {import('esbuild').Plugin}
 */
export const packedWasm = {
  name: 'packed-wasm',
  setup(build) {
    build.onLoad({ filter: /\.wasm$/ }, ({ path }) => ({
      contents: gzipSync(readFileSync(path)),
      loader: 'base64',
    }))
  },
}

/**
 * Provides the module `type-libraries`: the text of TypeScript's declarations for an answer, by path.
 * @type {import('esbuild').Plugin}
 */
export const typeLibraries = {
  name: 'type-libraries',
  setup(build) {
    build.onResolve({ filter: /^type-libraries$/ }, () => ({
      path: createRequire(import.meta.url).resolve('typescript-6/lib/lib.es2024.d.ts'),
    }))
    build.onLoad({ filter: /lib\.es2024\.d\.ts$/ }, ({ path }) => {
      /** @type {Record<string, string>} */
      const files = {}
      const names = new Set([basename(path), 'lib.es2025.iterator.d.ts'])
      for (const name of names) {
        const text = readFileSync(join(dirname(path), name), 'utf8')
        files[`/${name}`] = text
        for (const [, next] of text.matchAll(/reference lib="(.*?)"/g)) names.add(`lib.${next}.d.ts`)
      }
      return { contents: JSON.stringify(files), loader: 'json' }
    })
  },
}
