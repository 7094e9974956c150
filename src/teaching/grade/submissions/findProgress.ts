/** Reads the progress files submitted by a class. */
import {
  mergeProgress,
  NO_PROGRESS,
  type Progress,
  readStoredProgress,
} from '../../../learner/workspace/progress.ts'
import { courseRenames, withCurrentChecks } from '../../../learner/workspace/withCurrentChecks.ts'
import { nameOf } from './fileNames.ts'
import { keyOf } from './student.ts'
import { splitSubmissions } from './submissions.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFile.ts'

/**
 * Matches paths that may contain progress. The output of `progress export` can have any name, so this accepts
 * `.json`, `.txt` and extensionless files, except in workspace folders that never hold progress.
 */
export const PROGRESS_FILES =
  /^(?!(?:.*\/)?(?:answers|notebooks|stories)\/)(?:.*\/)?(?:[^/.]+|[^/]+\.(?:json|txt))$/i

interface ClassProgress {
  /** The students whose progress could be read, sorted by name. */
  readonly students: readonly StudentProgress[]
  /** One entry per damaged file, including files that were partly usable. */
  readonly problems: readonly FileProblem[]
}

interface StudentProgress {
  readonly name: string
  /** The `keyOf` the submission's student. */
  readonly key: string
  readonly progress: Progress
}

interface FileProblem {
  readonly key: string
  readonly student: string
  readonly file: string
  /** The reason, such as `it is empty`. */
  readonly why: string
}

/**
 * Collects the progress of each student. If the whole folder is a single workspace, `owner` is its student.
 * Because a workspace can hold progress for several courses, `course` selects one: the id of an instructor's
 * course, or null for the built-in course.
 */
export function findProgress(
  { files }: SubmittedFiles,
  owner: string,
  course: string | null = null,
): ClassProgress {
  const students: StudentProgress[] = []
  const problems: FileProblem[] = []
  for (const { student, files: own } of splitSubmissions({ files, checkouts: [] }, [], owner).submissions) {
    const name = studentNameOf(student.name)
    const key = keyOf(student)
    const candidates = filesOfCourse(
      own.filter(({ text, problem }) => text !== null || problem !== null),
      course,
    )
    const read = candidates.map((file) => ({ file, ...readFile(file) }))
    const found = read.flatMap(({ progress }) => progress ?? [])
    if (found.length > 0) students.push({ name, key, progress: found.reduce(mergeProgress) })
    // A workspace contains unrelated files too. Report those only if no progress was found at all.
    for (const { file, progress, why } of read)
      if (why !== null && (progress !== null || hasProgressInName(file) || found.length === 0))
        problems.push({ key, student: name, file: file.path, why })
    if (candidates.length === 0 && own.length > 0)
      problems.push({ key, student: name, file: own[0]!.path, why: 'there is no file with progress' })
  }
  return { students: students.sort((a, b) => (a.name < b.name ? -1 : 1)), problems }
}

/** Returns the files under `courses/<course>/` or, if there are none, the files outside any course folder. */
function filesOfCourse(files: readonly SubmittedFile[], course: string | null): readonly SubmittedFile[] {
  const partOf = ({ path }: SubmittedFile): string | null =>
    /(?:^|\/)courses\/([^/]+)\//.exec(path)?.[1] ?? null
  const inPart = course === null ? [] : files.filter((file) => partOf(file) === course)
  return inPart.length > 0 ? inPart : files.filter((file) => partOf(file) === null)
}

function readFile({ text, problem }: SubmittedFile): {
  readonly progress: Progress | null
  readonly why: string | null
} {
  if (text === null) return { progress: null, why: `it cannot be read: ${problem}` }
  if (text.trim() === '') return { progress: null, why: 'it is empty' }
  const { progress: stored, state } = readStoredProgress(text)
  if (stored === NO_PROGRESS) return { progress: null, why: 'it is damaged, or it is no progress' }
  const progress = withCurrentChecks(stored, courseRenames())
  if (state === 'damaged') return { progress, why: 'parts of it are damaged, and the rest counts' }
  if (state === 'newer')
    return {
      progress,
      why: 'a newer version of splitbrain has written it, and what this one understands counts',
    }
  return { progress, why: null }
}

function hasProgressInName({ path }: SubmittedFile): boolean {
  return /progress/i.test(nameOf(path))
}

/** Derives the student name from a file name: `jane` for `jane-progress.json`. */
function studentNameOf(name: string): string {
  const stem = name.replace(/\.(?:json|txt)$/gi, '').replace(/\.json$/i, '')
  return stem.replace(/[-_ ]*progress$/i, '') || stem
}
