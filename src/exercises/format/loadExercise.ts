/** Loads and validates an exercise from its folder. */

import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Message } from 'esbuild'
import { dropComments } from '../../core/draw/markdown/comments.ts'
import { findTitle } from '../../core/draw/markdown/findTitle.ts'
import { STAGES_FILE } from '../../host/app/exerciseNames.ts'
import { CourseFileProblem, readCourseText } from '../../host/files/courseFiles.ts'
import { SourceReader } from './checksVersion.ts'
import { ChecksProblem, type CollectedChecks, collectChecks } from './collectChecks.ts'
import type { Exercise } from './exercise.ts'
import { cachedExercise, fileNames } from './exerciseCache.ts'
import { EXERCISES, ExerciseProblem, exerciseFolders, nameOf } from './exerciseFolders.ts'
import { parseTask, type Task, TaskProblem } from './parseTask.ts'
import { PRIVATE_CHECKS } from './privateChecks.ts'
import { stageOf } from './project.ts'
import { readRenames } from './renames.ts'
import { findStarterLevel } from './starterLevel.ts'
import { fillStage } from './storeWording.ts'
import { REFERENCE_LINK } from './taskReference.ts'

/** Loads all exercises in course order. Throws `ExerciseProblem` for the first invalid folder. */
export function loadExercises(root: string = EXERCISES): readonly Exercise[] {
  return loadExercisesIn(exerciseFolders(root).map(({ folder }) => folder))
}

/** Like `loadExercise` for each folder, but reads the files that the exercises share only once. */
export function loadExercisesIn(folders: readonly string[]): readonly Exercise[] {
  const sources = new SourceReader()
  return folders.map((folder) => cachedExercise(folder, sources) ?? readExercise(folder))
}

/**
 * Loads an exercise, using the build-time cache if the exercise's files are unchanged. Throws
 * `ExerciseProblem` if the exercise is invalid.
 */
export function loadExercise(folder: string): Exercise {
  return cachedExercise(folder) ?? readExercise(folder)
}

/** Reads an exercise from its files, bypassing the cache. Throws `ExerciseProblem` if it is invalid. */
export function readExercise(folder: string): Exercise {
  const { number, id } = nameOf(folder)
  if (id === '')
    throw new ExerciseProblem(
      folder,
      'the name is not NN-slug',
      'name the folder by the number of its lesson and a slug, such as 09-two-phase-commit',
    )
  const task = readPart(
    folder,
    'task.md',
    'describe the task in this file: a heading, then what to write and what the checks judge',
  )
  const start = existsSync(join(folder, 'start')) ? 'start/start.ts' : 'start.ts'
  const stage = stageOf({ folder })
  if (stage === null) readPart(folder, start, 'write the starter code')
  readPart(folder, 'hidden/checks.test.ts', 'write the checks in this file, which is an ordinary Vitest file')
  // Report an invalid file now, rather than when a result is about to be stored.
  readRenames({ folder })
  const title = findTitle(task)?.text
  if (!title)
    throw new ExerciseProblem(
      folder,
      'task.md has no heading',
      'begin it with a line such as: # Two-phase commit',
    )
  const described = readTask(folder, id, task)
  if (described.kind === 'app') readPart(folder, STAGES_FILE, 'write a checkApp for each stage in this file')
  const { firstGoal, ...checks } = readChecks(folder, findStarterLevel(described))
  const exercise: Exercise = {
    id,
    number,
    ...(stage !== null && { stage }),
    title: dropComments(title).trim(),
    folder,
    firstGoal,
    ...described,
    ...checks,
    ...fileNames(folder),
  }
  if (stage === null) return exercise
  const hints = Object.fromEntries(exercise.checks.map((check) => [check.name, check.hints]))
  return fillStage({ ...exercise, templates: { task: exercise.task, hints } })
}

function readTask(folder: string, id: string, task: string): Task {
  try {
    // A handout adds this link for those who read the file itself.
    return parseTask(id, task.replace(REFERENCE_LINK, ''))
  } catch (error) {
    if (error instanceof TaskProblem)
      throw new ExerciseProblem(`${join(folder, 'task.md')}:${error.line}`, error.message, error.next)
    throw error
  }
}

function readChecks(folder: string, starterLevel: number): CollectedChecks & Pick<Exercise, 'privateChecks'> {
  const { checks, firstGoal } = checksIn(folder, 'checks.test.ts', starterLevel)
  if (!existsSync(join(folder, 'hidden', PRIVATE_CHECKS))) return { checks, firstGoal }
  const privateChecks = checksIn(folder, PRIVATE_CHECKS).checks
  const duplicate = privateChecks.find(({ name }) => checks.some((check) => check.name === name))
  if (duplicate !== undefined)
    throw new ExerciseProblem(
      folder,
      `"${duplicate.name}" is both a public and a private check`,
      `rename one of them, and don't import checks.test.ts from hidden/${PRIVATE_CHECKS}`,
    )
  return { checks, firstGoal, privateChecks: privateChecks.map((check) => ({ ...check, isPrivate: true })) }
}

function checksIn(folder: string, name: string, starterLevel = 0): CollectedChecks {
  try {
    const collected = collectChecks(join(folder, 'hidden', name), starterLevel)
    return {
      ...collected,
      checks: collected.checks.map((one) => ({ ...one, hints: one.hints.map(dropComments) })),
    }
  } catch (error) {
    const next =
      error instanceof ChecksProblem
        ? `correct hidden/${name}`
        : `make hidden/${name} load: npx vitest list shows its errors`
    throw new ExerciseProblem(folder, explainLoadError(error, name), next)
  }
}

/** Explains why a checks file failed to load, including the line if the compiler reported one. */
function explainLoadError(error: unknown, name: string): string {
  const first = (error as { errors?: readonly Message[] }).errors?.[0]
  if (first?.location)
    return `hidden/${name} cannot be read: ${first.text} (${basename(first.location.file)}:${first.location.line})`
  const says = error instanceof Error ? error.message.split('\n', 1)[0]! : String(error)
  return error instanceof ChecksProblem ? says : `hidden/${name} cannot be loaded: ${says}`
}

function readPart(folder: string, name: string, next: string): string {
  try {
    return readCourseText(join(folder, name))
  } catch (error) {
    if (error instanceof CourseFileProblem && error.isMissing)
      throw new ExerciseProblem(folder, `${name} is missing`, next)
    throw error
  }
}
