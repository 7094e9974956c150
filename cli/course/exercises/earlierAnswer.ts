/** Decides whether an exercise can start from the learner's answer to an earlier one, and starts it from there. */
import { statSync } from 'node:fs'
import { attempt } from '../../../src/core/base/errors.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { programName } from '../../../src/host/files/programName.ts'
import type { Progress } from '../../../src/learner/workspace/progress.ts'
import { answerFile, hasAnswer, type Workspace } from '../../../src/learner/workspace/workspace.ts'
import { importedFiles } from './importedFiles.ts'

export type EarlierAnswer =
  | { readonly kind: 'offered'; readonly earlier: Exercise }
  | { readonly kind: 'unavailable'; readonly why: string; readonly next: string }

/** Offers the earlier answer if it passed its last check, and the learner hasn't begun this exercise. */
export function earlierAnswer(
  workspace: Workspace,
  exercise: Exercise,
  course: { readonly exercises: readonly Exercise[]; readonly progress: Progress },
): EarlierAnswer {
  const unavailable = (why: string, command: string, remark = ''): EarlierAnswer => ({
    kind: 'unavailable',
    why,
    next: `${programName()} ${command}${remark}`,
  })
  const { id } = exercise
  if (exercise.extends === undefined)
    return unavailable(`${id} doesn't extend an earlier exercise`, `open ${id}`)
  const earlier = course.exercises.find((one) => one.id === exercise.extends)
  if (earlier === undefined)
    return unavailable(`${id} extends ${exercise.extends}, which isn't in this course`, `open ${id}`)
  if (hasAnswer(workspace, exercise))
    return unavailable(`you have already begun ${id}`, `reset ${id}`, ' starts over, and keeps a backup')
  const result = course.progress.exercises[earlier.id]
  const exists = isFile(answerFile(workspace, earlier))
  if (result?.passed !== true || result.failing !== null || !exists || !hasAnswer(workspace, earlier))
    return unavailable(`you have no passing answer to ${earlier.id}`, `check ${earlier.id}`)
  return { kind: 'offered', earlier }
}

/** Copies the earlier answer and the files that it imports. Rejects with `WorkspaceProblem` on failure. */
export async function startFromEarlier(
  workspace: Workspace,
  exercise: Exercise,
  earlier: Exercise,
): Promise<void> {
  // Imported here, because the parser is slow to load.
  const { continueAnswer } = await import('../../../src/learner/workspace/continueAnswer.ts')
  const sources = importedFiles(answerFile(workspace, earlier)).filter(isFile)
  continueAnswer(workspace, exercise, earlier, sources)
}

function isFile(path: string): boolean {
  return attempt(() => statSync(path).isFile(), false)
}
