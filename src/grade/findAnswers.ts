/** Finds the answers among the submitted files, and determines the student and exercise of each. */
import type { SourceFile } from '../exercise/solution.ts'
import { chooseEntry, isInWorkspace } from './chooseEntry.ts'
import { exerciseNamed, folderOf, isAttempt, isStart, nameOf, originalStem, stem } from './fileNames.ts'
import { keyOf, type Student } from './student.ts'
import { type IgnoredFile, type Submission, splitSubmissions } from './submissions.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFile.ts'

export interface Answer {
  readonly student: Student
  /** The exercise id, or null if it could not be determined. */
  readonly exercise: string | null
  /** `start.ts` and the other source files in its folder. */
  readonly files: readonly SourceFile[]
  /** A one-sentence reason why the answer cannot be graded, or null if it can. */
  readonly problem: string | null
  /** What the instructor should know about the choice of files, such as a version that was passed over. */
  readonly notes?: readonly string[]
  /** Whether the answer may be there by accident: it is unchanged starter code, or part of a workspace. */
  readonly isIncidental?: boolean
}

export interface AnswerOptions {
  /** The ids of all exercises, in course order. */
  readonly exercises: readonly string[]
  /** Restricts the result to these exercises. A single one is the default for paths that name none. */
  readonly only: string | readonly string[] | null
  /** The student name to use if the whole folder is a single submission. */
  readonly owner: string
  /** Declares that the whole folder is a single submission. */
  readonly isSingle?: boolean
  /** The id of the instructor's course, whose answers a workspace keeps in `courses/ID/answers`. */
  readonly course?: string | null
  /** Returns an exercise's starter files, `start.ts` first. */
  starterOf?(exercise: string): readonly SourceFile[]
}

export interface FoundAnswers {
  readonly answers: readonly Answer[]
  readonly ignored: readonly IgnoredFile[]
}

const MAX_CHARACTERS = 1024 * 1024
/** Bounds the pairwise comparison of one student's versions of an answer. */
const MAX_VERSIONS = 50

/**
 * Returns the answers, sorted by student and exercise. Every student who submitted anything gets an entry,
 * even if it only describes a problem.
 */
export function findAnswers(submitted: SubmittedFiles, options: AnswerOptions): readonly Answer[] {
  return surveySubmissions(submitted, options).answers
}

/** Like `findAnswers`, but also returns the files that belong to no student. */
export function surveySubmissions(submitted: SubmittedFiles, options: AnswerOptions): FoundAnswers {
  const { exercises, owner, isSingle } = options
  const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
  const { submissions, ignored } = splitSubmissions(submitted, exercises, owner, isSingle)
  const byStudent = new Map<string, Submission[]>()
  for (const one of submissions)
    byStudent.set(keyOf(one.student), [...(byStudent.get(keyOf(one.student)) ?? []), one])
  const answers = [...byStudent.values()]
    .flatMap((own) => answersOf(own, options))
    .sort(
      (a, b) =>
        compare(a.student.name, b.student.name) ||
        compare(a.student.number ?? '', b.student.number ?? '') ||
        exercises.indexOf(a.exercise ?? '') - exercises.indexOf(b.exercise ?? ''),
    )
  return { answers, ignored }
}

/** Returns one student's answers, at most one per exercise. */
function answersOf(submissions: readonly Submission[], options: AnswerOptions): readonly Answer[] {
  const { exercises, course = null } = options
  const { student } = submissions[0]!
  const only = options.only === null ? null : [options.only].flat()
  const assumed = only?.length === 1 ? only[0]! : null
  const own = submissions.map(ownFiles)
  const parts = own.map((files) => files.filter(({ text, problem }) => (text ?? problem) !== null))
  const attempts = own.flat().filter(({ path, text }) => text === null && isAttempt(nameOf(path)))
  const code = parts.flat()
  const imported = new Set(importedNames(code).map(originalStem))
  const standalone = code.filter(({ path }) => !imported.has(originalStem(nameOf(path))))
  const entries = new Set(parts.flatMap((files) => entriesIn(files, imported, exercises)))
  const groups = new Map<string | null, SubmittedFile[]>()
  const unassigned = new Set<string>()
  for (const file of entries) {
    const exercise = exerciseOf(file, exercises) ?? assumed
    if (exercise !== null && !(only ?? exercises).includes(exercise)) {
      if (!isInWorkspace(file)) unassigned.add(`ignored ${file.path}, because ${exercise} is not assigned`)
    } else groups.set(exercise, [...(groups.get(exercise) ?? []), file])
  }
  const unused = standalone.filter((file) => !entries.has(file))
  const loose = unused.filter((file) => !isInWorkspace(file))
  const answers = [...groups].map(([exercise, versions], i): Answer => {
    const starter = exercise === null ? [] : (options.starterOf?.(exercise) ?? [])
    const choice = chooseEntry(versions.slice(0, MAX_VERSIONS), { code, starter, course })
    const { entry, isUntouched } = choice
    const beside = unused.filter(
      ({ path }) =>
        folderOf(path) === folderOf(entry.path) && !starter.some(({ name }) => name === nameOf(path)),
    )
    // Unchanged starter code beside a file of another name suggests that the work is in that file.
    const rival =
      choice.rival ?? (isUntouched ? (beside[0] ?? attempts[0]) : undefined) ?? versions[MAX_VERSIONS]
    const { files, problem } = filesOf(entry, code)
    const unlabeled =
      exercise === null && only !== null
        ? `${entry.path} could answer ${only.join(' or ')}: name its folder after the exercise`
        : null
    return {
      student,
      exercise,
      files,
      problem:
        unlabeled ??
        problem ??
        (rival === undefined ? null : `there are two answers, ${entry.path} and ${rival.path}: keep one`),
      notes: [
        ...choice.notes,
        ...(rival === undefined ? beside : []).map(
          ({ path }) => `ignored ${path}, which the answer doesn't import`,
        ),
        ...(isUntouched && rival === undefined && !isInWorkspace(entry)
          ? [`${entry.path} is the unchanged starter code`]
          : []),
        ...(i === 0 ? unassigned : []),
        ...(i === 0 && (problem ?? rival ?? null) === null ? attempts : []).map(
          ({ path }) => `ignored ${path}, which cannot be graded`,
        ),
      ],
      isIncidental: isUntouched || isInWorkspace(entry),
    }
  })
  const missing = (exercise: string | null, problem: string): Answer => ({
    student,
    exercise,
    files: [],
    problem,
  })
  if (answers.length === 0)
    return (only ?? [submissions[0]!.exercise]).map((id) =>
      missing(id, explainMissingAnswer(code, entries.size, id)),
    )
  // A skipped exercise earns zero points, so make sure that no file could be its answer.
  const stray = loose[0] ?? attempts[0]
  if (stray === undefined || groups.has(null)) return answers
  const skipped = (only ?? []).filter((id) => !groups.has(id))
  return [
    ...answers,
    ...skipped.map((id) => missing(id, `there is no answer to ${id}, unless it is ${stray.path}`)),
  ]
}

/** Returns the student's own files. If the submission is for one exercise, their paths start with its id. */
function ownFiles({ files, exercise }: Submission): readonly SubmittedFile[] {
  // A student who works in a clone also submits Splitbrain's source code, solutions and tests.
  const clone = files
    .find(({ path }) => /(?:^|\/)cli\/splitbrain\.cjs$/.test(path))
    ?.path.replace(/cli\/[^/]+$/, '')
  const isBuiltIn = (path: string): boolean =>
    path.split('/').includes('hidden') ||
    /\.(?:test|d)\.ts$/.test(path) ||
    (clone !== undefined && ['cli/', 'src/', 'test/'].some((folder) => path.startsWith(clone + folder)))
  return files
    .filter(({ path }) => !isBuiltIn(path))
    .map((file) => (exercise === null ? file : { ...file, path: `${exercise}/${file.path}` }))
}

/** Returns the names of the files that other files import: `ring.ts` for `import './lib/ring.ts'`. */
function importedNames(code: readonly SubmittedFile[]): readonly string[] {
  return code.flatMap(({ text }) => text?.match(/(?<=["'])\.\.?\/[^"'\n]{1,200}(?=["'])/g) ?? []).map(nameOf)
}

/**
 * Returns the files that could be the entry point of an answer: every `start.ts`, and every file that nothing
 * imports and that is named after an exercise or like `start_v2.ts`. Failing that, returns the only file.
 */
function entriesIn(
  code: readonly SubmittedFile[],
  imported: ReadonlySet<string>,
  exercises: readonly string[],
): readonly SubmittedFile[] {
  const entries = code.filter((file) => {
    const name = nameOf(file.path)
    if (isStart(name)) return true
    if (imported.has(originalStem(name))) return false
    return (
      /(?<![a-z])start(?![a-z])/i.test(stem(name)) ||
      (!isInWorkspace(file) && exerciseNamed(name, exercises) !== null)
    )
  })
  if (entries.length > 0) return entries
  const named = code.filter(({ path }) => exerciseNamed(nameOf(path), exercises) !== null)
  return named.length > 0 || code.length !== 1 ? named : code
}

/** Returns the exercise that a path names. In a workspace, that can be an exercise of another course. */
function exerciseOf({ path }: SubmittedFile, exercises: readonly string[]): string | null {
  const folder = /(?:^|\/)(?:answers\/|exercises\/\d\d-)([^/]+)\//.exec(path)?.[1]
  const named = path.split('/').map((part) => exerciseNamed(part, exercises))
  return named.findLast((id) => id !== null) ?? folder ?? null
}

function filesOf(entry: SubmittedFile, code: readonly SubmittedFile[]): Pick<Answer, 'files' | 'problem'> {
  const folder = folderOf(entry.path)
  const siblings = code.filter(({ path }) => path.startsWith(folder))
  const files = new Map([['start.ts', entry.text ?? '']])
  const others = siblings.flatMap((file) =>
    file === entry || file.text === null
      ? []
      : [{ name: file.path.slice(folder.length).replace(/\.txt$/i, ''), text: file.text }],
  )
  for (const { name, text } of others) if (!files.has(name)) files.set(name, text)
  // A second upload of `ring.ts` is renamed to `ring-1.ts` or `ring (1).ts`, but is still imported as `ring.ts`.
  let twice: string | null = null
  const specifiers = new Set(importedNames(siblings).map(stem))
  for (const { name, text } of others) {
    const original = name.replace(/(?:-\d+| ?\(\d+\))(?=\.\w+$)/, '')
    const isCopy = specifiers.has(stem(nameOf(original))) && !specifiers.has(stem(nameOf(name)))
    if (!files.has(original)) files.set(original, text)
    else if (isCopy && files.get(original) !== text)
      twice ??= `there are two versions of ${original}: keep one`
  }
  const unread = [entry, ...siblings].find(({ problem }) => problem !== null)
  const size = [...files.values()].reduce((sum, text) => sum + text.length, 0)
  const tooLarge = size > MAX_CHARACTERS ? 'the files of the answer are larger than 1 MB together' : null
  return {
    files: [...files].map(([name, text]) => ({ name, text })),
    problem: unread === undefined ? (tooLarge ?? twice) : cannotRead(unread),
  }
}

function cannotRead({ path, problem }: SubmittedFile): string {
  return `${nameOf(path) || 'the folder'} cannot be read: ${problem}`
}

function explainMissingAnswer(
  code: readonly SubmittedFile[],
  entries: number,
  exercise: string | null,
): string {
  if (code.length === 0) return 'there is no file of code'
  const unread = code.find(({ problem }) => problem !== null)
  if (unread !== undefined) return cannotRead(unread)
  if (entries > 0) return `there is no answer to ${exercise ?? 'any exercise of this course'}`
  return `none of the ${code.length} files of code is called start.ts`
}
