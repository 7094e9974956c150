/** Implements `ExerciseSession` for an answer stored in the learner's workspace. */

import { statSync } from 'node:fs'
import { dirname } from 'node:path'
import { say } from '../../../src/core/base/text/language.ts'
import type { Checker } from '../../../src/exercises/check/checker.ts'
import type { ScenarioWalk, StoryReplay } from '../../../src/exercises/check/walkAnswer.ts'
import { checksVersion } from '../../../src/exercises/format/checksVersion.ts'
import type { CheckReport, CheckResult, Exercise } from '../../../src/exercises/format/exercise.ts'
import { exerciseTranslator } from '../../../src/exercises/format/exerciseTranslator.ts'
import { scenariosIn } from '../../../src/exercises/format/scenarioFiles.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import { MachineProblem } from '../../../src/host/sandbox/machineProblem.ts'
import { saveFileCheck } from '../../../src/learner/workspace/fileChecks.ts'
import {
  answerFile,
  hasAnswer,
  openAnswer,
  openWorkspace,
  resetAnswer,
  workspaceFolder,
} from '../../../src/learner/workspace/workspace.ts'
import { CheckStopped, type ExerciseSession } from '../course.ts'
import { edit, editorCommand } from '../editor.ts'
import { type SaveWatcher, watchAnswer } from '../watchSaves.ts'
import { earlierAnswer, startFromEarlier } from './earlierAnswer.ts'

export class WorkspaceSession implements ExerciseSession {
  readonly file: string
  readonly #folder: string
  /** The checker, loaded lazily because the course map does not need it. */
  #checker: Promise<Checker> | null = null
  #stopNow: (() => void) | null = null
  #saves: SaveWatcher | null = null

  constructor(
    readonly exercise: Exercise,
    folder: string | undefined,
  ) {
    exerciseTranslator().useChecks(exercise)
    this.#folder = workspaceFolder(folder)
    this.file = answerFile({ folder: this.#folder }, exercise)
  }

  get shown(): string {
    return displayPath(this.file)
  }

  get savedAt(): Date | null {
    return statSync(this.file, { throwIfNoEntry: false })?.mtime ?? null
  }

  get isEdited(): boolean {
    return hasAnswer({ folder: this.#folder }, this.exercise)
  }

  get edition(): string {
    return checksVersion(this.exercise)
  }

  prepare(): string | null {
    try {
      openAnswer(openWorkspace(this.#folder), this.exercise)
      void this.#load()
      return null
    } catch (error) {
      if (error instanceof WorkspaceProblem) return say(`${error.message}; ${error.next}.`)
      throw error
    }
  }

  offeredAnswer(course: Parameters<ExerciseSession['offeredAnswer']>[0]): Exercise | null {
    const offer = earlierAnswer({ folder: this.#folder }, this.exercise, course)
    return offer.kind === 'offered' ? offer.earlier : null
  }

  async startFrom(earlier: Exercise): Promise<string | null> {
    try {
      await startFromEarlier({ folder: this.#folder }, this.exercise, earlier)
      // The learner hasn't saved anything yet, so the task should appear instead of a check.
      this.#saves?.seen()
      return null
    } catch (error) {
      if (error instanceof WorkspaceProblem) return say(`${error.message}; ${error.next}.`)
      throw error
    }
  }

  check(onResult: Parameters<ExerciseSession['check']>[0]): Promise<CheckReport> {
    // From now on, `hint` refers to this answer again.
    saveFileCheck(this.#folder, this.exercise.id, null)
    const run = new AbortController()
    const stopped = new Promise<never>((_, reject) => {
      this.#stopNow = () => {
        run.abort()
        reject(new CheckStopped())
      }
    })
    const reportResult = (result: CheckResult): void => {
      if (!run.signal.aborted) onResult(result)
    }
    return Promise.race([
      this.#load().then((checker) =>
        checker.check(this.file, {
          onCheck: reportResult,
          signal: run.signal,
          scenarios: true,
          hashesCode: true,
        }),
      ),
      stopped,
    ])
  }

  async replayTrace(token: string): Promise<StoryReplay> {
    return this.#load()
      .then((checker) => checker.replayTrace(this.file, token))
      .catch(asProblem)
  }

  async walk(scenario: string): Promise<ScenarioWalk> {
    const file = scenariosIn(dirname(this.file)).find(({ name }) => name === scenario)
    if (file !== undefined)
      return this.#load()
        .then((checker) => checker.walk(this.file, file))
        .catch(asProblem)
    const message = `${scenario} no longer exists`
    return { kind: 'problem', problem: { message, place: null, next: 'check again' } }
  }

  /** Stops the running check but leaves the checker loaded for the next one. */
  stop(): void {
    this.#stopNow?.()
  }

  close(): void {
    void this.#checker?.then(
      (checker) => checker.close(),
      () => {},
    )
    this.#checker = null
  }

  #load(): Promise<Checker> {
    this.#checker ??= import('../../../src/exercises/check/checker.ts').then(({ Checker }) =>
      Checker.watching(this.exercise),
    )
    // The caller reports the error. Discard the failed promise, so that the next check tries again.
    this.#checker.catch(() => {
      this.#checker = null
    })
    return this.#checker
  }

  watch(saved: () => void): () => void {
    this.#saves = watchAnswer(this.file, saved)
    return () => this.#saves?.stop()
  }

  get editor(): string | null {
    return editorCommand()
  }

  edit(): string | null {
    const problem = edit(this.file)
    return problem === null ? null : `${problem}: open ${this.shown} yourself.`
  }

  reset(): string | null {
    const copy = resetAnswer({ folder: this.#folder }, this.exercise, new Date())
    // A reset is not a save by the learner, so it must not trigger a check.
    this.#saves?.seen()
    return copy === null ? null : displayPath(copy)
  }
}

function asProblem(error: unknown): StoryReplay & { readonly kind: 'problem' } {
  if (!(error instanceof MachineProblem)) throw error
  return { kind: 'problem', problem: { message: error.message, place: null, next: error.next } }
}
