/** Groups the submitted files of a class by student. */
import { exerciseNamed, isAttempt, isBackupFolder, isStart, nameOf, stem } from './fileNames.ts'
import { gradescopeNames, METADATA } from './gradescopeNames.ts'
import { keyOf, readPlatformName, type Student } from './student.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFile.ts'

/** The files submitted by one student. */
export interface Submission<File = SubmittedFile> {
  readonly student: Student
  /** The exercise named by the enclosing folder or by the repository name, or null if neither names one. */
  readonly exercise: string | null
  /** The files, with paths relative to the student's folder. */
  readonly files: readonly File[]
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

/** Folder names that occur inside a submission and are never student names. */
const SUBMISSION_FOLDERS = ['answers', 'courses', 'exercises', 'src']
/** Matches hidden names such as `.eslintrc.js`. Any other hidden name that holds code is a student's. */
const CONFIGURATION = /(?:rc|config)\./

/**
 * Splits the files into submissions. If the whole folder is a single submission, which `isSingle` can
 * declare, `owner` is its student.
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
  if (isSingle || isOneStudent(visible, checkouts, exercises, isStudent))
    return { submissions: [{ student: named(owner), exercise: null, files: visible }], ignored: [] }

  const ignored = new Map<string, string>()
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
    (path, name) => checkouts.includes(path) || isStudent(name),
  )
  const prefix = commonPrefix(
    checkouts.filter((path) => path !== '').map((path) => path.slice(wrapper.length)),
  )
  const submissions = new Map<string, Submission<File> & { readonly files: File[] }>()
  const used = new Set<string>()
  const add = (place: Place, file: File | null): void => {
    const { first, rest, top } = place
    const isCheckout = checkouts.includes(top)
    const platform = readPlatformName(first, rest.length === 0)
    const student =
      names.get(first) ??
      platform?.student ??
      named(isCheckout ? repositoryOwner(first, prefix, exercises) : stem(first))
    const exercise = place.exercise ?? (isCheckout ? repositoryExercise(first, exercises) : null)
    const key = keyOf(student) + exercise
    const submission = submissions.get(key) ?? { student, exercise, files: [] }
    submissions.set(key, submission)
    used.add(top)
    const name = platform?.file ?? (rest.length === 0 ? first : '')
    if (file !== null && !rest.some(isHidden))
      submission.files.push({ ...file, path: [...(name === '' ? [] : [name]), ...rest].join('/') })
  }
  const withCode = new Set(
    all.flatMap(({ path, text, problem }) =>
      (text ?? problem) === null ? [] : placeOf(path, wrapper, exercises).top,
    ),
  )
  for (const file of all) {
    const place = placeOf(file.path, wrapper, exercises)
    const { first, rest, top } = place
    if (!file.path.startsWith(wrapper)) ignored.set(file.path.split('/')[0]!, `it is outside ${wrapper}`)
    else if (isHidden(first) && (CONFIGURATION.test(first) || !withCode.has(top)))
      ignored.set(top, 'it is hidden')
    else if (rest.length > 0) add(place, file)
    else if (!isLooseSubmission(file, first)) ignored.set(top, 'it is not a source file')
    else if (file.text !== null && isEntry(first, exercises)) ignored.set(top, "it is in no student's folder")
    else add(place, file)
  }
  // A student whose folder holds nothing that was read must not vanish.
  for (const path of omitted) {
    const place = placeOf(path, wrapper, exercises)
    if (path.split('/').includes('..')) ignored.set(path, 'its path leads out of the archive')
    else if (!path.startsWith(wrapper) || used.has(place.top) || place.first === '') continue
    else if (isStudent(place.first) && !place.first.startsWith('._') && place.rest[0] !== '') add(place, null)
    else if (place.rest.length > 0) ignored.set(place.top, 'it contains no submitted files')
  }
  for (const [folder, student] of names)
    if (!used.has(wrapper + folder)) submissions.set(folder, { student, exercise: null, files: [] })
  return {
    submissions: [...submissions.values()],
    ignored: [...ignored].map(([path, why]) => ({ path, why })),
  }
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

function placeOf(path: string, wrapper: string, exercises: readonly string[]): Place {
  const parts = path.slice(wrapper.length).split('/')
  const exercise = parts.length > 1 ? exerciseNamed(parts[0]!, exercises) : null
  const depth = exercise === null ? 1 : 2
  const top = wrapper + parts.slice(0, depth).join('/')
  return { exercise, first: nameOf(top), rest: parts.slice(depth), top }
}

function named(name: string): Student {
  return { name, number: null, late: false }
}

function isHidden(name: string): boolean {
  return name.startsWith('.') && readPlatformName(name) === null
}

function isEntry(name: string, exercises: readonly string[]): boolean {
  return isStart(name) || exerciseNamed(name, exercises) !== null
}

/** Returns false for a file outside any student's folder that is no submission, such as a spreadsheet. */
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
  const others = paths.filter(
    ([first = '', ...rest]) =>
      rest.some(isStart) &&
      !rest.includes('answers') &&
      !(SUBMISSION_FOLDERS.includes(first) || isBackupFolder(first) || isEntry(first, exercises)),
  )
  if (files.some(({ path }) => path === 'cli/splitbrain.cjs')) return true
  if (new Set(others.map(([first]) => first)).size > 1) return false
  if (paths.some((parts) => parts.slice(0, 2).some(isStudent))) return false
  if (paths.length > 0 && checkouts.includes('')) return true
  return paths.some(([first = '', second, third]) => {
    if (second === undefined) return isEntry(first, exercises)
    if (first === 'answers' || (first === 'courses' && third === 'answers')) return true
    return exerciseNamed(first, exercises) !== null && isStart(second)
  })
}

/** Returns the wrapper folders that enclose all submissions, such as `hw1/` in an archive, or '' if none. */
function wrapperFolder(
  files: readonly SubmittedFile[],
  exercises: readonly string[],
  isStudent: (path: string, name: string) => boolean,
): string {
  for (let wrapper = ''; ; ) {
    const inner = files.map(({ path }) => path.slice(wrapper.length).split('/'))
    const name = inner[0]?.[0]
    if (name === undefined || inner.some((parts) => parts.length < 2 || parts[0] !== name)) return wrapper
    const children = [...new Set(inner.map((parts) => parts[1]!))]
    const isAnswer = (child: string): boolean =>
      SUBMISSION_FOLDERS.includes(child) || isEntry(child, exercises)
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

/**
 * Returns the longest common prefix of the checkout names that ends in a hyphen: `cs-ring-` for
 * `cs-ring-alice` and `cs-ring-bob`.
 */
function commonPrefix([first = '', ...others]: readonly string[]): string {
  if (others.length === 0) return ''
  let length = 0
  while (length < first.length && others.every((other) => other[length] === first[length])) length++
  return length === 0 ? '' : first.slice(0, first.lastIndexOf('-', length - 1) + 1)
}

/** Extracts the student from a Classroom 50 repository name, `CLASSROOM-ASSIGNMENT-STUDENT`. */
function repositoryOwner(name: string, prefix: string, exercises: readonly string[]): string {
  const exercise = repositoryExercise(name, exercises)
  const after =
    exercise === null ? '' : name.slice(name.toLowerCase().indexOf(exercise) + exercise.length + 1)
  return after || name.slice(prefix.length) || name
}

/** Returns the longest exercise id contained in the repository name, or null if there is none. */
function repositoryExercise(name: string, exercises: readonly string[]): string | null {
  const found = exercises.filter((id) => `-${name.toLowerCase()}-`.includes(`-${id}-`))
  return found.sort((a, b) => b.length - a.length)[0] ?? null
}
