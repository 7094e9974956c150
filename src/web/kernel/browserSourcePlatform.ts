/**
 * Supplies the source of protocols in a worker. The export has stripped their types, so that `show code` needs no
 * compiler, and an edited file is stripped in advance, because the compiler here is asynchronous.
 */

import { esbuild } from '../../host/compiler/esbuild.ts'
import type { ProtocolCode, SourcePlatform, Stripped } from '../../host/protocolLoader/sourcePlatform.ts'
import { STRIP_OPTIONS, strippedByEsbuild } from '../../host/protocolLoader/strippedByEsbuild.ts'
import type { SiteSources, SourceFiles } from '../../teaching/export/index.ts'

/** The sandbox replaces the global `eval` with a confined one when it first loads. */
const { eval: evaluate } = globalThis

const strippers = new Map<string, () => Stripped>()
let sources: SiteSources | null = null
let own: readonly ProtocolCode[] = []

export function provideProtocols(codes: readonly ProtocolCode[]): void {
  own = codes
}

export function provideSources(given: SiteSources): void {
  sources = given
  for (const files of [given.builtIn, ...Object.values(given.own)])
    for (const { source, script, lines } of Object.values(files))
      strippers.set(source, () => ({ script, lineOf: ({ line }) => lines?.[line - 1] ?? line }))
}

/** Prepares `stripTypes` for an edited file. A syntax error is thrown from there. */
export async function prepareSource(source: string): Promise<void> {
  try {
    const stripped = strippedByEsbuild(
      await esbuild().transform(source, { ...STRIP_OPTIONS, logLevel: 'silent' }),
    )
    strippers.set(source, () => stripped)
  } catch (error) {
    strippers.set(source, () => {
      throw error
    })
  }
}

function textsOf(files: SourceFiles | undefined): { readonly [file: string]: string } {
  if (files === undefined) throw new RangeError("the protocol's source has not been loaded")
  return Object.fromEntries(Object.entries(files).map(([file, { source }]) => [file, source]))
}

export const sourcePlatform: SourcePlatform = {
  builtInSources: () => textsOf(sources?.builtIn),
  ownProtocols: () => own,
  stripTypes(source) {
    const strip = strippers.get(source)
    if (strip === undefined) throw new RangeError('an edited file can be quoted only where it was edited')
    return strip()
  },
  evaluate: (code, filename) => evaluate(`${code}\n//# sourceURL=${filename}`),
}
