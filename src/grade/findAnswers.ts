/** findAnswers: the answers that lie in a folder: whose they are, and to which exercises. */
import type { SourceFile } from '../exercise/solution.ts'
import { type Delivery, deliveriesIn } from './deliveries.ts'
import { exerciseNamed, isStart, nameOf } from './fileNames.ts'
import type { Student } from './student.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFiles.ts'

export interface Answer {
  readonly student: Student
  /** The id of the exercise; null if nothing says which one it is. */
  readonly exercise: string | null
  /** `start.ts` and the other code in its folder. */
  readonly files: readonly SourceFile[]
  /** One sentence that says why there is nothing to grade; null if there is. */
  readonly problem: string | null
}

interface AnswerOptions {
  /** The ids of all exercises, in the order of the course. */
  readonly exercises: readonly string[]
  /** Only answers to this exercise. It is also the exercise of an answer whose place names none. */
  readonly only: string | null
  /** The name of the student if the whole folder is one answer. */
  readonly owner: string
}

const MAX_CHARACTERS = 1024 * 1024

/** Sorted by student and exercise. Each student who has handed in anything is there, if only with a problem. */
export function findAnswers(submitted: SubmittedFiles, options: AnswerOptions): readonly Answer[] {
  const { exercises, owner } = options
  const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
  return deliveriesIn(submitted, exercises, owner)
    .flatMap((delivery) => answersOf(delivery, options))
    .sort(
      (a, b) =>
        compare(a.student.name, b.student.name) ||
        compare(a.student.number ?? '', b.student.number ?? '') ||
        exercises.indexOf(a.exercise ?? '') - exercises.indexOf(b.exercise ?? ''),
    )
}

function answersOf(delivery: Delivery, { exercises, only }: AnswerOptions): readonly Answer[] {
  const { student } = delivery
  const code = delivery.files.filter(({ path, text, problem }) => {
    // Somebody who works in a clone has the solutions beside the answer.
    const isOurs = path.split('/').includes('hidden') || /\.(?:test|d)\.ts$/.test(path)
    return (text !== null || problem !== null) && !isOurs
  })
  const found = new Map<string | null, SubmittedFile>()
  const rivals = new Map<string | null, SubmittedFile>()
  for (const file of entriesIn(code, exercises)) {
    const place = file.path.split('/').findLast((part) => exerciseNamed(part, exercises) !== null)
    const exercise = (place === undefined ? delivery.exercise : exerciseNamed(place, exercises)) ?? only
    if (only !== null && exercise !== only) continue
    const first = found.get(exercise)
    if (first === undefined) found.set(exercise, file)
    else if (isRival(first, file)) rivals.set(exercise, file)
  }
  if (found.size > 0)
    return [...found].map(([exercise, entry]) => {
      const rival = rivals.get(exercise)
      const answer = { student, exercise, ...filesOf(entry, code) }
      if (rival === undefined) return answer
      return { ...answer, problem: `there are two answers, ${entry.path} and ${rival.path}: keep one` }
    })
  const exercise = only ?? delivery.exercise
  return [{ student, exercise, files: [], problem: explainNothing(code, exercise) }]
}

/** True if nothing says which of two files is the answer. */
function isRival(first: SubmittedFile, other: SubmittedFile): boolean {
  const isAlike = nameOf(first.path) === nameOf(other.path) && depthOf(first) === depthOf(other)
  return isAlike && first.text !== other.text
}

function depthOf({ path }: SubmittedFile): number {
  return path.split('/').length
}

/**
 * The files with which answers begin: each `start.ts`, or else each file that is called like an exercise, or else the only
 * file. Those in the outer folders come first.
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
  const beside = code.filter(({ path }) => path.startsWith(folder))
  const files = new Map([['start.ts', entry.text ?? '']])
  const add = (name: string, text: string | null): void => {
    if (text !== null && !files.has(name)) files.set(name, text)
  }
  const others = beside
    .filter((file) => file !== entry)
    .map(({ path, text }) => ({ name: path.slice(folder.length).replace(/\.txt$/i, ''), text }))
  for (const { name, text } of others) add(name, text)
  // Canvas numbers a file that is handed in again, `ring-1.ts`, and the other files still import `ring.ts`.
  for (const { name, text } of others) add(name.replace(/-\d+(?=\.\w+$)/, ''), text)
  const unread = beside.find(({ problem }) => problem !== null)
  const size = [...files.values()].reduce((sum, text) => sum + text.length, 0)
  const tooLarge = size > MAX_CHARACTERS ? 'the files of the answer are larger than 1 MB together' : null
  return {
    files: [...files].map(([name, text]) => ({ name, text })),
    problem: unread === undefined ? tooLarge : `${nameOf(unread.path)} cannot be read: ${unread.problem}`,
  }
}

function explainNothing(code: readonly SubmittedFile[], exercise: string | null): string {
  if (code.length === 0) return 'there is no file of code'
  if (code.some(({ path }) => isStart(nameOf(path)))) return `there is no answer to ${exercise}`
  return `none of the ${code.length} files of code is called start.ts`
}
