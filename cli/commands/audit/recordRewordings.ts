/** Implements `audit --reworded`, which keeps stored results valid after the wording of checks has changed. */

import { join, resolve } from 'node:path'
import { count } from '../../../src/core/base/verdict.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import { type Rewording, recordRewording } from '../../../src/exercises/audit/recordRewording.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseFolders } from '../../../src/exercises/format/exerciseFolders.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { renamesFile } from '../../../src/exercises/format/renames.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import { UsageProblem } from '../../errors.ts'
import { EXIT, type Io, type Options, print, printJson } from '../command.ts'

/** `absent` means that the earlier copy doesn't have the exercise, so nobody has results to keep. */
type Outcome = { readonly id: string } & (Rewording | { readonly kind: 'absent' })

/** `reference` is the folder of an earlier copy of the course, or the version of a single exercise. */
export function recordRewordings(
  io: Io,
  exercises: readonly Exercise[],
  reference: string,
  options: Options,
): number {
  const other = ['lessons', 'labs', 'update', 'mutate', 'write'].find((name) => options[name] !== undefined)
  if (other !== undefined)
    throw new UsageProblem(`--reworded can't be combined with --${other}`, 'leave out one of them')
  const own = join(currentCourse().folder, 'exercises')
  if (exercises.length === 0 || exercises.some(({ folder }) => resolve(folder, '..') !== own))
    throw new UsageProblem(
      exercises.length === 0
        ? 'this course has no exercises of its own'
        : `${exercises[0]!.id} is a built-in exercise, not one of this course`,
      'select the course that you reworded with --course FOLDER',
    )
  const earlier = earlierCopies(exercises, reference, own)
  for (const exercise of exercises) io.requireWritable(renamesFile(exercise))
  const outcomes = exercises.map((exercise, i): Outcome => {
    const copy = earlier[i]
    return { id: exercise.id, ...(copy === undefined ? { kind: 'absent' } : recordRewording(exercise, copy)) }
  })
  if (options['json'] === true) printJson(io, { exercises: outcomes })
  else {
    const width = Math.max(...outcomes.map(({ id }) => id.length))
    print(
      io,
      outcomes.flatMap((outcome) => {
        const isRefused = outcome.kind === 'refused'
        const first = toned(
          isRefused ? 'bad' : 'plain',
          `${isRefused ? '✗' : '✓'}  ${outcome.id.padEnd(width)}  `,
        )
        return wrapSpans(plain(describe(outcome)), io.columns, { first, rest: plain(' '.repeat(width + 5)) })
      }),
    )
  }
  return outcomes.some(({ kind }) => kind === 'refused') ? EXIT.failed : EXIT.good
}

function earlierCopies(
  exercises: readonly Exercise[],
  reference: string,
  own: string,
): readonly (Exercise | string | undefined)[] {
  const root = resolve(reference, 'exercises')
  const folders = exerciseFolders(root)
  if (folders.length === 0 && /^[0-9a-f]{12}$/.test(reference)) {
    if (exercises.length === 1) return [reference]
    throw new UsageProblem(
      'a version belongs to one exercise',
      `write: ${programName()} audit EXERCISE --reworded ${reference}`,
    )
  }
  const next = 'give a copy of the course from before the rewording, such as a git worktree'
  if (folders.length === 0)
    throw new UsageProblem(
      `${reference} is neither a course with exercises nor a version of 12 hex digits`,
      next,
    )
  if (root === own) throw new UsageProblem(`${reference} is the course itself`, next)
  return exercises.map(({ id }) => {
    const found = folders.find((one) => one.id === id)
    return found && loadExercise(found.folder)
  })
}

function describe(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'recorded':
      return `now counts as version ${outcome.version}${outcome.renamed === 0 ? '' : `; ${count(outcome.renamed, 'check')} renamed`}`
    case 'unchanged':
      return `already counts as version ${outcome.version}`
    case 'absent':
      return 'not in the earlier copy, so there is nothing to record'
    case 'refused':
      return `not recorded, because ${outcome.why}`
  }
}
