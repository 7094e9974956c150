/** Finds files that declare checks but never run, such as a misnamed file of private checks. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import { bundleChecks } from './bundleChecks.ts'
import type { Exercise } from './exercise.ts'
import { ExerciseProblem } from './exerciseFolders.ts'
import { PRIVATE_CHECKS } from './privateChecks.ts'
import { readableFiles } from './readableFiles.ts'

const REMEDY = `put private checks in hidden/${PRIVATE_CHECKS}, or remove the file`

/** Throws `ExerciseProblem` if an exercise has such a file. */
export function refuseStrayChecks({ folder }: Pick<Exercise, 'folder'>): void {
  const [path] = strayFiles(folder)
  if (path !== undefined) throw new ExerciseProblem(folder, `${path} declares checks that never run`, REMEDY)
}

/** Returns one sentence for each such file. */
export function strayCheckAdvice({ folder }: Pick<Exercise, 'folder'>): readonly string[] {
  return strayFiles(folder).map((path) => `${path} declares checks that never run: ${REMEDY}`)
}

function strayFiles(folder: string): readonly string[] {
  const entries = ['checks.test.ts', PRIVATE_CHECKS].map((name) => join('hidden', name))
  const others = readableFiles(
    folder,
    (path) => /\.[cm]?[jt]s(?:\.txt)?$/.test(path) && !entries.includes(path),
  )
    .filter(([, bytes]) => /\brung: *[1-4]\b/.test(decodeLeniently(bytes)))
    .map(([path]) => path)
  if (others.length === 0) return []
  const imported = entries
    .filter((path) => existsSync(join(folder, path)))
    .flatMap((path) => bundleChecks(join(folder, path)).inputs.map((input) => join('hidden', input)))
  return others.filter((path) => !imported.includes(path))
}
