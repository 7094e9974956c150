/** Starts an exercise's live cluster on this thread. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { Session } from '../../../src/core/scenario/session.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { compileProgram } from '../../../src/exercises/live/answerProgram.ts'
import { loadProgram } from '../../../src/exercises/live/loadProgram.ts'

export function solutionOf({ folder }: Exercise): string {
  return ['solution.ts', 'solution/start.ts'].map((name) => join(folder, 'hidden', name)).find(existsSync)!
}

export async function started(
  exercise: Exercise,
  file = solutionOf(exercise),
  threw: (message: string) => void = () => {},
): Promise<Session> {
  const { input, cluster } = loadProgram(await compileProgram(exercise, file), threw)
  const session = new Session(input)
  session.execute(cluster)
  return session
}
