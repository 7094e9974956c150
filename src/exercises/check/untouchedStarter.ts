/** Recognizes the starters that a second pass in insertion order couldn't help. */
import { readFileSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { attempt } from '../../core/base/errors.ts'
import { startFiles } from '../format/answerFiles.ts'
import type { Exercise } from '../format/exercise.ts'
import { EXERCISES } from '../format/exerciseFolders.ts'
import { givenText } from '../format/translatedCopy.ts'

/** `test/slow/insertionOrder.slow.ts` shows this for the built-in exercises. An instructor's starter may need the order. */
export function starterIgnoresOrder({ folder }: Exercise): boolean {
  return resolve(folder, '..') === EXERCISES
}

/** Whether the answer in `file` is such a starter, as this release hands it out. */
export function isUntouchedStarter(exercise: Exercise, file: string): boolean {
  if (!starterIgnoresOrder(exercise)) return false
  return startFiles(exercise).every(({ name, path }) => {
    const own = name === 'start.ts' ? file : join(dirname(file), name)
    // Comparing sizes first avoids reading a pipe or a huge file.
    const equals = (text: string) =>
      statSync(own).size === Buffer.byteLength(text) && readFileSync(own, 'utf8') === text
    return attempt(() => equals(readFileSync(path, 'utf8')) || equals(givenText(path)), false)
  })
}
