/** Maps positions in compiled code, such as those in a stack trace, back to the source. */
import { TraceMap, traceSegment } from '@jridgewell/trace-mapping'
import type { SourceLine } from '../../core/base/sourceLine.ts'
import type { CodeMap, CompiledCode, Place } from './compiledCode.ts'

const decoded = new WeakMap<CodeMap, TraceMap>()

/** `line` and `column` are 1-based. */
export function locate({ map }: CompiledCode, line: number, column: number): Place | null {
  const { files, mappings } = map
  if (mappings === null) return column in files ? { file: files[column]!, line, column: 1 } : null
  if (!decoded.has(map)) decoded.set(map, new TraceMap({ version: 3, names: [], sources: [], mappings }))
  // Guest code can put any number in an error's stack.
  const segment = line < 1 ? null : traceSegment(decoded.get(map)!, line - 1, column - 1)
  if (segment === null || segment.length === 1) return null
  return { file: files[segment[1]]!, line: segment[2] + 1, column: segment[3] + 1 }
}

/** Returns the source line at which a line of the code begins. `folder` is prepended to the file's name. */
export function locateLine(compiled: CompiledCode, line: number, folder = ''): SourceLine | null {
  const text = compiled.code.split('\n', line)[line - 1] ?? ''
  const place = locate(compiled, line, text.search(/\S/) + 1)
  return place && { file: folder + place.file, line: place.line }
}
