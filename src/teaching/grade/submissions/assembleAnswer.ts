/** Collects the files of one answer, and follows its imports to determine which of them it uses. */

import type { SourceFile } from '../../../exercises/format/solution.ts'
import { joinPath } from '../../../host/compiler/answerFolder.ts'
import { folderOf, nameOf, stem } from './fileNames.ts'
import type { SubmittedFile } from './submittedFile.ts'

interface Assembly {
  /** The entry point, renamed to `start.ts`, and the other source files in its folder. */
  readonly files: readonly SourceFile[]
  /** The entry point and the files that it imports, directly or indirectly. */
  readonly used: readonly SubmittedFile[]
  readonly problem: string | null
  readonly notes: readonly string[]
}

const MAX_CHARACTERS = 1024 * 1024

/**
 * `code` holds all source files of the submission. Set `isFlattened` if the platform may have removed the
 * student's folders; a file is then restored to the path under which it is imported.
 */
export function assembleAnswer(
  entry: SubmittedFile,
  code: readonly SubmittedFile[],
  isFlattened = false,
): Assembly {
  const folder = folderOf(entry.path)
  const siblings = code.filter(({ path }) => path.startsWith(folder))
  const { sources, conflicts } = nameFiles(entry, siblings)
  const resolve = (path: string): string | undefined =>
    [path, `${stem(path)}.ts`, `${stem(path)}.js`, `${path}/index.ts`].find((name) => sources.has(name))
  const notes: string[] = []
  const reached = new Set(['start.ts'])
  for (const importer of reached)
    for (const specifier of specifiersIn(sources.get(importer)!)) {
      const path = joinPath(folderOf(importer), specifier)
      const flat = isFlattened && !path.startsWith('..') ? resolve(nameOf(path)) : undefined
      if (resolve(path) === undefined && flat !== undefined && !reached.has(flat)) {
        sources.set(folderOf(path) + flat, sources.get(flat)!)
        if (conflicts.has(flat)) conflicts.add(folderOf(path) + flat)
        notes.push(`used ${flat} as ${folderOf(path)}${flat}, because the download has no folders`)
      }
      const name = resolve(path)
      if (name !== undefined) reached.add(name)
    }
  const files = [...sources].map(([name, { text }]) => ({ name, text: text ?? '' }))
  const unread = [entry, ...siblings].find(({ problem }) => problem !== null)
  const conflict = [...reached].find((name) => name !== 'start.ts' && conflicts.has(name))
  const size = files.reduce((sum, { text }) => sum + text.length, 0)
  const tooLarge = size > MAX_CHARACTERS ? 'the files of the answer are larger than 1 MB together' : null
  const twice = conflict === undefined ? null : `there are two versions of ${conflict}: keep one`
  return {
    files,
    used: [...reached].map((name) => sources.get(name)!),
    problem: unread === undefined ? (tooLarge ?? twice) : cannotRead(unread),
    notes,
  }
}

/** Maps each importable name to its file. `conflicts` are the names for which there are different versions. */
function nameFiles(
  entry: SubmittedFile,
  siblings: readonly SubmittedFile[],
): { readonly sources: Map<string, SubmittedFile>; readonly conflicts: Set<string> } {
  const sources = new Map([['start.ts', entry]])
  const conflicts = new Set<string>()
  const others = siblings
    .filter((file) => file !== entry && file.text !== null)
    .map((file) => ({ file, name: file.path.slice(folderOf(entry.path).length).replace(/\.txt$/i, '') }))
  for (const { name, file } of others)
    if (!sources.has(name)) sources.set(name, file)
    else if (sources.get(name)!.text !== file.text) conflicts.add(name)
  // A second upload of `ring.ts` is renamed to `ring-1.ts` or `ring (1).ts`, but is still imported as `ring.ts`.
  const imported = new Set(importedNames(siblings).map(stem))
  for (const { name, file } of others) {
    const original = name.replace(/(?:-\d+| ?\(\d+\))(?=\.\w+$)/, '')
    if (!sources.has(original)) sources.set(original, file)
    else if (!imported.has(stem(nameOf(name))) && sources.get(original)!.text !== file.text)
      conflicts.add(original)
  }
  return { sources, conflicts }
}

/** Returns the relative import paths in a file, except those on lines that are commented out. */
export function specifiersIn({ text }: SubmittedFile): readonly string[] {
  return text?.replace(/^[ \t]*\/\/.*/gm, '').match(/(?<=["'])\.\.?\/[^"'\n]{1,200}(?=["'])/g) ?? []
}

/** Returns the names of the files that other files import: `ring.ts` for `import './lib/ring.ts'`. */
export function importedNames(code: readonly SubmittedFile[]): readonly string[] {
  return code.flatMap(specifiersIn).map(nameOf)
}

export function cannotRead({ path, problem }: SubmittedFile): string {
  return `${nameOf(path) || 'the folder'} cannot be read: ${problem}`
}
