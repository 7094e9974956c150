/** Strips the types from a module with esbuild, whose source map then gives the original lines. */
import { readSourceMap } from '../compiler/readSourceMap.ts'
import type { Stripped } from './sourcePlatform.ts'

export const STRIP_OPTIONS = {
  loader: 'ts',
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  sourcemap: 'external',
} as const

/** Takes the result of a transform with `STRIP_OPTIONS`. */
export function strippedByEsbuild({ code, map }: { readonly code: string; readonly map: string }): Stripped {
  const original = readSourceMap(map)
  return { script: code, lineOf: ({ line, column }) => original(line, column + 1)?.line ?? line }
}
