/** Selects the course that a command operates on. */

import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { setImageLocator } from '../../src/core/draw/media/imageSpans.ts'
import { displayPath } from '../../src/host/files/displayPath.ts'
import { programName } from '../../src/host/files/programName.ts'
import {
  builtInCourse,
  COURSE_FILE,
  type CourseFolder,
  CourseProblem,
  readCourseFolder,
} from '../../src/lessons/format/course/courseFolder.ts'
import { setCurrentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { shownImage } from '../../src/lessons/format/media/findImage.ts'
import { UsageProblem } from '../errors.ts'

/** The name of the built-in course, as given to `--course`. */
export const BUILT_IN_COURSE = 'splitbrain'

/**
 * Sets the current course. `word` is the value of `--course`, and takes precedence over the workspace's
 * `setting`. Throws `UsageProblem` if the course does not exist.
 */
export function selectCourse(word: string | undefined, setting: string | null): void {
  const wanted = word ?? setting ?? BUILT_IN_COURSE
  setCurrentCourse(word === undefined ? courseOfWorkspace(wanted) : findCourse(wanted))
  setImageLocator((href, folder) => {
    const image = shownImage(href, folder)
    return image && { path: displayPath(image.file), url: pathToFileURL(image.file).href }
  })
}

/**
 * Finds a course by path or by package name. Packages are looked up in the `node_modules` folders of the
 * working directory and its ancestors.
 */
function findCourse(word: string): CourseFolder {
  if (word === BUILT_IN_COURSE) return builtInCourse()
  const folder = resolve(word)
  const found = existsSync(folder) ? folder : packageFolder(word, process.cwd())
  if (found === null)
    throw new UsageProblem(
      `there is no course ${word}: it is neither a folder nor an installed package`,
      `name the folder that contains ${COURSE_FILE}, or create a course: ${programName()} new course FOLDER`,
    )
  return readCourseFolder(found)
}

function courseOfWorkspace(setting: string): CourseFolder {
  try {
    return findCourse(setting)
  } catch (error) {
    if (
      !(error instanceof UsageProblem || error instanceof CourseProblem) ||
      existsSync(join(setting, COURSE_FILE))
    )
      throw error
    throw new UsageProblem(
      `your workspace refers to a course that no longer exists: ${displayPath(setting)}`,
      `specify its new location: ${programName()} init --course FOLDER. To use the built-in course: ${programName()} init --course ${BUILT_IN_COURSE}`,
    )
  }
}

function packageFolder(name: string, from: string): string | null {
  if (!/^(?:@[\w.-]+\/)?[\w-][\w.-]*$/.test(name)) return null
  const folder = join(from, 'node_modules', name)
  if (existsSync(folder)) return folder
  return dirname(from) === from ? null : packageFolder(name, dirname(from))
}
