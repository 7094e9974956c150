/** Tells the files that the course has put into a workspace from those that the learner has written or edited. */

import { readFileSync } from 'node:fs'
import { isStarter, startFiles } from '../../../src/exercises/format/answerFiles.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { isTranslatedCopy } from '../../../src/exercises/format/translatedCopy.ts'
import { answerPath } from '../../../src/learner/archive/workPaths.ts'
import { ProtocolCopy } from '../../../src/learner/workspace/protocolCopy.ts'
import { storeStarters } from '../../../src/learner/workspace/startProgram.ts'
import { isUneditedCopy } from '../../../src/learner/workspace/taskCopy.ts'
import { answerFolderOf, firstScenarios } from '../../../src/learner/workspace/workspace.ts'
import { isReleasedStoreStarter } from '../../../src/migrations/starters/releasedStores.ts'
import { readExercises, readStages } from '../../course/exercises/readExercises.ts'

export class SuppliedFiles {
  /** The exercises by the folder of their answer. The first stage stands for the project. */
  readonly exercises: ReadonlyMap<string, Exercise> = new Map(
    [...readExercises(), ...readStages().slice(0, 1)].map((one) => [answerFolderOf(one), one]),
  )
  private readonly stores = storeStarters()

  constructor(private readonly workspace: string) {}

  /** `bytes` are the contents of the workspace's file at `path`. */
  has(path: string, bytes: Buffer): boolean {
    const text = bytes.toString()
    if (path.endsWith('/task.md')) return isUneditedCopy(text)
    if (isTranslatedCopy(text)) return true
    const [, protocol, file] = /^protocols\/([^/]+)\/(.+)/.exec(path) ?? []
    if (protocol !== undefined) return new ProtocolCopy(this.workspace, protocol, {}).isUnedited(file!)
    const { folder = '', name = '' } = answerPath(path) ?? {}
    const exercise = this.exercises.get(folder)
    if (exercise === undefined) return false
    if (exercise.stage !== undefined && isReleasedStoreStarter(text)) return true
    if (exercise.stage !== undefined && this.stores.some((texts) => texts.get(name) === text)) return true
    return (
      startFiles(exercise).some((one) => one.name === name && isStarter(exercise, one, text)) ||
      firstScenarios(exercise).some((one) => one.name === name && bytes.equals(readFileSync(one.path)))
    )
  }
}
