/** Checks collected answers for `class`, so that it can count the students who sent no progress file. */

import { basename, resolve } from 'node:path'
import { count } from '../../../src/core/base/verdict.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { withPrivateChecks } from '../../../src/exercises/format/privateChecks.ts'
import { DEFAULT_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import {
  type Answer,
  findAnswers,
  type GradedAnswer,
  gradeClass,
  maxJudges,
  ResultCache,
} from '../../../src/teaching/grade/index.ts'
import { type Io, interruptSignal } from '../command.ts'
import { starterReader } from './findClass.ts'
import { readSubmissions, resultsFolder } from './readSubmissions.ts'

/** Returns the answers in the submissions, to the exercise `only` or else to any. */
export function findHomework(
  folder: string,
  exercises: readonly Exercise[],
  only: Exercise | null,
): readonly Answer[] {
  const ids = exercises.map(({ id }) => id)
  return findAnswers(readSubmissions(folder, undefined, ids), {
    exercises: ids,
    only: only?.id ?? null,
    isAssignment: true,
    owner: basename(resolve(folder)).replace(/\.zip$/i, ''),
    course: currentCourse().id,
    starterOf: starterReader(exercises),
  })
}

/** Reuses the results in `grade`'s default folder, and writes nothing. Returns null if interrupted. */
export async function checkHomework(
  io: Io,
  folder: string,
  answers: readonly Answer[],
  exercises: readonly Exercise[],
  runsPrograms: boolean,
): Promise<readonly GradedAnswer[] | null> {
  if (answers.length === 0) return []
  io.err(`checking ${count(answers.length, 'answer')}\n`)
  const signal = interruptSignal(io)
  const answered = exercises.filter(({ id }) => answers.some(({ exercise }) => exercise === id))
  return gradeClass(answers, answered.map(withPrivateChecks), {
    command: 'class',
    runsPrograms,
    judges: maxJudges(),
    seeds: [1],
    limits: DEFAULT_LIMITS,
    cache: new ResultCache(resultsFolder(folder), () => {}),
    signal,
  }).finally(() => io.onInterrupt(null))
}
