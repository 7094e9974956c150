/** Resolves the protocol or answer to run, either for `serve` or for replaying a recorded trace. */

import { protocols } from '../../../src/core/protocols/index.ts'
import { problemWithSetting, ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import type { Model, Protocol } from '../../../src/core/world/model.ts'
import { AnswerProblem, ServedAnswer } from '../../../src/exercises/check/serve/servedAnswer.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { explainNoCluster } from '../../../src/exercises/live/portableProgram.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { openAnswer, openWorkspace, workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { listExercises } from '../../course/exercises/listExercises.ts'
import { newSession } from '../../course/kernels/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { findExercise } from '../findExercise.ts'

/**
 * Builds a protocol's model for these nodes and settings, with real signatures by default. Throws
 * `UsageProblem` for invalid settings and `RangeError` if there are too few nodes.
 */
export function servedModel(program: string, names: readonly string[], settings: string): Model {
  const session = newSession()
  const signed = /\bsignatures=/.test(settings) ? '' : ' signatures=ed25519'
  const line = `cluster ${program} ${names.join(' ')} ${settings}${signed}`
  try {
    session.execute(line)
  } catch (error) {
    if (!(error instanceof ScenarioProblem)) throw error
    const { message, suggestion } = problemWithSetting(line, error)
    throw new UsageProblem(message, suggestion === null ? null : `did you mean ${suggestion}?`)
  }
  return session.current.model
}

export function findProtocol(name: string): Protocol | undefined {
  return protocols.find((one) => one.name === name)
}

/** Returns the numbered name of the exercise that shares a protocol's name, or null. */
export function exerciseForProtocol(protocol: string): string | null {
  const found = listExercises().find(({ id }) => id === protocol)
  return found === undefined ? null : `${found.number}-${found.id}`
}

/** An exercise answer, or any other file that defines nodes. */
interface WantedAnswer {
  /** Either `exercise:ID` or `file`. */
  readonly program: string
  readonly exercise: Exercise | null
  readonly file: string
  readonly role: string | null
}

/** Resolves `what` as an exercise name or a file path. Returns null if it is neither. */
export async function findServedAnswer(
  io: Io,
  what: string,
  file: string | undefined,
  role: string | null,
): Promise<WantedAnswer | null> {
  if (file === undefined && /[./]/.test(what)) return { program: 'file', exercise: null, file: what, role }
  const isExercise = listExercises().some(
    ({ id, number }) =>
      [id, `${number}-${id}`].includes(what.toLowerCase()) || Number(number) === Number(what),
  )
  if (file === undefined && !isExercise) return null
  const exercise = await findExercise(what)
  if (exercise.kind === 'app')
    throw new UsageProblem(explainNoCluster(exercise).message, `${programName()} check ${exercise.id}`)
  if (role !== null)
    throw new UsageProblem(
      '--role does not work with an exercise',
      `leave it out: ${exercise.id} knows which node is which`,
    )
  return { program: `exercise:${exercise.id}`, exercise, file: file ?? ownAnswer(io, exercise), role: null }
}

/** Loads the answer. Throws `UsageProblem` if it cannot run. */
export async function openServedAnswer(
  { file, exercise, role }: WantedAnswer,
  settings: string,
): Promise<ServedAnswer> {
  try {
    return await ServedAnswer.open(file, exercise, role, settings)
  } catch (error) {
    if (error instanceof AnswerProblem) throw new UsageProblem(error.message, error.next)
    throw error
  }
}

/** Returns the path of the learner's answer, which is created from the starter if needed. */
export function ownAnswer(io: Io, exercise: Exercise): string {
  return openAnswer(openWorkspace(workspaceFolder(io.workspace)), exercise)
}
