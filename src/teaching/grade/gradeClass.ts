/** Grades a class's answers and flags near copies of each other and of the reference solution. */

import type { Exercise } from '../../exercises/format/exercise.ts'
import type { Limits } from '../../host/sandbox/limits.ts'
import { type GradedAnswer, withholdZero } from './classResult.ts'
import { folderField } from './judging/folderField.ts'
import { type GradeOptions, gradeJobs } from './judging/gradeJobs.ts'
import type { Grade } from './judging/gradeOf.ts'
import type { JudgeJob } from './judging/judgeJob.ts'
import { findCopies } from './similarity/findCopies.ts'
import { closestReferences, nearCopy, type ReferenceMatch, readStarter } from './similarity/referenceCode.ts'
import type { Answer } from './submissions/findAnswers.ts'
import { unpackProgram } from './submissions/packedProgram.ts'
import type { Student } from './submissions/student.ts'

interface ClassOptions extends Omit<GradeOptions, 'onGrade'> {
  /** The seeds to run the checks with. The first seed is the public one that students use. */
  readonly seeds: readonly number[]
  readonly limits: Limits
  /** Whether to grade the stores in other languages, which run outside the sandbox. */
  readonly runsPrograms?: boolean
  /** Called once per graded answer. For cached results, the call happens before the first `await`. */
  onGrade?(answer: Answer, grade: Grade): void
}

/** Returns the results in the order of `answers`, or null if aborted before everything was graded. */
export async function gradeClass(
  answers: readonly Answer[],
  exercises: readonly Exercise[],
  options: ClassOptions,
): Promise<readonly GradedAnswer[] | null> {
  const { seeds, limits, onGrade, runsPrograms = false } = options
  const known = new Map(exercises.map((exercise) => [exercise.id, exercise]))
  const gradable = answers.filter((answer) => whyUngradable(answer, runsPrograms) === null)
  const jobs = gradable.map(({ exercise, files }) => ({
    exercise: exercise!,
    ...folderField(known.get(exercise!)),
    ...codeOf(files),
    seeds,
    limits,
  }))
  const grades = await gradeJobs(jobs, exercises, {
    ...options,
    onGrade: (job, grade) => onGrade?.(gradable[job]!, grade),
  })
  if (grades.includes(null)) return null
  // The comparison reads only TypeScript.
  const comparable = gradable.filter(({ files }) => unpackProgram(files) === null)
  const similar = similarStudents(comparable, exercises)
  const closest = referenceMatches(comparable, exercises)
  return answers.map((answer) =>
    withholdZero(
      {
        student: answer.student,
        problem: answer.problem,
        notes: answer.notes ?? [],
        exercise: known.get(answer.exercise ?? '') ?? null,
        grade: grades[gradable.indexOf(answer)] ?? {
          kind: 'notGraded',
          why: whyUngradable(answer, runsPrograms)!,
        },
        similar: similar.get(answer) ?? [],
        reference: nearCopy(closest.get(answer) ?? null),
        similarity: closest.get(answer)?.share ?? null,
      },
      answer.unused,
    ),
  )
}

function codeOf(files: Answer['files']): Pick<JudgeJob, 'files' | 'isProgram'> {
  const program = unpackProgram(files)
  return program === null ? { files } : { files: program, isProgram: true }
}

/** Returns the reason why an answer cannot be graded, or null if it can. */
export function whyUngradable({ exercise, problem, files }: Answer, runsPrograms: boolean): string | null {
  if (problem !== null) return problem
  if (!runsPrograms && unpackProgram(files) !== null)
    return 'it needs grade --run-programs, because a store in another language runs outside the sandbox (see SECURITY.md)'
  return exercise === null ? 'nothing says which exercise it is: use --exercise' : null
}

function similarStudents(
  answers: readonly Answer[],
  exercises: readonly Exercise[],
): ReadonlyMap<Answer, readonly { readonly student: Student; readonly share: number }[]> {
  const similar = new Map<Answer, { readonly student: Student; readonly share: number }[]>()
  const add = (one: Answer, { student }: Answer, share: number): void => {
    similar.set(one, [...(similar.get(one) ?? []), { student, share }])
  }
  for (const exercise of exercises) {
    const all = answers.filter((answer) => answer.exercise === exercise.id)
    if (all.length < 2) continue
    const copies = findCopies(
      all.map(({ files }) => files),
      readStarter(exercise),
    )
    for (const { first, second, share } of copies) {
      add(all[first]!, all[second]!, share)
      add(all[second]!, all[first]!, share)
    }
  }
  return similar
}

function referenceMatches(
  answers: readonly Answer[],
  exercises: readonly Exercise[],
): ReadonlyMap<Answer, ReferenceMatch | null> {
  return new Map(
    exercises.flatMap((exercise) => {
      const all = answers.filter((answer) => answer.exercise === exercise.id)
      if (all.length === 0) return []
      const matches = closestReferences(
        all.map(({ files }) => files),
        exercise,
      )
      return all.map((answer, i) => [answer, matches[i] ?? null] as const)
    }),
  )
}
