/** A kernel whose cluster runs a learner's answer, and which can load the answer again. */
import { dirname } from 'node:path'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { ExerciseProblem } from '../../../src/exercises/format/exerciseFolders.ts'
import { compileProgram } from '../../../src/exercises/live/answerProgram.ts'
import { type LoadedAnswer, loadProgram } from '../../../src/exercises/live/loadProgram.ts'
import { AnswerMistake } from '../../../src/exercises/live/portableProgram.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { GUEST_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { Kernel, type KernelClient, type RequestCallbacks } from '../../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { importedFiles } from '../exercises/importedFiles.ts'
import { fingerprint, type SaveWatcher, watchFiles } from '../watchSaves.ts'
import { NO_LESSON, newLessonRun } from './newSession.ts'

export class AnswerKernel implements KernelClient {
  /** The line that starts the cluster: the exercise's own, until the learner enters another. Null until loaded. */
  cluster: string | null = null
  /** What to suggest that the learner try. */
  advice: Pick<LoadedAnswer, 'tip' | 'property'> = { tip: null, property: null }
  #kernel: Kernel | null = null
  #asking: RequestCallbacks | null = null
  #loadedFiles = ''
  #isClosed = false
  readonly #empty = newLessonRun(NO_LESSON)

  /** `file` is the answer's entry file, which may be in any folder. */
  constructor(
    readonly exercise: Exercise,
    readonly file: string,
  ) {}

  get notebook(): KernelClient['notebook'] {
    return this.#kernel?.notebook ?? this.#empty
  }

  get busy(): boolean {
    return this.#asking !== null
  }

  /** Whether the answer, or a file that it imports, has been saved since the last `load`. */
  get isStale(): boolean {
    return fingerprint(importedFiles(this.file)) !== this.#loadedFiles
  }

  watch(saved: () => void): SaveWatcher {
    return watchFiles(dirname(this.file), () => importedFiles(this.file), saved)
  }

  /**
   * Loads the answer, which ends the running request and discards the cluster. If the answer can't run, returns the
   * reason and changes nothing. Calls must not overlap.
   */
  async load(): Promise<AnswerMistake | null> {
    this.#loadedFiles = fingerprint(importedFiles(this.file))
    try {
      const program = await compileProgram(this.exercise, this.file)
      if (this.#isClosed) return null
      const { input, cluster, ...advice } = loadProgram(program)
      this.#kernel?.close()
      this.#kernel = new Kernel(NO_LESSON, input, kitFile('answerKernel.js'), null, GUEST_LIMITS, program)
      this.cluster ??= cluster
      this.advice = advice
    } catch (error) {
      if (error instanceof ExerciseProblem) return new AnswerMistake(`${error.message}; ${error.next}`)
      if (error instanceof AnswerMistake) return error
      throw error
    }
    this.#asking?.done({ kind: 'ended', cause: 'stopped', says: 'stopped, because the answer was saved' })
    return null
  }

  ask(request: KernelRequest, { done, seen = () => {} }: RequestCallbacks): void {
    const callbacks: RequestCallbacks = {
      seen,
      done: (outcome) => {
        this.#asking = null
        if (outcome.kind === 'done' && request.kind === 'line' && /^\s*cluster\s/.test(request.line))
          this.cluster = request.line.trim()
        done(outcome)
      },
    }
    this.#asking = callbacks
    if (this.#kernel !== null) this.#kernel.ask(request, callbacks)
    else queueMicrotask(() => callbacks.done({ kind: 'ended', cause: 'mistake', says: NOT_LOADED }))
  }

  revise(...args: Parameters<KernelClient['revise']>): void {
    this.#kernel?.revise(...args)
  }

  restart(): void {
    this.#kernel?.restart()
  }

  stop(timeoutMs?: number): boolean {
    return this.#kernel?.stop(timeoutMs) ?? false
  }

  close(): void {
    this.#isClosed = true
    this.#kernel?.close()
  }
}

const NOT_LOADED = 'there is no cluster until your answer loads: correct it and save'
