/** Finds the files that an answer imports, without compiling it. */
import { readFileSync, statSync } from 'node:fs'
import { dirname, resolve, sep } from 'node:path'
import { decodeText } from '../../src/base/decodeText.ts'
import { importCandidates } from '../../src/sandbox/importCandidates.ts'
import { MAX_SOURCE_BYTES } from '../../src/sandbox/limits.ts'

/** A pattern is used instead of a parser so that files with syntax errors are followed too. */
const RELATIVE_IMPORT = /\b(?:from|import|require)\s*\(?\s*(['"])(\..*?)\1/g

/**
 * Returns the answer and every path in its folder that it imports, directly or indirectly. Paths that don't exist are
 * included, because creating one of them changes the answer.
 */
export function importedFiles(answer: string): readonly string[] {
  const folder = dirname(resolve(answer)) + sep
  const files = new Set([resolve(answer)])
  for (const file of files)
    for (const [, , specifier] of sourceOf(file).matchAll(RELATIVE_IMPORT))
      for (const path of importCandidates(resolve(dirname(file), specifier!)))
        if (path.startsWith(folder)) files.add(path)
  return [...files]
}

/** Returns an empty string for a file that can't be compiled anyway. The check reports the reason. */
function sourceOf(file: string): string {
  try {
    const stats = statSync(file)
    return stats.isFile() && stats.size <= 4 * MAX_SOURCE_BYTES ? decodeText(readFileSync(file)) : ''
  } catch {
    return ''
  }
}
