/** Maps positions in compiled code back to the source, using 1-based lines and columns. */
import { decodedMappings, TraceMap } from '@jridgewell/trace-mapping'
import { lowerBound } from '../../core/base/collections.ts'

interface Original {
  readonly source: string
  readonly line: number
  readonly column: number
}

/** Converts an offset in `text` to a line and column. */
export function placeOfOffset(
  text: string,
  offset: number,
): { readonly line: number; readonly column: number } {
  const before = text.slice(0, offset).split('\n')
  return { line: before.length, column: before.at(-1)!.length + 1 }
}

/**
 * Returns a function that maps a position in esbuild's output to its source. The map is parsed on first use.
 */
export function readSourceMap(mapText: string): (line: number, column: number) => Original | null {
  let map: TraceMap | null = null
  return (line, column) => {
    map ??= new TraceMap(mapText)
    const lines = decodedMappings(map)
    const own = lines[line - 1] ?? []
    let segment = own[lowerBound(own, ([start]) => start < column) - 1]
    // A position without a mapping of its own belongs to the nearest one before it, even on an earlier line.
    for (let above = line - 2; segment === undefined && above >= 0; above--) segment = lines[above]?.at(-1)
    if (segment === undefined || segment.length === 1) return null
    // Sources are URLs, so esbuild escapes characters such as `#` in a file's name.
    return {
      source: decodeURIComponent(map.sources[segment[1]]!),
      line: segment[2] + 1,
      column: segment[3] + 1,
    }
  }
}
