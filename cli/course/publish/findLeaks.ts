/** Finds the solutions and private checks of assigned exercises that students could read. */

import { decodeLeniently } from '../../../src/core/base/formats/decodeText.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { hasSolution, readSolution } from '../../../src/exercises/format/solution.ts'
import { COURSE_FILE } from '../../../src/lessons/format/course/courseFolder.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { findCopiesOf, readStarter } from '../../../src/teaching/grade/index.ts'

/**
 * Returns a sentence for each file that gives away one of the course's own `assigned` exercises, unless `course.yaml`
 * allows that. `files` are keyed by their path in the course, and `publicProtocols` has judged the `reviewed` ones.
 */
export function findUndecided(
  files: ReadonlyMap<string, Uint8Array>,
  assigned: readonly Exercise[],
  reviewed: readonly string[],
): readonly string[] {
  const { public: allowed = [], protocols = {} } = currentCourse()
  const decided = [...reviewed, ...allowed, ...Object.keys(protocols).map((name) => `protocols/${name}`)]
  const texts = [...files]
    .filter(([name]) => !decided.includes(name) && /\.(?:[cm]?[jt]s|md|txt)$/.test(name))
    .map(([name, bytes]) => ({ name, text: decodeLeniently(bytes) }))
  const answers = texts.map((file) => [file])
  // A handout has neither solutions nor private checks.
  return assigned.filter(hasSolution).flatMap((exercise) => {
    const shares = findCopiesOf(readSolution(exercise), answers, readStarter(exercise))
    const names = exercise.privateChecks?.map(({ name }) => name) ?? []
    return texts.flatMap(({ name, text }, i) => {
      const hasCheck =
        !name.endsWith('/hidden/checks.test.ts') &&
        /\brung\b/.test(text) &&
        names.some((one) => text.includes(one))
      if (!hasCheck && shares[i] === null) return []
      const secret = hasCheck ? 'a private check' : 'the solution'
      return `${name} gives away ${secret} of the exercise ${exercise.id}. Remove that code or what refers to the file, or publish it by adding "public: [${name}]" to ${COURSE_FILE}`
    })
  })
}

/** Returns a sentence for each assigned exercise whose solution comes with Splitbrain. The course defines `own`. */
export function findBuiltInSolutions(
  assigned: readonly Exercise[],
  own: readonly Exercise[],
): readonly string[] {
  return assigned.flatMap((exercise) => {
    const { id } = exercise
    if (exercise.stage !== undefined)
      return `${id} is a stage of the final project, whose finished stores come with Splitbrain. grade reports copies of them`
    if (!own.includes(exercise))
      return `${id} is a built-in exercise, so its solution comes with Splitbrain. To change its rules: new variant ${id}`
    const solution = JSON.stringify(readSolution(exercise))
    const isUnchanged = exerciseFolders().some(
      (one) => one.id === id && JSON.stringify(readSolution(one)) === solution,
    )
    return isUnchanged ? `${id} still has the solution of the built-in exercise, which is public` : []
  })
}
