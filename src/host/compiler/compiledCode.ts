/** Defines the compiler's output. It is plain data, so that it can cross a thread, be cached, and be part of a page. */
import type { AppSite } from '../../core/base/app/appSite.ts'

/** A location in the source. `file` is relative to the entry file's folder, and `line` and `column` are 1-based. */
export interface Place {
  readonly file: string
  readonly line: number
  readonly column: number
}

/** An inclusive range of 1-based lines in a source file. */
export interface SourceRange {
  readonly file: string
  readonly first: number
  readonly last: number
}

/** A function or statement whose execution the compiled code can report. */
export interface SourceProbe extends SourceRange {
  /** The name of a function, which is empty for a callback. Null for a statement. */
  readonly name: string | null
  /** The index of the enclosing function's probe, or -1 at the top level. */
  readonly owner: number
  /** Set if the code may run the statement without reporting it, so it can't be shown as skipped. */
  readonly isSampled?: boolean
}

export interface CodeMap {
  readonly files: readonly string[]
  /**
   * The `mappings` field of a source map. It is null for a store in another language, which has no bundle: its stack
   * frames have the source's own line, and an index into `files` as their column. See `LockstepStore`.
   */
  readonly mappings: string | null
}

export interface RepeatedKey {
  readonly key: string
  readonly place: Place | null
  /** Whether it names an entry of `invariants` or `eventually`. */
  readonly isProperty: boolean
}

/** Wherever a location is null, the bundler has added that code. */
export interface CompiledCode {
  /** A function expression that takes the globals visible to the code, and returns an `Engine`. */
  readonly code: string
  /** Maps positions in `code` to the source. See `locate`. */
  readonly map: CodeMap
  /** The text of each file that contributed code. */
  readonly sources: { readonly [file: string]: string }
  /** The loops and functions, by the number that `code` reports when it runs out of fuel. */
  readonly sites: readonly (Place | null)[]
  /** The start of each function's declaration, by the number in its mark. A cell's functions have no marks. */
  readonly functions: readonly (Place | null)[]
  /** The functions and statements, by the number that they report to `Engine.watch`. Empty without probes. */
  readonly probes: readonly (SourceProbe | null)[]
  /** The top-level names. For a module, see `findDeclarations`. */
  readonly declarations: { readonly [name: string]: Place | null }
  /** Only a design has this field. */
  readonly repeatedKeys?: readonly RepeatedKey[]
  /** Only an application has this field: its statements and calls, by the number that they report. */
  readonly appSites?: readonly AppSite[]
}

/** Formats a location, such as `start.ts:31:5`. */
export function placeText(place: Place): string {
  return `${place.file}:${place.line}:${place.column}`
}
