/** Defines how the compiler reads an answer's files, and provides a folder that exists only in memory. */
import { importCandidates } from './importCandidates.ts'

/** All paths are absolute. */
export interface AnswerFolder {
  readonly path: string
  readonly entry: string
  /** Returns the file that a relative import refers to. */
  find(importer: string, specifier: string): { readonly path: string } | 'outside' | 'missing'
  /** Rejects with the system's error if the file is unreadable. */
  read(path: string): Promise<string>
  /** Returns a file's path within the folder. `path` may already be relative to the folder. */
  nameOf(path: string): string
}

/** The text of each file, by its path within the answer, such as `start.ts` or `lib/log.ts`. */
export type AnswerTexts = { readonly [name: string]: string }

const ROOT = '/answer/'

export function memoryFolder(texts: AnswerTexts, entry = 'start.ts'): AnswerFolder {
  const nameOf = (path: string): string => (path.startsWith(ROOT) ? path.slice(ROOT.length) : path)
  return {
    path: ROOT.slice(0, -1),
    entry: ROOT + entry,
    find(importer, specifier) {
      const path = joinPath(importer, '..', specifier)
      if (!path.startsWith(ROOT)) return 'outside'
      const found = importCandidates(path).find((one) => Object.hasOwn(texts, nameOf(one)))
      return found === undefined ? 'missing' : { path: found }
    },
    read: async (path) => texts[nameOf(path)] ?? '',
    nameOf,
  }
}

/** Joins paths that have forward slashes, and resolves their `.` and `..` segments. */
export function joinPath(...paths: readonly string[]): string {
  const parts: string[] = []
  for (const part of paths.join('/').split('/'))
    if (part === '..' && (parts.at(-1) ?? '..') !== '..') parts.pop()
    else if (part !== '.' && part !== '') parts.push(part)
  return (paths[0]?.startsWith('/') ? '/' : '') + parts.join('/')
}

/** Returns the last segment of a path on any platform. */
export function baseName(path: string): string {
  return /[^\\/]*$/.exec(path)![0]
}
