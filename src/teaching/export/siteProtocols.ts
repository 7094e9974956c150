/** Writes the data from which the website runs a course's own protocols, and quotes or edits any protocol. */
import { basename } from 'node:path'
import type { Sources } from '../../host/protocolLoader/compiledModule.ts'
import { sourcePlatform } from '../../host/protocolLoader/nodeSourcePlatform.ts'
import type { ProtocolCode } from '../../host/protocolLoader/sourcePlatform.ts'
import type { SiteFile } from './sitePage.ts'
import { dataScript } from './siteScripts.ts'

export interface SourceFiles {
  readonly [file: string]: {
    readonly source: string
    /** The source without its types. */
    readonly script: string
    /** The source line of each line of `script`, if any of them differs. */
    readonly lines?: readonly number[]
  }
}

/** The value of the bundle `sources`. `own` is keyed by the `file` of each item in the bundle `protocols`. */
export interface SiteSources {
  readonly builtIn: SourceFiles
  readonly own: { readonly [file: string]: SourceFiles }
}

/** `published` are those of the course's own protocols that anyone may read. */
export function protocolScripts(
  published: readonly ProtocolCode[],
  builtIn: Sources = sourcePlatform.builtInSources(),
): readonly SiteFile[] {
  const sources: SiteSources = {
    builtIn: withScripts(builtIn),
    own: Object.fromEntries(published.map((one) => [basename(one.file), withScripts(one.compiled.sources)])),
  }
  const codes = published.map((one): ProtocolCode => ({ ...one, file: basename(one.file) }))
  return [dataScript('protocols', codes), dataScript('sources', sources)]
}

function withScripts(sources: Sources): SourceFiles {
  return Object.fromEntries(
    Object.entries(sources).map(([file, source]) => {
      const { script, lineOf } = sourcePlatform.stripTypes(source)
      const lines = script
        .split('\n')
        .map((row, i) => lineOf({ line: i + 1, column: Math.max(0, row.search(/\S/)) }))
      return [file, { source, script, ...(lines.some((line, i) => line !== i + 1) && { lines }) }]
    }),
  )
}
