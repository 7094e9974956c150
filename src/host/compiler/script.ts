/** Keeps track of where the JavaScript that the passes rewrite came from. */
import { type default as MagicString, SourceMap, type SourceMapSegment } from 'magic-string'
import { lowerBound } from '../../core/base/collections.ts'
import type { CodeMap, CompiledCode, Place } from './compiledCode.ts'

/** esbuild's output. The passes rely on its formatting. */
export interface Script {
  readonly code: string
  readonly sources: CompiledCode['sources']
  /** Maps a 1-based line and column of `code` to the source. */
  locate(line: number, column: number): Place | null
}

export type LocateOffset = (offset: number) => Place | null

/** Returns a function that maps an offset in the script to the source. */
export function indexOffsets({ code, locate }: Script): LocateOffset {
  const starts = [0, ...Array.from(code.matchAll(/\n/g), ({ index }) => index + 1)]
  return (offset) => {
    const line = lowerBound(starts, (start) => start <= offset)
    return locate(line, offset - starts[line - 1]! + 1)
  }
}

/** Maps the rewritten `text` directly to the script's sources. */
export function composeMap(text: MagicString, script: Script): CodeMap {
  const files = Object.keys(script.sources)
  const mappings = text.generateDecodedMap({ hires: 'boundary' }).mappings.map((segments) => {
    const composed: SourceMapSegment[] = []
    let previous: Place | null = null
    for (const [start, , scriptLine, scriptColumn] of segments) {
      const place = script.locate(scriptLine! + 1, scriptColumn! + 1)
      if (place === null || (place.line === previous?.line && place.column === previous.column)) continue
      composed.push([start, files.indexOf(place.file), place.line - 1, place.column - 1])
      previous = place
    }
    return composed
  })
  return { files, mappings: new SourceMap({ file: '', sources: files, names: [], mappings }).mappings }
}
