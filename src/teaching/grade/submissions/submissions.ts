/** Groups a class's submitted files by student. */
import { specifiersIn } from './assembleAnswer.ts'
import {
  CODE,
  exerciseNamed,
  isAttempt,
  isBackupFolder,
  isConfiguration,
  isEntry,
  isStart,
  mayHoldWork,
  mayNameStudent,
  nameOf,
  SUBMISSION_FOLDERS,
  stem,
} from './fileNames.ts'
import { gradescopeNames, METADATA } from './gradescopeNames.ts'
import { readRepositoryNames } from './repositoryNames.ts'
import { keyOf, readPlatformName, type Student } from './student.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFile.ts'

/** The files submitted by one student. */
export interface Submission<File = SubmittedFile> {
  readonly student: Student
  /** The exercise named by the enclosing folder or by the repository name, or null if neither names one. */
  readonly exercise: string | null
  /** The files, with paths relative to the student's folder. */
  readonly files: readonly File[]
  /** A note for the instructor about how the student's name was determined. */
  readonly note?: string
}

/** A file or folder that belongs to no submission. */
export interface IgnoredFile {
  readonly path: string
  readonly why: string
}

interface Split<File> {
  readonly submissions: readonly Submission<File>[]
  readonly ignored: readonly IgnoredFile[]
}

/**
 * Splits the files into submissions. If the whole folder is a single submission, `owner` is its student. Set
 * `isSingle` to force that reading.
 */
export function splitSubmissions<File extends SubmittedFile>(
  { files, checkouts, omitted = [] }: SubmittedFiles & { readonly files: readonly File[] },
  exercises: readonly string[],
  owner: string,
  isSingle = false,
): Split<File> {
  const given: readonly File[] = files
  const list = given.find(({ path, text, problem }) => METADATA.test(path) && (text ?? problem) !== null)
  const names = gradescopeNames(list?.text ?? '')
  const all = given.filter((file) => file !== list).sort((a, b) => (a.path < b.path ? -1 : 1))
  const visible = all.filter(({ path }) => !path.split('/').some(isHidden))
  const isStudent = (name: string): boolean => names.has(name) || readPlatformName(name) !== null
  const ignored = new Map<string, string>()
  const reportHidden = (path: string): void => {
    const name = nameOf(path)
    if (/.\.\w+$/.test(name) && mayHoldWork(name) && !isConfiguration(name) && !name.startsWith('._'))
      ignored.set(path, 'it is hidden')
  }
  const result = (submissions: readonly Submission<File>[]): Split<File> => ({
    submissions,
    ignored: [...ignored].map(([path, why]) => ({ path, why })),
  })
  for (const path of omitted) reportHidden(path)
  if (isSingle || isOneStudent(visible, checkouts, exercises, isStudent)) {
    for (const { path } of all) if (path.split('/').some(isHidden)) reportHidden(path)
    return result([{ student: studentNamed(owner), exercise: null, files: visible }])
  }

  if (list !== undefined && names.size === 0)
    ignored.set(list.path, `${list.problem ?? 'it lists no students'}, so folder names are used instead`)
  const isAnswer = ({ path }: SubmittedFile): boolean =>
    path.split('/').some((part) => isEntry(part, exercises))
  // Neither hidden files nor the instructor's notes beside a wrapper folder are part of the layout.
  const layout = all.filter((file) =>
    file.path.split('/').some(isHidden)
      ? isAnswer(file)
      : file.path.includes('/') || isLooseSubmission(file, file.path),
  )
  const wrapper = wrapperFolder(
    layout,
    exercises,
    (path, name) => (path !== null && checkouts.includes(path)) || isStudent(name),
  )
  const folders = exerciseFolders(layout, wrapper, exercises)
  const repositories = readRepositoryNames(
    checkouts
      .filter((path) => path !== '' && placeOf(path, wrapper, folders).top === path)
      .map((path) => stem(nameOf(path))),
    exercises,
  )
  const submissions = new Map<string, Submission<File> & { readonly files: File[] }>()
  const used = new Set<string>()
  const add = (place: Place, file: File | null): void => {
    const { first, rest, top } = place
    const repository = checkouts.includes(top) ? repositories.get(stem(first)) : undefined
    const platform = readPlatformName(first, rest.length === 0)
    const student = names.get(first) ?? platform?.student ?? studentNamed(repository?.owner ?? stem(first))
    const exercise = place.exercise ?? repository?.exercise ?? null
    const key = keyOf(student) + exercise
    const submission = submissions.get(key) ?? {
      student,
      exercise,
      files: [],
      ...(repository?.note && { note: repository.note }),
    }
    submissions.set(key, submission)
    used.add(top)
    const name = platform?.file ?? (rest.length === 0 ? first : '')
    if (file === null) return
    if (rest.some(isHidden)) reportHidden(file.path)
    else submission.files.push({ ...file, path: [...(name === '' ? [] : [name]), ...rest].join('/') })
  }
  const withCode = new Set(
    all.flatMap(({ path, text, problem }) =>
      (text ?? problem) === null ? [] : placeOf(path, wrapper, folders).top,
    ),
  )
  for (const file of all) {
    const place = placeOf(file.path, wrapper, folders)
    const { first, rest, top } = place
    if (!file.path.startsWith(wrapper)) ignored.set(file.path.split('/')[0]!, `it is outside ${wrapper}`)
    else if (isHidden(first) && (isConfiguration(first) || !withCode.has(top)))
      ignored.set(top, 'it is hidden')
    else if (rest.length > 0) add(place, file)
    else if (!isLooseSubmission(file, first)) ignored.set(top, 'it is not a source file')
    else if (file.text !== null && isEntry(first, exercises)) ignored.set(top, "it is in no student's folder")
    else add(place, file)
  }
  // A student must be reported even if none of their files was read.
  for (const path of omitted) {
    const place = placeOf(path, wrapper, folders)
    if (path.split('/').includes('..')) ignored.set(path, 'its path leads out of the archive')
    else if (!path.startsWith(wrapper) || used.has(place.top) || place.first === '') continue
    else if (isStudent(place.first) && !place.first.startsWith('._') && place.rest[0] !== '') add(place, null)
    else if (place.rest.length > 0) ignored.set(place.top, 'it contains no submitted files')
  }
  for (const [folder, student] of names)
    if (!used.has(wrapper + folder)) submissions.set(folder, { student, exercise: null, files: [] })
  return result([...submissions.values()])
}

export function groupSubmissions(
  submissions: readonly Submission[],
  by: (student: Student) => string,
): ReadonlyMap<string, readonly Submission[]> {
  return Map.groupBy(submissions, ({ student }) => by(student))
}

/** A path, split at the file or folder that names the student. */
interface Place {
  /** The exercise whose folder contains the student's file or folder, or null. */
  readonly exercise: string | null
  readonly first: string
  readonly rest: readonly string[]
  /** The whole path up to and including `first`. */
  readonly top: string
}

/**
 * Maps each top-level folder that holds one exercise's submissions to that exercise. A student can have the
 * name of an exercise, such as Saga. Beside other students, a folder must therefore look like a class to count.
 */
function exerciseFolders(
  files: readonly SubmittedFile[],
  wrapper: string,
  exercises: readonly string[],
): ReadonlyMap<string, string> {
  const paths = files.map(({ path }) => path.slice(wrapper.length).split('/'))
  const tops = [...new Set(paths.filter((parts) => CODE.test(parts.at(-1)!)).map(([top]) => top!))]
  const hasStudents = tops.some((top) => !isEntry(top, exercises))
  const holdsClass = (top: string): boolean => {
    const inner = paths.filter(([first]) => first === top).map((parts) => parts.slice(1))
    const children = new Set(inner.filter((parts) => CODE.test(parts.at(-1)!)).map(([child]) => child!))
    const isOwnWork = [...children].some(
      (child) => isEntry(child, exercises) || SUBMISSION_FOLDERS.includes(child),
    )
    return studentFolders(inner, exercises) > 1 || (children.size > 1 && !isOwnWork)
  }
  return new Map(
    [...new Set(paths.map(([top]) => top!))].flatMap((top) => {
      const exercise = exerciseNamed(top, exercises)
      return exercise !== null && (!hasStudents || holdsClass(top)) ? [[top, exercise] as const] : []
    }),
  )
}

function placeOf(path: string, wrapper: string, folders: ReadonlyMap<string, string>): Place {
  const parts = path.slice(wrapper.length).split('/')
  const exercise = parts.length > 1 ? (folders.get(parts[0]!) ?? null) : null
  const depth = exercise === null ? 1 : 2
  const top = wrapper + parts.slice(0, depth).join('/')
  return { exercise, first: nameOf(top), rest: parts.slice(depth), top }
}

function studentNamed(name: string): Student {
  return { name, number: null, late: false }
}

function isHidden(name: string): boolean {
  return name.startsWith('.') && readPlatformName(name) === null
}

/** Returns true if a file outside the students' folders could be a submission. A spreadsheet, say, cannot. */
function isLooseSubmission({ text, problem }: SubmittedFile, name: string): boolean {
  return text !== null || problem !== null || isAttempt(name) || readPlatformName(name, true) !== null
}

/**
 * Returns true if the answers are directly in the root folder rather than in per-student folders or files.
 */
function isOneStudent(
  files: readonly SubmittedFile[],
  checkouts: readonly string[],
  exercises: readonly string[],
  isStudent: (name: string) => boolean,
): boolean {
  const paths = files.map(({ path }) => path.split('/'))
  // The instructor's own `start.ts` or `.git` beside the students' folders doesn't make them one submission.
  const students = studentFolders(paths, exercises)
  if (files.some(({ path }) => path === 'cli/splitbrain.cjs')) return true
  if (students > 1) return false
  if (paths.some((parts) => parts.slice(0, 2).some(isStudent))) return false
  const isOnlyCheckout = checkouts.length === 1 && checkouts[0] === ''
  if (paths.length > 0 && isOnlyCheckout && unrelatedFolders(files, exercises) < 2) return true
  return paths.some(([first = '', second, third]) => {
    if (second === undefined) return isEntry(first, exercises) && unrelatedFolders(files, exercises) < 2
    if (first === 'answers' || (first === 'courses' && third === 'answers')) return true
    return exerciseNamed(first, exercises) !== null && isStart(second) && students === 0
  })
}

/** Counts the top-level folders that could be a student's and that contain a `start.ts` outside a workspace. */
function studentFolders(paths: readonly (readonly string[])[], exercises: readonly string[]): number {
  const found = paths.filter(
    ([first = '', ...rest]) =>
      rest.some(isStart) && !rest.includes('answers') && mayNameStudent(first, exercises),
  )
  return new Set(found.map(([first]) => first)).size
}

/** Counts the top-level folders that could be a student's and that contain code, but that nothing imports. */
function unrelatedFolders(files: readonly SubmittedFile[], exercises: readonly string[]): number {
  const imported = new Set(files.flatMap(specifiersIn).flatMap((path) => path.split('/')))
  const folders = files.flatMap(({ path }) =>
    path.includes('/') && CODE.test(path) ? path.split('/')[0]! : [],
  )
  const isUnrelated = (name: string): boolean =>
    mayNameStudent(name, exercises) &&
    !imported.has(name) &&
    !/^(?:lib|utils?|tests?|scripts|hidden)$/i.test(name)
  return new Set(folders.filter(isUnrelated)).size
}

/** Returns the wrapper folders that enclose all submissions, such as `hw1/` in an archive, or '' if none. */
function wrapperFolder(
  files: readonly SubmittedFile[],
  exercises: readonly string[],
  isStudent: (path: string | null, name: string) => boolean,
): string {
  for (let wrapper = ''; ;) {
    const inner = files.map(({ path }) => path.slice(wrapper.length).split('/'))
    const name = inner[0]?.[0]
    if (name === undefined || inner.some((parts) => parts.length < 2 || parts[0] !== name)) return wrapper
    const children = [...new Set(inner.map((parts) => parts[1]!))]
    const isAnswer = (child: string): boolean =>
      SUBMISSION_FOLDERS.includes(child) || isEntry(child, exercises)
    // Neither a starter file nor a `.git` folder beside the students' folders makes them one submission.
    const contents = inner.map((parts) => parts.slice(1))
    if (studentFolders(contents, exercises) > 1 && !isStudent(null, name) && !isEntry(name, exercises)) {
      wrapper += `${name}/`
      continue
    }
    if (isStudent(wrapper + name, name) || exerciseNamed(name, exercises) !== null) return wrapper
    const hasStudents = children.some((child) => isStudent(`${wrapper}${name}/${child}`, child))
    // In `hw1/paxos/alice/start.ts`, the exercise's folder holds the students rather than one student's answer.
    const byExercise = inner.every(
      ([, child = '', file = '', entry = '']) =>
        exerciseNamed(child, exercises) !== null && isStart(entry) && !isBackupFolder(file),
    )
    if (!hasStudents && !byExercise && children.some(isAnswer)) return wrapper
    // A single student's folder is indistinguishable from a wrapper around one student, so stop here.
    const below = new Set(inner.map((parts) => parts[2] ?? ''))
    const isDeeper =
      byExercise || [...below].some((child) => isStudent(`${wrapper}${name}/${children[0]}/${child}`, child))
    if (children.length === 1 && !hasStudents && !isDeeper) return wrapper
    wrapper += `${name}/`
  }
}
