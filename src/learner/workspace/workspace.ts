/** Manages the learner's workspace folder without ever discarding a file that the learner wrote. */

import { constants, copyFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, dirname, extname, join, resolve } from 'node:path'
import process from 'node:process'
import { type AnswerFile, isStarter, misnamedAnswer, startFiles } from '../../exercises/format/answerFiles.ts'
import {
  answerCompilerOptions,
  GLOBALS,
  strictCompilerOptions,
  writeGlobals,
} from '../../exercises/format/answerTypes.ts'
import type { Exercise } from '../../exercises/format/exercise.ts'
import { PROJECT } from '../../exercises/format/exerciseFolders.ts'
import { isProgramEntry, storeEntry, templateOf, wordedFor } from '../../exercises/format/programStore.ts'
import { PROJECT_FOLDER, storeFiles } from '../../exercises/format/project.ts'
import { scenariosIn } from '../../exercises/format/scenarioFiles.ts'
import { chooseReference, linkToReference } from '../../exercises/format/taskReference.ts'
import { givenText } from '../../exercises/format/translatedCopy.ts'
import { displayPath } from '../../host/files/displayPath.ts'
import { exists, readIfExists } from '../../host/files/exists.ts'
import { explainFileErrors, WorkspaceProblem } from '../../host/files/fileErrors.ts'
import { makeWritable } from '../../host/files/makeWritable.ts'
import { tryReadText } from '../../host/files/tryRead.ts'
import { backUp, datedName, makeFolder, writeAtomically } from '../../host/files/writeAtomically.ts'
import { isGeneratedTsconfig } from '../../migrations/starters/generatedTsconfig.ts'
import { sourceFiles } from '../../systems/runtime/standalone/lockstep/settings.ts'
import { copyReference, copyTask } from './taskCopy.ts'

/**
 * Returns the workspace folder. This is `folder` if given, or else `SPLITBRAIN_WORKSPACE`, or else
 * `~/splitbrain`.
 */
export function workspaceFolder(folder?: string): string {
  return resolve(folder ?? (process.env['SPLITBRAIN_WORKSPACE'] || join(homedir(), 'splitbrain')))
}

export interface Workspace {
  readonly folder: string
}

/** Creates any missing folders and editor configuration files. Throws `WorkspaceProblem` on failure. */
export function openWorkspace(folder: string): Workspace {
  return explainFileErrors(folder, () => {
    makeFolder(join(folder, 'answers'))
    writeTsconfig(join(folder, 'tsconfig.json'))
    writeGlobals(folder)
    return { folder }
  })
}

/**
 * Returns the path of the learner's answer to an exercise. For a multi-file answer, this is the entry file.
 */
export function answerFile({ folder }: Workspace, exercise: Exercise): string {
  if (exercise.stage !== undefined) return storeEntry(projectFolder({ folder }))
  return join(folder, 'answers', exercise.id, 'start.ts')
}

/** Returns the folder of an answer within any workspace, with forward slashes. */
export function answerFolderOf({ id, stage }: Exercise): string {
  return stage === undefined ? `answers/${id}` : PROJECT
}

/** Returns the folder of the learner's store, which is the answer to every stage of the final project. */
export function projectFolder({ folder }: Workspace): string {
  return join(folder, PROJECT)
}

/**
 * Writes a trace to a new file and returns its path, or null if the name is taken. Throws `WorkspaceProblem`
 * on failure.
 */
export function writeStory({ folder }: Workspace, name: string, text: string): string | null {
  const file = join(folder, 'stories', `${name}.story`)
  return explainFileErrors(file, () => {
    makeFolder(dirname(file))
    if (exists(file)) return null
    writeFileSync(file, text, { flag: 'wx' })
    return file
  })
}

/**
 * Copies the task and, on first use, the starter files, and returns the entry file's path. Throws `WorkspaceProblem` on
 * failure.
 */
export function openAnswer(workspace: Workspace, exercise: Exercise): string {
  const file = answerFile(workspace, exercise)
  return explainFileErrors(file, () => {
    makeFolder(dirname(file))
    if (isProgramEntry(file)) {
      copyTask(wordedFor(file, exercise).task, dirname(file), exercise.folder)
      return file
    }
    const other = exists(file) ? null : misnamedAnswer(exercise, file)
    if (other !== null)
      throw new WorkspaceProblem(
        join(dirname(file), other),
        `your answer is in ${displayPath(join(dirname(file), other))}, and only ${basename(file)} is checked`,
        `rename the file to ${basename(file)}`,
      )
    // If `start.ts` exists, don't restore the other files, because the learner may have deleted them on
    // purpose.
    if (!exists(file))
      for (const source of [...startFiles(exercise), ...firstScenarios(exercise)])
        copyIfMissing(source, dirname(file))
    else updateStarter(exercise, dirname(file))
    // A stage has a guide of its own.
    const reference = exercise.stage === undefined ? chooseReference(exercise) : null
    if (reference !== null) copyReference(workspace.folder, reference)
    copyTask(
      exercise.task + (reference === null ? '' : linkToReference(reference)),
      dirname(file),
      exercise.folder,
    )
    if (exercise.stage !== undefined) writeProjectTsconfig(dirname(file))
    return file
  })
}

/** Copies the starter scenarios if the learner has no scenarios. Throws `WorkspaceProblem` on failure. */
export function openScenarios(workspace: Workspace, exercise: Exercise): void {
  const folder = dirname(answerFile(workspace, exercise))
  if (scenariosIn(folder).length > 0) return
  explainFileErrors(folder, () => {
    for (const source of firstScenarios(exercise)) copyIfMissing(source, folder)
  })
}

export function firstScenarios({ folder, scenarios }: Exercise): readonly AnswerFile[] {
  return scenarios.map((name) => ({ name, path: join(folder, name) }))
}

function copyIfMissing({ name, path }: AnswerFile, folder: string): void {
  const target = join(folder, name)
  if (exists(target)) return
  const [original, text] = [readFileSync(path, 'utf8'), givenText(path)]
  // A starter may include a binary file.
  if (text === original) copyFileSync(path, target, constants.COPYFILE_EXCL)
  else writeFileSync(target, text, { flag: 'wx' })
  makeWritable(target)
}

/**
 * Returns whether the learner has edited a starter file or written a misnamed one, such as `start.js`. A file that
 * can't be read counts as edited.
 */
export function hasAnswer(workspace: Workspace, exercise: Exercise): boolean {
  const file = answerFile(workspace, exercise)
  try {
    if (misnamedAnswer(exercise, file) !== null) return true
    if (isProgramEntry(file) && templateOf(file) === null) return true
    return starterOf(exercise, file).some((start) => {
      const own = readIfExists(join(dirname(file), start.name))
      return own !== null && !isStarter(exercise, start, own.toString())
    })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error
    return true
  }
}

/** Lists the starter files of the language that the answer is in. A program of the learner's own has none. */
function starterOf(exercise: Exercise, entry: string): readonly AnswerFile[] {
  if (!isProgramEntry(entry)) return startFiles(exercise)
  const template = templateOf(entry)
  const files = template === null ? [] : [...storeFiles('start', join(PROJECT_FOLDER, template))]
  return files.map(([name, path]) => ({ name, path }))
}

/**
 * Replaces the starter of an earlier release or another language with the current one. If the learner has edited any of its files, the
 * others stay too, because the edit may depend on them.
 */
function updateStarter(exercise: Exercise, folder: string): void {
  const files = startFiles(exercise).map((start) => ({ start, own: tryReadText(join(folder, start.name)) }))
  if (!files.every(({ start, own }) => own !== null && isStarter(exercise, start, own))) return
  try {
    for (const { start, own } of files) {
      const [file, text] = [join(folder, start.name), givenText(start.path)]
      if (own !== text) writeAtomically(file, text, () => tryReadText(file) === own)
    }
  } catch (error) {
    // The old starter in a read-only or full folder can still be checked.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error
  }
}

/**
 * Restores the starter files, first backing up each edited file under a timestamped name such as
 * `start.2026-11-22T21-15-00.ts`. Returns the path of the first backup, or null if no file was edited.
 */
export function resetAnswer(workspace: Workspace, exercise: Exercise, now: Date): string | null {
  const file = answerFile(workspace, exercise)
  const folder = dirname(file)
  if (isProgramEntry(file))
    return explainFileErrors(folder, () => resetProgram(file, starterOf(exercise, file), now))
  return explainFileErrors(folder, () => {
    makeFolder(folder)
    const changed = startFiles(exercise).filter(({ name, path }) => {
      const own = join(folder, name)
      // Let read errors propagate, so that an unreadable answer isn't mistaken for a missing one.
      return exists(own) && readFileSync(own, 'utf8') !== givenText(path)
    })
    // A file may be read-only.
    for (const { name } of [...startFiles(exercise), ...firstScenarios(exercise)])
      makeWritable(join(folder, name))
    // Make all backups first, so that a full disk leaves the answer untouched.
    const backups = changed
      .filter((start) => !isStarter(exercise, start, readFileSync(join(folder, start.name), 'utf8')))
      .map(({ name }) => backUp(join(folder, name), now))
    for (const { name, path } of changed) writeAtomically(join(folder, name), givenText(path))
    for (const start of startFiles(exercise)) copyIfMissing(start, folder)
    return backups[0] ?? null
  })
}

/** The whole folder is backed up, because a build would also compile a backup or a leftover file inside it. */
function resetProgram(entry: string, starter: readonly AnswerFile[], now: Date): string | null {
  const folder = dirname(entry)
  if (starter.length === 0)
    throw new WorkspaceProblem(
      entry,
      'a program of your own has no starter code',
      `to start over, move ${displayPath(folder)} somewhere else`,
    )
  const added = sourceFiles(folder).filter(
    (file) => extname(file) === extname(entry) && !starter.some(({ name }) => name === file),
  )
  const changed = starter.filter(({ name, path }) => tryReadText(join(folder, name)) !== givenText(path))
  if (added.length + changed.length === 0) return null
  const backup = datedName(folder, now)
  cpSync(folder, backup, { recursive: true })
  for (const file of added) rmSync(join(folder, file))
  for (const { name, path } of changed) writeAtomically(join(folder, name), givenText(path))
  return backup
}

/** A glob for the timestamped backups that `resetAnswer` creates. */
const BACKUPS = '**/*.????-??-??T??-??-??*.ts'

function tsconfigText(compilerOptions = answerCompilerOptions()): string {
  return `${JSON.stringify({ compilerOptions, include: ['answers', GLOBALS], exclude: [BACKUPS] }, null, 2)}\n`
}

/**
 * Creates tsconfig.json, or updates the file so that it points to this installation's type declarations. A
 * file that the learner has edited is left alone.
 */
function writeTsconfig(file: string): void {
  const text = tsconfigText()
  const before = exists(file) ? readFileSync(file, 'utf8') : null
  if (
    before === null ||
    (before !== text && isGeneratedTsconfig(before, [text, tsconfigText(strictCompilerOptions())]))
  )
    writeAtomically(file, text)
}

/** The workspace's own configuration covers only `answers`, and the learner may have edited it. */
function writeProjectTsconfig(folder: string): void {
  const file = join(folder, 'tsconfig.json')
  const config = { extends: '../tsconfig.json', include: ['.', `../${GLOBALS}`], exclude: [BACKUPS] }
  if (!exists(file)) writeAtomically(file, `${JSON.stringify(config, null, 2)}\n`)
}
