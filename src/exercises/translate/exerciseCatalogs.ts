/** Locates the catalogs of exercises, such as `lessons/zh-CN/exercises/tcc.po`. */
import { basename, dirname, resolve, sep } from 'node:path'
import { packageRoot } from '../../host/files/packageRoot.ts'
import { templateCatalog } from '../../lessons/format/language/languages.ts'
import type { Exercise } from '../format/exercise.ts'
import { EXERCISES, nameOf, PROJECT } from '../format/exerciseFolders.ts'
import { PROJECT_FOLDER, stageOf } from '../format/project.ts'

/** The reference for `ctx`, and the guides and starters of the final project. */
export const GUIDES = 'exercises/guides'

type Located = Pick<Exercise, 'folder'>

export function isBuiltIn({ folder }: Located): boolean {
  return [resolve(EXERCISES), resolve(PROJECT_FOLDER)].includes(dirname(resolve(folder)))
}

/** The stages share their checks, and therefore one catalog. */
export function catalogName({ folder }: Located): `exercises/${string}` {
  return `exercises/${stageOf({ folder }) === null ? nameOf(folder).id : PROJECT}`
}

/** A built-in exercise brings its own translations to any course that uses it. */
export function exerciseCatalog(exercise: Located, language: string): string {
  const course = isBuiltIn(exercise) ? packageRoot() : resolve(exercise.folder, '../..')
  return templateCatalog(course, language, catalogName(exercise))
}

/** Returns the catalog of a guide, a scenario or a starter file. Null for the rest of the project's code. */
export function catalogOfFile(path: string, language: string): string | null {
  const isInStart = basename(dirname(path)) === 'start'
  if (!path.startsWith(PROJECT_FOLDER + sep))
    return exerciseCatalog({ folder: resolve(path, isInStart ? '../..' : '..') }, language)
  const isGiven = path.endsWith('.md') || (isInStart && !basename(path).startsWith('lockstep.'))
  return isGiven ? templateCatalog(packageRoot(), language, GUIDES) : null
}
