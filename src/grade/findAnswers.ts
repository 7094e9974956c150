/** Finds the answers among the submitted files, and determines the student and exercise of each. */
import type { SourceFile } from '../exercise/solution.ts'
import { exerciseNamed, isStart, nameOf } from './fileNames.ts'
import type { Student } from './student.ts'
import { type Submission, splitSubmissions } from './submissions.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFiles.ts'

export interface Answer {
  readonly student: Student
  /** The exercise id, or null if it could not be determined. */
  readonly exercise: string | null
  /** `start.ts` and the other source files in its folder. */
  readonly files: readonly SourceFile[]
  /** A one-sentence reason why the answer cannot be graded, or null if it can. */
  readonly problem: string | null
}

interface AnswerOptions {
  /** The ids of all exercises, in course order. */
  readonly exercises: readonly string[]
  /** Restricts the result to this exercise. Also the default for answers whose path names no exercise. */
  readonly only: string | null
  /** The student name to use if the whole folder is a single submission. */
  readonly owner: string
}

const MAX_CHARACTERS = 1024 * 1024

/**
 * Returns the answers, sorted by student and exercise. Every student who submitted anything gets an entry,
 * even if it only describes a problem.
 */
export function findAnswers(submitted: SubmittedFiles, options: AnswerOptions): readonly Answer[] {
  const { exercises, owner } = options
  const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
  return splitSubmissions(submitted, exercises, owner)
    .flatMap((submission) => answersOf(submission, options))
    .sort(
      (a, b) =>
        compare(a.student.name, b.student.name) ||
        compare(a.student.number ?? '', b.student.number ?? '') ||
        exercises.indexOf(a.exercise ?? '') - exercises.indexOf(b.exercise ?? ''),
    )
}

function answersOf(submission: Submission, { exercises, only }: AnswerOptions): readonly Answer[] {
  const { student } = submission
  const code = submission.files.filter(({ path, text, problem }) => {
    // A student who works in a clone also submits the built-in solutions and tests, so exclude them.
    const isBuiltIn = path.split('/').includes('hidden') || /\.(?:test|d)\.ts$/.test(path)
    return (text !== null || problem !== null) && !isBuiltIn
  })
  const found = new Map<string | null, SubmittedFile>()
  const conflicts = new Map<string | null, SubmittedFile>()
  for (const file of entriesIn(code, exercises)) {
    const place = file.path.split('/').findLast((part) => exerciseNamed(part, exercises) !== null)
    const exercise = (place === undefined ? submission.exercise : exerciseNamed(place, exercises)) ?? only
    if (only !== null && exercise !== only) continue
    const first = found.get(exercise)
    if (first === undefined) found.set(exercise, file)
    else if (isAmbiguous(first, file)) conflicts.set(exercise, file)
  }
  if (found.size > 0)
    return [...found].map(([exercise, entry]) => {
      const conflict = conflicts.get(exercise)
      const answer = { student, exercise, ...filesOf(entry, code) }
      if (conflict === undefined) return answer
      return { ...answer, problem: `there are two answers, ${entry.path} and ${conflict.path}: keep one` }
    })
  const exercise = only ?? submission.exercise
  return [{ student, exercise, files: [], problem: explainMissingAnswer(code, exercise) }]
}

/** Returns true if two different files are equally good candidates for the answer. */
function isAmbiguous(first: SubmittedFile, other: SubmittedFile): boolean {
  const isAlike = nameOf(first.path) === nameOf(other.path) && depthOf(first) === depthOf(other)
  return isAlike && first.text !== other.text
}

function depthOf({ path }: SubmittedFile): number {
  return path.split('/').length
}

/**
 * Returns the entry points of the answers, shallowest first: every `start.ts`, or failing that every file
 * named after an exercise, or failing that the only file.
 */
function entriesIn(code: readonly SubmittedFile[], exercises: readonly string[]): readonly SubmittedFile[] {
  const isExact = ({ path }: SubmittedFile): number => Number(nameOf(path) === 'start.ts')
  const sorted = code.toSorted((a, b) => depthOf(a) - depthOf(b) || isExact(b) - isExact(a))
  const starts = sorted.filter(({ path }) => isStart(nameOf(path)))
  if (starts.length > 0) return starts
  const named = sorted.filter(({ path }) => exerciseNamed(nameOf(path), exercises) !== null)
  return named.length > 0 || code.length !== 1 ? named : code
}

function filesOf(entry: SubmittedFile, code: readonly SubmittedFile[]): Pick<Answer, 'files' | 'problem'> {
  const folder = entry.path.slice(0, entry.path.length - nameOf(entry.path).length)
  const siblings = code.filter(({ path }) => path.startsWith(folder))
  const files = new Map([['start.ts', entry.text ?? '']])
  const add = (name: string, text: string | null): void => {
    if (text !== null && !files.has(name)) files.set(name, text)
  }
  const others = siblings
    .filter((file) => file !== entry)
    .map(({ path, text }) => ({ name: path.slice(folder.length).replace(/\.txt$/i, ''), text }))
  for (const { name, text } of others) add(name, text)
  // Canvas renames a resubmitted file to `ring-1.ts`, but the other files still import `ring.ts`.
  for (const { name, text } of others) add(name.replace(/-\d+(?=\.\w+$)/, ''), text)
  const unread = siblings.find(({ problem }) => problem !== null)
  const size = [...files.values()].reduce((sum, text) => sum + text.length, 0)
  const tooLarge = size > MAX_CHARACTERS ? 'the files of the answer are larger than 1 MB together' : null
  return {
    files: [...files].map(([name, text]) => ({ name, text })),
    problem: unread === undefined ? tooLarge : `${nameOf(unread.path)} cannot be read: ${unread.problem}`,
  }
}

function explainMissingAnswer(code: readonly SubmittedFile[], exercise: string | null): string {
  if (code.length === 0) return 'there is no file of code'
  if (code.some(({ path }) => isStart(nameOf(path)))) return `there is no answer to ${exercise}`
  return `none of the ${code.length} files of code is called start.ts`
}
