/** Hashes an exercise's checks, so that results stored by an older version of the checks can be detected. */
import { basename, dirname, join, resolve } from 'node:path'
import { courseFileNames, readCourseFile } from '../../host/files/courseFiles.ts'
import type { Exercise } from './exercise.ts'
import { SHARED } from './exerciseFolders.ts'
import { readRenames, versionOfHash } from './renames.ts'

/**
 * Returns the version that results are stored under. It is the `checksHash`, unless `audit --reworded` has
 * recorded that these files count as an earlier version.
 */
export function checksVersion(exercise: Pick<Exercise, 'folder'>): string {
  return versionOfHash(readRenames(exercise), checksHash(exercise))
}

/**
 * Returns a short hash of the checks and their helpers, which even a rewording changes. The task, solution and
 * known answers don't affect it.
 */
export function checksHash(exercise: Pick<Exercise, 'folder'>, files = versionedFiles(exercise)): string {
  // Loaded here, because an import would delay the first frame.
  const { createHash } = process.getBuiltinModule('node:crypto')
  const hash = createHash('sha256')
  for (const file of files) hash.update(basename(file)).update(readCourseFile(file))
  return hash.digest('hex').slice(0, 12)
}

/**
 * Lists the files that determine the checks' version: the checks, their own and shared helpers, and any protocols in an
 * instructor's course, since checks may import those.
 */
export function versionedFiles(
  { folder }: Pick<Exercise, 'folder'>,
  sources = new SourceReader(),
): readonly string[] {
  const protocols = sources.list(resolve(folder, '../../protocols'))
  const own = sources.list(join(folder, 'hidden')).filter((file) => basename(file) !== 'solution.ts')
  return [...own, ...importedAmong(sources.list(resolve(folder, '..', SHARED)), own, sources), ...protocols]
}

/** Returns the shared files that `importers` import, directly or through other shared files. */
function importedAmong(
  shared: readonly string[],
  importers: readonly string[],
  sources: SourceReader,
): readonly string[] {
  if (shared.length === 0 || importers.length === 0) return []
  const mentioned = importers.flatMap((file) => sources.mentionedIn(file, dirname(shared[0]!)))
  const direct = shared.filter((file) => mentioned.includes(file))
  const rest = shared.filter((file) => !direct.includes(file))
  return [...direct, ...importedAmong(rest, direct, sources)]
}

/** Reads each folder and file only once. Use one reader per pass over the exercises, since it never notices changes. */
export class SourceReader {
  readonly #folders = new Map<string, readonly string[]>()
  readonly #mentions = new Map<string, readonly string[]>()
  readonly #files = new Map<string, Uint8Array>()

  /** Files for which `isListed` is false are treated as absent. */
  constructor(private readonly isListed: (file: string) => boolean = () => true) {}

  /** Returns the paths of the TypeScript files in a folder. */
  list(folder: string): readonly string[] {
    const files =
      this.#folders.get(folder) ??
      courseFileNames(folder)
        .filter((name) => name.endsWith('.ts'))
        .map((name) => join(folder, name))
        .filter(this.isListed)
    this.#folders.set(folder, files)
    return files
  }

  /** Returns the files of `folder` that `file` mentions as the end of a path. */
  mentionedIn(file: string, folder: string): readonly string[] {
    const key = `${file}\n${folder}`
    let found = this.#mentions.get(key)
    if (found === undefined) {
      const text = new TextDecoder().decode(this.read(file))
      found = this.list(folder).filter((one) =>
        text.includes(`/${one.slice(folder.length + 1, -'.ts'.length)}`),
      )
      this.#mentions.set(key, found)
    }
    return found
  }

  read(file: string): Uint8Array {
    return this.#files.getOrInsertComputed(file, () => readCourseFile(file))
  }
}
