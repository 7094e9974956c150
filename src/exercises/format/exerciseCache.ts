/** Caches exercise metadata at build time, so that commands don't have to compile the checks. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { contentKey } from '../../host/files/contentKey.ts'
import { courseFileNames, readCourseText } from '../../host/files/courseFiles.ts'
import { kitFile } from '../../host/files/kitFile.ts'
import { tryReadJson } from '../../host/files/tryRead.ts'
import { SourceReader, versionedFiles } from './checksVersion.ts'
import type { Exercise } from './exercise.ts'
import { scenariosIn } from './scenarioFiles.ts'

interface ExerciseCache {
  /** Exercises keyed by a hash of the task and checks, so that any change since the build is a cache miss. */
  readonly exercises: { readonly [key: string]: Omit<Exercise, 'folder' | keyof FileNames> }
}

/** The cache file, located next to the built program. */
const CACHE_FILE = kitFile('exercises.json')

let cache: ExerciseCache | null = null

/** Returns the cached exercise for `folder`, or null if it is new or has changed since the build. */
export function cachedExercise(folder: string, sources = new SourceReader()): Exercise | null {
  cache ??= tryReadJson<ExerciseCache>(CACHE_FILE) ?? { exercises: {} }
  const key = keyOf(folder, sources)
  const cached = key === null ? undefined : cache.exercises[key]
  if (cached === undefined || !folder.endsWith(`${cached.number}-${cached.id}`)) return null
  return {
    ...cached,
    folder,
    get wrong() {
      return answerNames(folder, 'wrong')
    },
    get right() {
      return answerNames(folder, 'right')
    },
    get scenarios() {
      return scenarioNames(folder)
    },
  }
}

type FileNames = Pick<Exercise, 'wrong' | 'right' | 'scenarios'>

/** Lists the known answers and scenarios, which are not cached. */
export function fileNames(folder: string): FileNames {
  return {
    wrong: answerNames(folder, 'wrong'),
    right: answerNames(folder, 'right'),
    scenarios: scenarioNames(folder),
  }
}

function answerNames(folder: string, kind: 'wrong' | 'right'): readonly string[] {
  const hidden = join(folder, 'hidden')
  return [...filesIn(join(hidden, kind)), ...changesIn(join(hidden, `${kind}.md`))].sort()
}

function scenarioNames(folder: string): readonly string[] {
  return scenariosIn(folder).map((file) => file.name)
}

/** Writes the cache to `file`. */
export function cacheExercises(exercises: readonly Exercise[], file: string): void {
  const entries = exercises.map(({ folder, wrong: _, right: __, scenarios: ___, ...rest }) => [
    keyOf(folder),
    rest,
  ])
  const written: ExerciseCache = { exercises: Object.fromEntries(entries) }
  writeFileSync(file, `${JSON.stringify(written)}\n`)
}

/** Returns a hash of the task and checks, or null if a file is missing. */
function keyOf(folder: string, sources = new SourceReader()): string | null {
  try {
    return contentKey(
      readFileSync(join(folder, 'task.md')),
      ...versionedFiles({ folder }, sources).map((file) => sources.read(file)),
    )
  } catch {
    return null
  }
}

function filesIn(folder: string): readonly string[] {
  return courseFileNames(folder).filter((name) => name.endsWith('.ts'))
}

/** Lists the entries of `wrong.md` or `right.md`, adding `.ts` so that they are named like files. */
function changesIn(file: string): readonly string[] {
  if (!existsSync(file)) return []
  return [...readCourseText(file).matchAll(/^### +(.+?) *$/gm)].map(([, name]) => `${name!}.ts`)
}
