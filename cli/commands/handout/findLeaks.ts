/** Finds the solutions and private checks of assigned exercises that students can read despite the handout. */

import { decodeLeniently } from '../../../src/core/base/decodeText.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { readSolution } from '../../../src/exercises/format/solution.ts'
import { findCopiesOf, readStarter } from '../../../src/teaching/grade/index.ts'
import type { HandoutFiles } from './selectFiles.ts'

/** Returns one sentence per leak. `own` are the exercises that the course itself defines. */
export function findLeaks(
  files: HandoutFiles,
  assigned: readonly Exercise[],
  own: readonly Exercise[],
  reviewed: readonly string[],
): readonly string[] {
  const texts = [...files]
    // `publicProtocols` judges these, by the same rule as for the website.
    .filter(([name]) => !reviewed.includes(name))
    .filter(([name]) => /\.(?:[cm]?[jt]s|md|txt)$/.test(name))
    .map(([name, bytes]) => ({ name, text: decodeLeniently(bytes) }))
  const answers = texts.map((file) => [file])
  return assigned.flatMap((exercise) => {
    const { id } = exercise
    if (exercise.stage !== undefined)
      return `${id} is a stage of the final project, whose finished stores come with Splitbrain. grade reports copies of them`
    if (!own.includes(exercise))
      return `${id} is a built-in exercise, so its solution comes with Splitbrain. To change its rules: new variant ${id}`
    const builtIn = exerciseFolders().filter((one) => one.id === id)
    const solution = readSolution(exercise)
    const isUnchanged = builtIn.some((one) => JSON.stringify(readSolution(one)) === JSON.stringify(solution))
    const shares = findCopiesOf(solution, answers, readStarter(exercise))
    const names = exercise.privateChecks?.map(({ name }) => name) ?? []
    const tests = texts.filter(
      ({ text }) => /\brung\b/.test(text) && names.some((name) => text.includes(name)),
    )
    return [
      ...tests
        .filter(({ name }) => !name.endsWith('/hidden/checks.test.ts'))
        .map(({ name }) => `${name} is handed out, and contains a private check of ${id}`),
      ...(isUnchanged ? [`${id} still has the solution of the built-in exercise, which is public`] : []),
      ...texts
        .filter((_, i) => shares[i] !== null)
        .map(({ name }) => `${name} is handed out, and shares most of its code with the solution of ${id}`),
    ]
  })
}
