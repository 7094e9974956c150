/** Copies a built-in exercise into an instructor's course, where it can be changed for grading. */

import { existsSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { startFiles } from '../../../src/exercises/format/answerFiles.ts'
import { versionedFiles } from '../../../src/exercises/format/checksVersion.ts'
import { EXERCISES, exerciseFolders, SHARED } from '../../../src/exercises/format/exerciseFolders.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { bundlePicture } from '../../../src/exercises/format/pictureFile.ts'
import { PRIVATE_CHECKS } from '../../../src/exercises/format/privateChecks.ts'
import { renamesFile } from '../../../src/exercises/format/renames.ts'
import { solutionFiles } from '../../../src/exercises/format/solution.ts'
import { readCourseText } from '../../../src/host/files/courseFiles.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { findByName } from '../../course/findByName.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { printSteps, writeNew } from './writeNew.ts'

/** Keeps the id, so that the copy replaces the original. Known answers would not survive a change of rules. */
export function newVariant(io: Io, word: string): number {
  const course = currentCourse()
  if (course.id === null)
    throw new UsageProblem(
      'a variant belongs in a course of your own, but the built-in course is selected',
      `create one with "${programName()} new course FOLDER", and add --course FOLDER`,
    )
  const exercise = loadExercise(findByName(exerciseFolders(), word, 'exercise').folder)
  const { id, folder, scenarios } = exercise
  const taken = exerciseFolders(join(course.folder, 'exercises')).find((one) => one.id === id)
  if (taken !== undefined)
    throw new UsageProblem(`your course already has its own ${id}`, `edit it in ${taken.folder}`)
  const sources = new Set([
    ...['task.md', ...scenarios].map((name) => join(folder, name)),
    ...[...startFiles(exercise), ...solutionFiles(exercise)].map(({ path }) => path),
    ...(bundlePicture(exercise)?.files ?? []),
    ...versionedFiles(exercise),
    ...[renamesFile(exercise)].filter(existsSync),
  ])
  const files = [...sources]
    .map((path) => [join('exercises', relative(EXERCISES, path)), readCourseText(path)] as const)
    .filter(([path]) => basename(dirname(path)) !== SHARED || !existsSync(join(course.folder, path)))
  const copy = join('exercises', basename(folder))
  const written = writeNew(io, Object.fromEntries(files))
  return printSteps(io, written, `This copy replaces the built-in ${id} in your course. `, [
    `${copy}/task.md: add or change a rule, so that the public solution is no longer right`,
    `${copy}/hidden/: implement the rule in the solution, and check it in checks.test.ts or ${PRIVATE_CHECKS}`,
    `${copy}/hidden/wrong.md: write a wrong answer for each check that you add`,
    `run: ${programName()} audit ${id}`,
  ])
}
