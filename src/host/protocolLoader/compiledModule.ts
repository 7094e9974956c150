/** Compiled protocol code as plain data, which can be sent to another thread. */

/** Source texts, keyed by their path within `src/core/protocols`. */
export type Sources = { readonly [file: string]: string }

export interface CompiledModule {
  readonly file: string
  /** The paths of the modules that it imports at run time, relative to the same folder as its own. */
  readonly imports: readonly string[]
  readonly code: string
  /** The source line of each line of `code`. */
  readonly lines: readonly number[]
}

/** A learner's version of a protocol, which a kernel's thread can load without parsing anything. */
export interface EditedProtocol {
  readonly name: string
  /** The files that differ from the originals. */
  readonly edits: Sources
  readonly modules: { readonly [file: string]: CompiledModule }
  /** The files of `edits` that come from another release. Each inherits the exports that it lacks from its original. */
  readonly outdated: readonly string[]
  /** The modules without any edit, if a file is outdated. */
  readonly originals: EditedProtocol['modules']
}
