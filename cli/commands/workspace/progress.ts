/** The `progress` command, which exports the learner's progress or imports it on another machine. */

import { statSync } from 'node:fs'
import { count } from '../../../src/core/base/verdict.ts'
import { escapeJsonControls, stripControls } from '../../../src/core/draw/controlCharacters.ts'
import { nearest } from '../../../src/core/scenario/words.ts'
import { loadExercise } from '../../../src/exercises/format/loadExercise.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { readIfExists } from '../../../src/host/files/exists.ts'
import { explainFileErrors } from '../../../src/host/files/fileErrors.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { ZipProblem } from '../../../src/learner/archive/readZip.ts'
import {
  type ImportedWork,
  readWork,
  type WorkFiles,
  writeWork,
} from '../../../src/learner/archive/workArchive.ts'
import { answerPath } from '../../../src/learner/archive/workPaths.ts'
import {
  mergeProgress,
  NO_PROGRESS,
  type Progress,
  progressText,
  readStoredProgress,
} from '../../../src/learner/workspace/progress.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { ReviewFile } from '../../../src/learner/workspace/reviewFile.ts'
import { type Reviews, storedReviews } from '../../../src/learner/workspace/reviews.ts'
import { hasAnswer, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { SETTINGS_FILE } from '../../../src/systems/runtime/standalone/lockstep/settings.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import { UsageProblem } from '../../errors.ts'
import { type CliCommand, EXIT, type Io, tell } from '../command.ts'
import { readOwnFiles } from './readOwnFiles.ts'
import { START_OVER } from './startOver.ts'
import { writeOwnFiles } from './writeOwnFiles.ts'

const MAX_LISTED = 20

/** An exported file. It has no `reviews` if the learner has none. */
type Exported = Progress & { readonly reviews?: unknown }

export const progress: CliCommand = {
  usage: 'progress <what> [file]',
  says: 'progress export FILE writes your progress to a file; progress import FILE merges it into the progress on this machine. A FILE.zip holds your own files too, and the website reads and writes it',
  summary: 'export or import your progress',
  run(io, [what, file]) {
    switch (what) {
      case 'export':
        return exportProgress(io, file)
      case 'import':
        return importProgress(io, file)
    }
    const near = nearest(what!, ['export', 'import'])
    const problem = `progress can export or import, not "${what}"`
    if (what === 'reset') throw new UsageProblem(problem, START_OVER)
    throw new UsageProblem(
      problem,
      near === null
        ? `such as: ${programName()} progress export my-progress.json`
        : `did you mean: ${programName()} progress ${near}`,
    )
  },
}

/**
 * Writes the progress to `file`, or to standard output if `file` is omitted or is `-`. Throws `UsageProblem`
 * if the stored progress is unusable or empty.
 */
function exportProgress(io: Io, file: string | undefined): number {
  const progressFile = new ProgressFile(io.workspace)
  if (progressFile.damage !== null) io.err(`${progressFile.damage}\n`)
  const own = displayPath(progressFile.path)
  if (progressFile.problem !== null)
    throw new UsageProblem(`nothing was exported, because ${own} cannot be used`, progressFile.problem)
  const { reviews, problem, damage, path } = new ReviewFile(io.workspace)
  if (damage !== null) io.err(`${damage}\n`)
  if (problem !== null)
    throw new UsageProblem(`nothing was exported, because ${displayPath(path)} cannot be used`, problem)
  const exported: Exported = {
    ...withEdits(progressFile.progress, io.workspace),
    ...(reviewedFlashcards(reviews) > 0 && { reviews }),
  }
  const text = progressText(exported)
  const work = isArchive(file) ? readOwnFiles(workspaceFolder(io.workspace), file!) : null
  if (text === progressText(NO_PROGRESS) && !work?.files.size)
    throw new UsageProblem(
      `nothing was exported, because ${own} has no progress`,
      'if your workspace is another folder, name it with --workspace FOLDER',
    )
  if (file === undefined || file === '-') {
    io.out(escapeJsonControls(text))
    return EXIT.good
  }
  requireEarlierExport(io, file)
  if (work !== null) {
    io.writeFile(file, archiveOf(text, work.files))
    if (work.omitted.length > 0) io.err(`Not in the archive: ${listPaths(work.omitted)}\n`)
    if (work.omitted.includes('courses/')) io.err('Export the work of each other course with --course.\n')
    tell(
      io,
      `Written to ${file}: ${progressSummary(progressFile.progress, reviews)}, ${filesSummary(work.files)}.\n`,
    )
    return EXIT.good
  }
  io.writeFile(file, text)
  tell(io, `Written to ${file}: ${progressSummary(progressFile.progress, reviews)}.\n`)
  return EXIT.good
}

/** Throws `UsageProblem` unless `file` is new or an earlier export. */
function requireEarlierExport(io: Io, file: string): void {
  const refuse = (why: string): UsageProblem => new UsageProblem(why, 'give the name of a new file')
  io.requireWritable(file)
  if (!explainFileErrors(file, () => statSync(file, { throwIfNoEntry: false }))?.isFile()) return
  if (isArchive(file)) {
    if ('problem' in readArchive(file))
      throw refuse(`${file} exists and is not a readable export of your work`)
    return
  }
  const before = io.readFile(file)
  if ('problem' in before) throw refuse(before.problem)
  if (before.text.trim() !== '' && readStoredProgress(before.text).progress === NO_PROGRESS)
    throw refuse(`${file} exists and is not a progress file`)
}

function isArchive(file: string | undefined): boolean {
  return /\.zip$/i.test(file ?? '')
}

function archiveOf(progress: string, files: WorkFiles): Uint8Array {
  try {
    return writeWork({ progress, files })
  } catch (error) {
    if (!(error instanceof ZipProblem)) throw error
    throw new UsageProblem(
      `the archive was not written: ${error.message}`,
      'move large files out of the workspace',
    )
  }
}

function readArchive(
  file: string,
): { readonly text: string; readonly work: ImportedWork } | { readonly problem: string } {
  try {
    const bytes = readIfExists(file)
    if (bytes === null) return { problem: `there is no file ${file}` }
    const work = readWork(bytes)
    return { text: work.progress, work }
  } catch (error) {
    if (error instanceof ZipProblem) return { problem: `${file} can't be imported: ${error.message}` }
    const { code } = error as NodeJS.ErrnoException
    if (code === undefined) throw error
    return { problem: `${file} can't be read (${code})` }
  }
}

/** Marks the answers that pass no check yet, which `class` couldn't otherwise tell from untouched starters. */
function withEdits(own: Progress, folder: string | undefined): Progress {
  const failing = Object.entries(own.exercises).filter(([, { held, passed }]) => held === 0 && !passed)
  if (failing.length === 0) return own
  const workspace = { folder: workspaceFolder(folder) }
  const exercises = listExercises()
  const edited = failing
    .filter(([id]) =>
      exercises.some((one) => one.id === id && hasAnswer(workspace, loadExercise(one.folder))),
    )
    .map(([id, result]) => [id, { ...result, edited: true }] as const)
  return { ...own, exercises: { ...own.exercises, ...Object.fromEntries(edited) } }
}

/** Merges the file into the local progress, keeping the better result for each exercise. */
function importProgress(io: Io, file: string | undefined): number {
  if (file === undefined)
    throw new UsageProblem('which file?', `${programName()} progress import FILE, or - for standard input`)
  const archive = isArchive(file) ? readArchive(file) : null
  const read = archive ?? (file === '-' ? { text: io.read() } : io.readFile(file))
  if ('problem' in read)
    throw new UsageProblem(read.problem, `make one with: ${programName()} progress export FILE`)
  const name = file === '-' ? 'standard input' : file
  const { progress: other, state } = readStoredProgress(read.text)
  if (read.text.trim() === '')
    throw new UsageProblem(`${name} is empty`, `make it again: ${programName()} progress export FILE`)
  if (other === NO_PROGRESS)
    throw new UsageProblem(
      `${name} has no progress that this version can read`,
      `make it with the same version of splitbrain: ${programName()} progress export FILE`,
    )
  const { reviews: exportedReviews, ...imported }: Exported = other
  const stored = exportedReviews === undefined ? null : storedReviews(exportedReviews)
  const worst = state === 'whole' ? (stored?.state ?? state) : state
  if (worst !== 'whole')
    io.err(
      worst === 'newer'
        ? `A newer version of splitbrain has written ${name}. What this version understands is imported.\n`
        : `Parts of ${name} are damaged. The rest is imported.\n`,
    )
  const progressFile = new ProgressFile(io.workspace)
  if (progressFile.damage !== null) io.err(`${progressFile.damage}\n`)
  progressFile.record((own) => mergeProgress(imported, own))
  if (progressFile.problem !== null) throw new UsageProblem(progressFile.problem)
  const reviewFile = new ReviewFile(io.workspace)
  if (stored !== null) reviewFile.add(stored.reviews)
  if (reviewFile.hasUnsaved)
    throw new UsageProblem('your progress was imported, but not your reviews', reviewFile.problem)
  if (reviewFile.warning !== null) io.err(`${reviewFile.warning}\n`)
  if (archive !== null && 'work' in archive) {
    const { files, ignored } = archive.work
    writeOwnFiles(io, files)
    if (ignored.length > 0)
      io.err(`Left out, because a workspace has no place for them: ${listPaths(ignored)}\n`)
    if (files.size > 0) tell(io, `Imported ${filesSummary(files)}.\n`)
  }
  tell(io, `Your progress now: ${progressSummary(progressFile.progress, reviewFile.reviews)}.\n`)
  return EXIT.good
}

function filesSummary(files: WorkFiles): string {
  const entries = [...files.keys()].filter((path) =>
    ['start.ts', SETTINGS_FILE].includes(answerPath(path)?.name ?? ''),
  )
  const answers = new Set(entries.map((path) => answerPath(path)?.folder))
  return `${count(answers.size, 'answer')}, ${count(files.size, 'file')} in all`
}

function listPaths(paths: readonly string[]): string {
  const more = paths.length > MAX_LISTED ? `, and ${paths.length - MAX_LISTED} more` : ''
  return stripControls(paths.slice(0, MAX_LISTED).join(', ')) + more
}

function reviewedFlashcards({ cards }: Reviews): number {
  return Object.keys(cards).length
}

function progressSummary({ lessons, exercises }: Progress, reviews: Reviews): string {
  const finished = Object.values(lessons).filter((lesson) => lesson.finished).length
  const passed = Object.values(exercises).filter((exercise) => exercise.passed).length
  const cards =
    reviewedFlashcards(reviews) === 0 ? '' : `, ${count(reviewedFlashcards(reviews), 'flashcard')} reviewed`
  return `${count(finished, 'lesson')} finished, ${count(passed, 'exercise')} passed${cards}`
}
