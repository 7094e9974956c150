/** Finds a class's answers and determines which exercises count toward the grade. */

import { existsSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import type { SourceFile } from '../../../src/exercises/format/solution.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { shellWord } from '../../../src/host/files/shellWord.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import {
  type AnswerOptions,
  assignedExercises,
  type FoundAnswers,
  keyOf,
  readStarter,
  surveySubmissions,
} from '../../../src/teaching/grade/index.ts'
import { findByName } from '../../course/findByName.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { readSubmissions } from './readSubmissions.ts'
import { metadataFile } from './submitterOf.ts'
import { type PlatformFiles, withLateness } from './writeGrades.ts'

export interface FoundClass extends FoundAnswers {
  /** The exercises that count toward each student's total, in course order. */
  readonly assigned: readonly Exercise[]
}

/** `only` lists the assigned exercises, if they were named. Throws `UsageProblem` rather than guessing. */
export function findClass(
  io: Io,
  folder: string,
  exercises: readonly Exercise[],
  only: readonly string[] | null,
  platform: PlatformFiles,
  isAssignment = false,
): FoundClass {
  const options: AnswerOptions = {
    exercises: exercises.map(({ id }) => id),
    stages: exercises.flatMap(({ id, stage }) => (stage === undefined ? [] : id)),
    only,
    isAssignment,
    owner: basename(resolve(folder)).replace(/\.zip$/i, ''),
    course: currentCourse().id,
    starterOf: starterReader(exercises),
  }
  const submitted = readSubmissions(folder, undefined, options.exercises)
  const asClass = surveySubmissions(submitted, options)
  const isAutograder = (platform.gradescope ?? platform.classroom50) !== null
  const found =
    isAutograder && isOneSubmission(folder, asClass)
      ? surveySubmissions(submitted, { ...options, isSingle: true })
      : asClass
  if (found.answers.length === 0)
    throw new UsageProblem(
      `${folder} has no answers`,
      'give a folder or a zip archive with a file or a folder for each student',
    )
  const inferred = assignedExercises(found.answers)
  const command = `${programName()} grade ${shellWord(folder)} --exercise`
  if (only === null && inferred.exercises.length === 0)
    throw new UsageProblem(
      'it is unclear which exercise these answers are for',
      `${command} EXERCISE; ${programName()} exercises lists them`,
    )
  const assigned = exercises.filter(({ id }) => (only ?? inferred.exercises).includes(id))
  if (only === null && inferred.doubt !== null && (platform.moodle ?? platform.canvas) !== null)
    throw new UsageProblem(
      `the gradebook cannot be filled in, because it is unclear which exercises were assigned: ${inferred.doubt}`,
      `list the assigned ones with --exercise. The submissions contain: ${assigned.map(({ id }) => id).join(',')}`,
    )
  return { ...found, answers: withLateness(io, found.answers, platform), assigned }
}

/** Returns a function that reads an exercise's starter code, at most once. */
export function starterReader(exercises: readonly Exercise[]): (id: string) => readonly SourceFile[] {
  const starters = new Map<string, readonly SourceFile[]>()
  return (id) => {
    const exercise = exercises.find((one) => one.id === id)!
    // An incident has no folder, and no starter.
    return starters.getOrInsertComputed(id, () => (exercise.folder === '' ? [] : readStarter(exercise)))
  }
}

/** Resolves the comma-separated value of `--exercise`. */
export function exerciseIds(list: string, exercises: readonly Exercise[]): readonly string[] {
  const names = list.split(',').map((name) => name.trim())
  if (names.includes(''))
    throw new UsageProblem(
      `--exercise "${list}" contains an empty name`,
      'separate the names with commas: --exercise paxos,raft-log',
    )
  return [...new Set(names.map((name) => findByName(exercises, name, 'exercise').id))]
}

/**
 * An autograder's folder holds whatever one student uploaded, under any names. Returns false if the folder
 * has complete answers from several students, or if it was already parsed as one valid submission.
 */
function isOneSubmission(folder: string, { answers }: FoundAnswers): boolean {
  if (existsSync(metadataFile(folder))) return true
  const students = new Set(answers.map(({ student }) => keyOf(student)))
  if (students.size === 1 && answers.every(({ problem }) => problem === null)) return false
  const complete = answers.filter(({ files }) => /\bdefineNode\b/.test(files[0]?.text ?? ''))
  return new Set(complete.map(({ student }) => keyOf(student))).size < 2
}
