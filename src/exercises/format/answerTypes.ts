/** Configures the type checker for an answer, both in the learner's editor and in `check`. */

import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { kitFile } from '../../host/files/kitFile.ts'
import { tryReadText } from '../../host/files/tryRead.ts'
import { writeAtomically } from '../../host/files/writeAtomically.ts'
import { LOG_METHODS } from '../../host/sandbox/globals.ts'

export type CompilerOptions = { readonly [option: string]: unknown }

/**
 * Returns the compiler options for a learner's answer. They catch misspelled names and wrong types, but accept
 * ordinary JavaScript, such as `counts[name]++` and parameters without types.
 */
export function answerCompilerOptions(): CompilerOptions {
  return { ...strictCompilerOptions(), strict: false, noUncheckedIndexedAccess: false }
}

/** Returns the compiler options for the code of a course. */
export function strictCompilerOptions(): CompilerOptions {
  return {
    target: 'es2024',
    lib: ['es2023'],
    module: 'preserve',
    moduleResolution: 'bundler',
    moduleDetection: 'force',
    types: [],
    noEmit: true,
    strict: true,
    noUncheckedIndexedAccess: true,
    verbatimModuleSyntax: true,
    allowImportingTsExtensions: true,
    skipLibCheck: true,
    paths: {
      splitbrain: [fileURLToPath(kitFile('answer.d.ts'))],
      'splitbrain/app': [fileURLToPath(kitFile('appAnswer.d.ts'))],
    },
  }
}

export const GLOBALS = 'globals.d.ts'

/** Writes the type declarations for an answer's globals to `folder` and returns the file's path. */
export function writeGlobals(folder: string): string {
  const file = join(folder, GLOBALS)
  if (tryReadText(file) !== GLOBALS_TEXT) writeAtomically(file, GLOBALS_TEXT)
  return file
}

/**
 * Declares what an answer can use beyond ES2023 on every supported version of Node. The libraries are named here
 * because a `tsconfig.json` that the learner has edited is never updated. The methods of `Set` are written out, because
 * no library has just those in every version of TypeScript.
 */
export const GLOBALS_TEXT = `/// <reference lib="es2024" />
/// <reference lib="esnext.iterator" />

/** You can use this without an import. The trace shows what you log, at its step. */
declare const console: {
${LOG_METHODS.map((name) => `  ${name}(...parts: unknown[]): void\n`).join('')}  assert(condition: unknown, ...parts: unknown[]): void
}

declare function structuredClone<T>(value: T): T
declare function atob(base64: string): string
declare function btoa(text: string): string

declare class TextEncoder {
  readonly encoding: string
  encode(text?: string): Uint8Array<ArrayBuffer>
  encodeInto(text: string, target: Uint8Array): { read: number; written: number }
}

declare class TextDecoder {
  constructor(encoding?: 'utf-8' | 'utf8' | 'UTF-8' | 'UTF8', options?: { fatal?: boolean; ignoreBOM?: boolean })
  readonly encoding: string
  decode(bytes?: ArrayBufferLike | ArrayBufferView, options?: { stream?: boolean }): string
}

type SetOperand<T> = ReadonlySet<T> | ReadonlyMap<T, unknown>
interface SetOperations<T> {
  union<U>(other: SetOperand<U>): Set<T | U>
  intersection<U>(other: SetOperand<U>): Set<T & U>
  difference(other: SetOperand<unknown>): Set<T>
  symmetricDifference<U>(other: SetOperand<U>): Set<T | U>
  isSubsetOf(other: SetOperand<unknown>): boolean
  isSupersetOf(other: SetOperand<unknown>): boolean
  isDisjointFrom(other: SetOperand<unknown>): boolean
}
interface Set<T> extends SetOperations<T> {}
interface ReadonlySet<T> extends SetOperations<T> {}
`
