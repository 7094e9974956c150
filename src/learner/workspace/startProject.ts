/** Creates the learner's store, without ever replacing work of theirs. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Exercise } from '../../exercises/format/exercise.ts'
import { isProgramEntry, templateOf } from '../../exercises/format/programStore.ts'
import { KIT_FILE, type StoreCode, storeFiles } from '../../exercises/format/project.ts'
import { givenText } from '../../exercises/format/translatedCopy.ts'
import { exists } from '../../host/files/exists.ts'
import { explainFileErrors } from '../../host/files/fileErrors.ts'
import { writeAtomically } from '../../host/files/writeAtomically.ts'
import { isReleasedStoreFile, isReleasedStoreStarter } from '../../migrations/starters/releasedStores.ts'
import { inTheWay, isStoreStarter, startProgram, storeStarters } from './startProgram.ts'
import { answerFile, openAnswer, projectFolder, type Workspace } from './workspace.ts'

/** Replaces the contract and the stub of an earlier release, unless they were edited. Returns their names. */
export function updateKit(workspace: Workspace): string[] {
  const folder = projectFolder(workspace)
  const kit = storeStarters().flatMap((texts) => [...texts].filter(([name]) => KIT_FILE.test(name)))
  return explainFileErrors(folder, () =>
    kit.flatMap(([name, text]) => {
      const file = join(folder, name)
      if (!exists(file) || !isReleasedStoreStarter(readFileSync(file, 'utf8'))) return []
      writeAtomically(file, text)
      return name
    }),
  )
}

/**
 * Returns false if the store was there already. A finished design replaces only unedited starter code or its own
 * earlier release, and otherwise this throws `WorkspaceProblem`.
 */
export function startProject(workspace: Workspace, firstStage: Exercise, code: StoreCode): boolean {
  const folder = projectFolder(workspace)
  const existed = explainFileErrors(folder, () => exists(answerFile(workspace, firstStage)))
  if (!existed) openAnswer(workspace, firstStage)
  if (code === 'start') return !existed
  const entry = answerFile(workspace, firstStage)
  if (isProgramEntry(entry)) {
    const template = templateOf(entry)
    if (template !== null && code === 'raft') return startProgram(workspace, { template, code })
    throw inTheWay(folder, folder, 'has a store in another language, which the reference store would replace')
  }
  return explainFileErrors(folder, () => {
    const textOf = (file?: string): string | null =>
      file && exists(file) ? readFileSync(file, 'utf8') : null
    const starter = storeFiles('start')
    const changed = [...storeFiles(code)].filter(
      ([name, path]) => textOf(join(folder, name)) !== givenText(path),
    )
    const isGiven = (name: string): boolean => {
      const text = textOf(join(folder, name))
      if (text === null || text === textOf(starter.get(name))) return true
      return isStoreStarter(text) || isReleasedStoreFile(code, text)
    }
    const [own] = changed.find(([name]) => !isGiven(name)) ?? []
    if (own !== undefined)
      throw inTheWay(folder, join(folder, own), 'has work of yours, which the reference store would replace')
    for (const [name, path] of changed) writeAtomically(join(folder, name), givenText(path))
    const settings = join(folder, 'project.json')
    if (!exists(settings)) writeAtomically(settings, `${JSON.stringify({ reference: true }, null, 2)}\n`)
    return changed.length > 0
  })
}
