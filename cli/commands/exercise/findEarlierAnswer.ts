/** Looks up the earlier answer that a command can offer as the start of an exercise. */
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { workspaceFolder } from '../../../src/learner/workspace/workspace.ts'
import { type EarlierAnswer, earlierAnswer } from '../../course/exercises/earlierAnswer.ts'
import { readExercises } from '../../course/exercises/readExercises.ts'

export function findEarlierAnswer(workspace: string | undefined, exercise: Exercise): EarlierAnswer {
  // Most exercises extend none, and then neither the course nor the progress is read.
  return earlierAnswer({ folder: workspaceFolder(workspace) }, exercise, {
    get exercises() {
      return readExercises()
    },
    get progress() {
      return new ProgressFile(workspace).progress
    },
  })
}
