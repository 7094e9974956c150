/** Finds the files that an answer imports, without compiling it. */

import { readFileSync, statSync } from 'node:fs'
import { dirname, resolve, sep } from 'node:path'
import { decodeLeniently } from '../../../src/core/base/formats/decodeText.ts'
import { isProgramEntry } from '../../../src/exercises/format/programStore.ts'
import { importCandidates } from '../../../src/host/compiler/importCandidates.ts'
import { MAX_SOURCE_BYTES } from '../../../src/host/sandbox/limits.ts'
import { sourceFiles } from '../../../src/systems/runtime/standalone/lockstep/settings.ts'

/**
 * Matches a relative import. Unlike a parser, a regular expression also finds the imports in files with
 * syntax errors.
 */
const RELATIVE_IMPORT = /\b(?:from|import|require)\s*\(?\s*(['"])(\..*?)\1/g

/**
 * Returns the paths of the answer and of every file that it imports, directly or indirectly, from its own
 * folder tree. Paths that don't exist yet are included, because creating such a file changes the answer.
 */
export function importedFiles(answer: string): readonly string[] {
  const folder = dirname(resolve(answer)) + sep
  // The imports of another language are unknown, so all of its source files count.
  if (isProgramEntry(answer)) return sourceFiles(folder).map((file) => folder + file)
  const files = new Set([resolve(answer)])
  for (const file of files)
    for (const [, , specifier] of sourceOf(file).matchAll(RELATIVE_IMPORT))
      for (const path of importCandidates(resolve(dirname(file), specifier!)))
        if (path.startsWith(folder)) files.add(path)
  return [...files]
}

/**
 * Returns a file's text, or an empty string if the file is unreadable or too large to compile. Those errors
 * are reported later, when the answer is checked.
 */
function sourceOf(file: string): string {
  try {
    const stats = statSync(file)
    return stats.isFile() && stats.size <= 4 * MAX_SOURCE_BYTES ? decodeLeniently(readFileSync(file)) : ''
  } catch {
    return ''
  }
}
