/** Stores a workspace's default course and locates the subfolder for an instructor's course. */

import { join } from 'node:path'
import { attempt } from '../../core/base/errors.ts'
import { displayPath } from '../../host/files/displayPath.ts'
import { explainFileErrors, WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { programName } from '../../host/files/programName.ts'
import { makeFolder, writeAtomically } from '../../host/files/writeAtomically.ts'
import { readSetting } from './updateFile.ts'
import { workspaceFolder } from './workspace.ts'

const FILE = 'course.json'

interface CourseSetting {
  readonly schemaVersion: 1
  /** The value for `--course`, either a folder path or a package name. */
  readonly course: string
}

/**
 * Returns the course that the workspace uses when `--course` is omitted, or null for the built-in course.
 * Throws `WorkspaceProblem` if the setting is unreadable, because falling back to a default would show the
 * learner's answers from a different course.
 */
export function readCourseSetting(folder: string | undefined): string | null {
  const file = join(workspaceFolder(folder), FILE)
  const text = readSetting(workspaceFolder(folder), FILE)
  if (text === null) return null
  const course = attempt((): unknown => JSON.parse(text).course, null)
  if (typeof course === 'string') return course
  throw new WorkspaceProblem(
    file,
    `${displayPath(file)} is damaged, so your workspace does not know its course`,
    `name it again: ${programName()} init --course FOLDER. Your answers do not change`,
  )
}

/** Stores the workspace's default course. Throws `WorkspaceProblem` if the file can't be written. */
export function writeCourseSetting(folder: string, course: string): void {
  const file = join(folder, FILE)
  explainFileErrors(file, () => {
    makeFolder(folder)
    const setting: CourseSetting = { schemaVersion: 1, course }
    writeAtomically(file, `${JSON.stringify(setting, null, 2)}\n`)
  })
}

/**
 * Returns the folder for a course's answers, notebooks and progress. Each instructor's course gets a separate
 * folder, because lesson names may collide between courses.
 */
export function courseWorkspace(folder: string | undefined, id: string | null): string | undefined {
  return id === null ? folder : join(workspaceFolder(folder), 'courses', id)
}
