/** Finds what `serve` runs and what a trace was made from: a protocol with settings, or an answer. */

import { AnswerProblem, ServedAnswer } from '../../../src/exercise/check/servedAnswer.ts'
import type { Exercise } from '../../../src/exercise/exercise.ts'
import { protocols } from '../../../src/protocols/index.ts'
import { problemWithSetting, ScenarioProblem } from '../../../src/scenario/problem.ts'
import { nearest } from '../../../src/scenario/words.ts'
import { answerFile, openAnswer, openWorkspace, workspaceFolder } from '../../../src/workspace/workspace.ts'
import type { Model, Protocol } from '../../../src/world/model.ts'
import { listExercises } from '../../course/listExercises.ts'
import { newSession } from '../../course/newSession.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { findExercise } from '../findExercise.ts'

/** The model of a protocol with these nodes and settings. It uses real signatures. Throws `UsageProblem`, or `RangeError` for too few nodes. */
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

/** The protocol with the most similar name, or null. */
export function nearestProtocol(name: string): string | null {
  return nearest(
    name,
    protocols.map((one) => one.name),
  )
}

/** The number and name of the exercise that has the same name as a protocol, or null. */
export function exerciseForProtocol(protocol: string): string | null {
  const found = listExercises().find(({ id }) => id === protocol)
  return found === undefined ? null : `${found.number}-${found.id}`
}

/** An answer to an exercise, or any other file with nodes. */
interface WantedAnswer {
  /** `exercise:ID` or `file`. */
  readonly program: string
  readonly exercise: Exercise | null
  readonly file: string
  readonly role: string | null
}

/** `what` is the name of an exercise or a file. Returns null if it is neither. */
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
  if (role !== null)
    throw new UsageProblem(
      '--role does not work with an exercise',
      `leave it out: ${exercise.id} knows which node is which`,
    )
  return { program: `exercise:${exercise.id}`, exercise, file: file ?? ownAnswer(io, exercise), role: null }
}

/** Throws `UsageProblem` if the answer cannot run. */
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

function ownAnswer(io: Io, exercise: Exercise): string {
  const folder = workspaceFolder(io.workspace)
  openAnswer(openWorkspace(folder), exercise)
  return answerFile({ folder }, exercise)
}
