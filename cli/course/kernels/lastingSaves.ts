/** Stores the runs that `save` names as trace files, so that a later session can load them. */

import { join } from 'node:path'
import { ignoreError } from '../../../src/core/base/errors.ts'
import { say, t } from '../../../src/core/base/text/language.ts'
import { readStory, StoryProblem } from '../../../src/core/run/trace/trace.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { replayRun } from '../../../src/core/scenario/replayRun.ts'
import type { SavedRun, Session } from '../../../src/core/scenario/session.ts'
import { oneOf, splitWords } from '../../../src/core/scenario/words.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import { tryReadFolder } from '../../../src/host/files/tryRead.ts'
import { readWorkspaceFile, updateFile } from '../../../src/learner/workspace/updateFile.ts'
import type { NotebookStorage } from '../notebookStorage.ts'
import { traceText } from '../walk.ts'
import { newSession } from './newSession.ts'

export class LastingSaves {
  constructor(private readonly storage: NotebookStorage) {}

  get names(): string[] {
    const files =
      ignoreError(WorkspaceProblem, () => tryReadFolder(join(this.storage.workspace, 'stories'))) ?? []
    return files.flatMap((file) => /^([\w-]+)\.story$/.exec(file)?.[1] ?? [])
  }

  /** Backs up an older run of the same name. Returns a sentence that says whether the run will last. */
  store(name: string, run: SavedRun): string {
    const session = newSession()
    replayRun(session, run)
    try {
      const text = traceText(session)
      updateFile(
        { folder: this.storage.workspace },
        fileOf(name),
        () => text,
        new Date(),
        () => false,
      )
      return t('load {name} restores it, in later sessions too.', { name })
    } catch (error) {
      if (!(error instanceof WorkspaceProblem || error instanceof StoryProblem)) throw error
      return t('It lasts only for this session: {reason}', { reason: say(error.message) })
    }
  }

  /**
   * Replaces the `load` of an earlier session's run by its trace, and returns any other line as it is. Throws
   * `ScenarioProblem` if there is no such run.
   */
  expand(line: string, { saved }: Session): string {
    const name = /^\s*load\s+(\S+)\s*$/.exec(line)?.[1]
    if (name === undefined || saved.has(name) || this.names.length === 0) return line
    oneOf(splitWords(line)[1], [...new Set([...saved.keys(), ...this.names])], 'saved run')
    return `replay ${this.tokenOf(name)}`
  }

  /** Returns the token of a stored run. Throws `ScenarioProblem` if its file is unusable. */
  private tokenOf(name: string): string {
    try {
      const session = newSession()
      const text = readWorkspaceFile({ folder: this.storage.workspace }, fileOf(name))
      const stopped = replayRun(session, readStory(text ?? ''))
      if (stopped !== null) throw new ScenarioProblem(0, stopped)
      return session.token()
    } catch (error) {
      const isUnusable =
        error instanceof WorkspaceProblem || error instanceof StoryProblem || error instanceof RangeError
      throw isUnusable ? new ScenarioProblem(0, error.message) : error
    }
  }
}

function fileOf(name: string): string {
  return `stories/${name}.story`
}
