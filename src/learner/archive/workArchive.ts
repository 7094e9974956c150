/** Reads and writes the archive that moves a learner's progress and files between browsers and terminals. */
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import { NO_PROGRESS, readStoredProgress } from '../../learner/workspace/progress.ts'
import { readZip, type ZipEntry, ZipProblem } from './readZip.ts'
import { answerPath, backupPath, isCode, isGenerated, isWorkFile } from './workPaths.ts'
import { writeZip } from './writeZip.ts'

/** The contents of each file, by its path in a workspace. */
export type WorkFiles = ReadonlyMap<string, Uint8Array>

export interface Work {
  /** The text that `progress export` writes, which includes the review history. */
  readonly progress: string
  readonly files: WorkFiles
}

export interface ImportedWork extends Work {
  /** The TypeScript answers among the files, by their folder: `answers/ID`, or `project`. */
  readonly answers: ReadonlyMap<string, AnswerTexts>
  /** The entries that have no place in a workspace. */
  readonly ignored: readonly string[]
}

const PROGRESS = 'progress.json'
const REVIEWS = 'review.json'
export const MAX_WORK_MB = 128

/** Throws `ZipProblem` if `readWork` would refuse the archive. */
export function writeWork({ progress, files }: Work): Uint8Array {
  requireSmall([progress, ...files.values()].map(({ length }) => length))
  const sorted = [...files].sort(([a], [b]) => (a < b ? -1 : 1))
  return writeZip({ [PROGRESS]: progress, ...Object.fromEntries(sorted) })
}

/**
 * Also accepts a plain progress file, and an archive that was unpacked and zipped again. Throws `ZipProblem` for
 * anything else.
 */
export function readWork(bytes: Uint8Array): ImportedWork {
  if (bytes[0] !== 0x50) {
    const progress = decodeLeniently(bytes)
    if (readStoredProgress(progress).progress !== NO_PROGRESS)
      return { progress, files: new Map(), answers: new Map(), ignored: [] }
  }
  const entries = readZip(bytes).map((entry) => ({ ...entry, path: normalizePath(entry.path) }))
  const progress = progressIn(entries)
  const root = progress.path.slice(0, -PROGRESS.length)
  requireSmall(entries.map((entry) => entry.bytes))
  const [files, ignored] = [new Map<string, Uint8Array>(), [] as string[]]
  for (const entry of entries) {
    const path = entry.path.startsWith(root) ? entry.path.slice(root.length) : `../${entry.path}`
    if (isWorkFile(path)) files.set(path, contentsOf(entry))
    // A zipped workspace has its review history in a file of its own, which this format lacks.
    else if (path === REVIEWS || !isGenerated(path)) ignored.push(entry.path)
  }
  return { progress: decodeLeniently(contentsOf(progress)), files, answers: answersIn(files), ignored }
}

function normalizePath(path: string): string {
  return path
    .split('/')
    .filter((part) => part !== '' && part !== '.')
    .join('/')
}

/** Returns the outermost progress file, which may be inside the folders that an archiver has added. */
function progressIn(entries: readonly ZipEntry[]): ZipEntry {
  const depthOf = ({ path }: ZipEntry): number => path.split('/').length
  const [first, second] = entries
    .filter(({ path }) => `/${path}`.endsWith(`/${PROGRESS}`) && !path.includes('__MACOSX/'))
    .sort((a, b) => depthOf(a) - depthOf(b))
  if (first === undefined) throw new ZipProblem(`it has no ${PROGRESS}, so it isn't an export of your work`)
  if (second !== undefined && depthOf(second) === depthOf(first))
    throw new ZipProblem(`it holds several exports, such as ${first.path} and ${second.path}`)
  return first
}

function contentsOf({ path, read }: ZipEntry): Uint8Array {
  try {
    // A stored entry is a view of the whole archive, which a browser would save along with it.
    return new Uint8Array(read())
  } catch (error) {
    throw error instanceof ZipProblem ? new ZipProblem(`${path}: ${error.message}`) : error
  }
}

function requireSmall(sizes: readonly number[]): void {
  if (sizes.reduce((sum, size) => sum + size, 0) > MAX_WORK_MB * 1024 * 1024)
    throw new ZipProblem(`its files are larger than ${MAX_WORK_MB} MB together`)
}

function answersIn(files: WorkFiles): ImportedWork['answers'] {
  const answers = new Map<string, AnswerTexts>()
  for (const [path, bytes] of files) {
    const { folder, name = '' } = answerPath(path) ?? {}
    if (folder !== undefined && files.has(`${folder}/start.ts`) && isCode(name) && backupPath(name) === null)
      answers.set(folder, { ...answers.get(folder), [name]: decodeLeniently(bytes) })
  }
  return answers
}
