/** Groups the submitted files of a class by student. */
import { exerciseNamed, isStart, stem } from './fileNames.ts'
import { gradescopeNames } from './gradescopeNames.ts'
import { readPlatformName, type Student } from './student.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFiles.ts'

/** The files submitted by one student. */
export interface Submission {
  readonly student: Student
  /** The exercise named by the enclosing folder or by the repository name, or null if neither names one. */
  readonly exercise: string | null
  /** The files, with paths relative to the student's folder. */
  readonly files: readonly SubmittedFile[]
}

/** Folder names that occur inside a submission and are never student names. */
const SUBMISSION_FOLDERS = ['answers', 'exercises', 'src']

/** Splits the files into submissions. If the whole folder is a single submission, `owner` is its student. */
export function splitSubmissions(
  { files, checkouts }: SubmittedFiles,
  exercises: readonly string[],
  owner: string,
): readonly Submission[] {
  const list = files.find(({ path }) => /(?:^|\/)submission_metadata\.yml$/.test(path))
  const names = gradescopeNames(list?.text ?? '')
  const all = files.filter((file) => file !== list).sort((a, b) => (a.path < b.path ? -1 : 1))
  if (all.length > 0 && (checkouts.includes('') || isOneStudent(all, exercises)))
    return [{ student: { name: owner, number: null, late: false }, exercise: null, files: all }]
  const isStudent = (name: string) => names.has(name) || readPlatformName(name) !== null
  const wrapper = wrapperFolder(all, exercises, (path, name) => checkouts.includes(path) || isStudent(name))
  const prefix = commonPrefix(checkouts.map((path) => path.slice(wrapper.length)))
  const submissions = new Map<string, Submission & { readonly files: SubmittedFile[] }>()
  for (const file of all) {
    const parts = file.path.slice(wrapper.length).split('/')
    const folderExercise = parts.length > 1 ? exerciseNamed(parts[0]!, exercises) : null
    if (folderExercise !== null) parts.shift()
    const [first = '', ...rest] = parts
    const isCheckout = checkouts.includes(wrapper + first)
    const platform = readPlatformName(first)
    const isOther = rest.length === 0 && platform === null && file.text === null && file.problem === null
    // Skip loose files that are not answers, such as the instructor's spreadsheets or notes.
    if (isOther) continue
    const student =
      names.get(first) ??
      platform?.student ??
      named(isCheckout ? repositoryOwner(first, prefix, exercises) : stem(first))
    const fileName = platform?.file ?? (rest.length === 0 ? first : '')
    const path = [...(fileName === '' ? [] : [fileName]), ...rest].join('/')
    const exercise = folderExercise ?? (isCheckout ? repositoryExercise(first, exercises) : null)
    const key = JSON.stringify([student.name, student.number, exercise])
    const submission = submissions.get(key) ?? { student, exercise, files: [] }
    submissions.set(key, submission)
    submission.files.push({ ...file, path })
  }
  return [...submissions.values()]
}

function named(name: string): Student {
  return { name, number: null, late: false }
}

/**
 * Returns true if the answers are directly in the root folder rather than in per-student folders or files.
 */
function isOneStudent(files: readonly SubmittedFile[], exercises: readonly string[]): boolean {
  return files.some(({ path }) => {
    const [first = '', second] = path.split('/')
    if (second === undefined) return isStart(first) || exerciseNamed(first, exercises) !== null
    return first === 'answers' || (exerciseNamed(first, exercises) !== null && isStart(second))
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
    const isAnswer = (child: string) =>
      isStart(child) || SUBMISSION_FOLDERS.includes(child) || exerciseNamed(child, exercises) !== null
    if (isStudent(wrapper + name, name) || exerciseNamed(name, exercises) !== null || children.some(isAnswer))
      return wrapper
    // A single student's folder is indistinguishable from a wrapper around one student, so stop here.
    const [only] = children
    if (children.length === 1 && !isStudent(`${wrapper}${name}/${only}`, only!)) return wrapper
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
