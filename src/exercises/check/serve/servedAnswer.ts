/** Runs an answer's node in a sandboxed fork for the `serve` command. */
import { basename } from 'node:path'
import { compileAnswer } from '../../../host/compiler/compileAnswer.ts'
import { type CompiledCode, placeText } from '../../../host/compiler/compiledCode.ts'
import { kitFile } from '../../../host/files/kitFile.ts'
import type { Ending } from '../../../host/sandbox/ending.ts'
import { type Fork, ForkSupply } from '../../../host/sandbox/fork.ts'
import { DEFAULT_LIMITS, type Limits } from '../../../host/sandbox/limits.ts'
import type { FuelStop } from '../../../host/sandbox/realm.ts'
import { runAnswer } from '../../../host/sandbox/runAnswer.ts'
import type { Engine, ServedStep, TracedEvent } from '../../../systems/maelstrom/index.ts'
import { bundleChecks } from '../../format/bundleChecks.ts'
import type { Exercise } from '../../format/exercise.ts'
import { checksFile } from '../../format/exerciseFolders.ts'
import { explainEnding, explainOutOfFuel } from '../report/explainEnding.ts'
import { placeInAnswer } from '../report/results.ts'
import { withInheritedFiles } from '../withInheritedFiles.ts'
import type { ServedLife } from './servedLife.ts'
import {
  readServeMessage,
  type ServeInput,
  type ServeMessage,
  type ServeProblem,
  type ServeRequest,
  type ServeTask,
  type TaskResult,
} from './serveMessages.ts'

type ServeFork = Fork<ServeRequest, ServeMessage>

/** Thrown if an answer can't be served. The message includes the location, and `next` suggests a fix. */
export class AnswerProblem extends Error {
  override readonly name = 'AnswerProblem'
  constructor(
    message: string,
    readonly next: string | null = null,
  ) {
    super(message)
  }
}

/**
 * The same per-handler limits as in a check. The total time limit is the longest delay that `setTimeout`
 * supports.
 */
const LIMITS: Limits = { ...DEFAULT_LIMITS, totalMs: 2 ** 31 - 1 }

/** An answer running in a fork. Call `close` to terminate the fork. */
export class ServedAnswer {
  /** Resolves when the fork has exited. */
  private readonly ended: Promise<void>
  private readonly opened = Promise.withResolvers<ServeProblem | null>()
  private readonly dismissed = Promise.withResolvers<void>()
  private fork: ServeFork | null = null
  private readonly forks = new ForkSupply<ServeRequest, ServeMessage>(
    kitFile('serveWorker.js'),
    LIMITS,
    readServeMessage,
  )
  /** The task that the fork is executing. */
  private task: PromiseWithResolvers<TaskResult> | null = null
  /** The fatal error that stopped the answer, if any. */
  private error: Error | null = null
  private readonly failure = Promise.withResolvers<never>()
  private fuelStop: FuelStop | null = null
  private printed: string[] = []
  /** Whether events that the node refuses stay queued for it. */
  keeps = false

  private constructor(
    private readonly program: CompiledCode,
    private readonly file: string,
    input: ServeInput,
  ) {
    this.failure.promise.catch(() => {})
    this.ended = runAnswer(
      {
        code: program.code,
        forks: this.forks,
        input,
        onMessage: (message: ServeMessage) => this.receive(message),
        drive: (fork: ServeFork) => {
          this.fork = fork
          return this.dismissed.promise
        },
      },
      LIMITS,
    ).then(
      (ending) => this.fail(this.errorOf(ending)),
      (error: Error) => this.fail(error),
    )
  }

  /** Compiles the answer and loads it into a fork. Rejects with `AnswerProblem` if either step fails. */
  static async open(
    file: string,
    exercise: Exercise | null,
    role: string | null,
    settings: string,
  ): Promise<ServedAnswer> {
    const compiled = await withInheritedFiles(file, compileAnswer)
    if (compiled.kind === 'problem') {
      const { message, place, next } = compiled.problem
      throw new AnswerProblem(place === null ? message : `${placeText(place)}: ${message}`, next)
    }
    const checks = exercise === null ? null : bundleChecks(checksFile(exercise))
    const answer = new ServedAnswer(compiled.program, file, { checks, role, settings })
    try {
      const ended = answer.ended.then(() => Promise.reject(answer.error))
      const problem = await Promise.race([answer.opened.promise, ended])
      if (problem !== null) throw answer.answerProblem(problem)
    } catch (error) {
      await answer.close()
      throw error
    }
    return answer
  }

  /**
   * Returns the engine that `serve` uses to run the node. `settings` are arguments of the `cluster` command.
   */
  engine(settings: string): Engine {
    return {
      prepare: async (names, self) => {
        const { keeps } = await this.request(
          { kind: 'prepare', cluster: { names, self, settings } },
          'prepared',
        )
        this.keeps = keeps
      },
      start: async (boot, disk, atUs, seed) => this.step({ kind: 'start', boot, disk, atUs, seed }),
      take: async (event, atUs, seed) => this.step({ kind: 'take', event, atUs, seed }),
      printed: () => this.printed.splice(0),
      failure: this.failure.promise,
    }
  }

  /**
   * Replays recorded events on the current version of the answer. Pass `places` to return the state only at
   * those positions, which helps if the node's state is large.
   */
  async replayTrace(
    names: readonly string[],
    self: string,
    settings: string,
    events: readonly TracedEvent[],
    places: readonly number[] | null = null,
  ): Promise<ServedLife> {
    const cluster = { names, self, settings }
    return (await this.request({ kind: 'walk', cluster, events, places }, 'walked')).life
  }

  async close(): Promise<void> {
    this.dismissed.resolve()
    await this.ended
    await this.forks.close()
  }

  /**
   * Executes one step of the node. If the handler throws, the source location is added to the error message.
   */
  private async step(task: ServeTask): Promise<ServedStep> {
    const { step } = await this.request(task, 'stepped')
    if (step.threw === null) return step
    const place = this.placeOfFuelStop() ?? placeInAnswer(this.program, step.threw.stack)
    const message = place === null ? step.threw.message : `${step.threw.message} (${place})`
    return { ...step, threw: { ...step.threw, message } }
  }

  /** Sends a task to the fork and waits for its result, which must be of the given kind. */
  private async request<Kind extends TaskResult['kind']>(
    task: ServeTask,
    kind: Kind,
  ): Promise<Extract<TaskResult, { readonly kind: Kind }>> {
    if (this.error !== null) throw this.error
    this.task = Promise.withResolvers()
    this.fork!.send({ kind: 'task', task })
    const result = await this.task.promise
    if (result.kind === 'problem') throw this.answerProblem(result.problem)
    if (!isOfKind(result, kind)) throw new Error(`the fork answered ${task.kind} with ${result.kind}`)
    return result
  }

  private answerProblem({ message, stack }: ServeProblem): AnswerProblem {
    if (this.fuelStop !== null) return this.fuelProblem(this.fuelStop)
    const place = stack === null ? null : placeInAnswer(this.program, stack)
    return new AnswerProblem(`${place ?? basename(this.file)}: ${message}`)
  }

  private receive(message: ServeMessage): void {
    switch (message.kind) {
      case 'opened':
        return this.opened.resolve(message.problem)
      case 'fuelStop':
        this.fuelStop = message.fuelStop
        return
      case 'done':
        this.printed.push(...message.printed)
        this.task?.resolve(message.result)
        this.task = null
    }
  }

  private errorOf(ending: Ending): Error {
    if (ending.kind === 'dismissed') return new Error('the answer has been closed')
    if (ending.kind !== 'outOfFuel')
      return new AnswerProblem(`${basename(this.file)}: ${explainEnding(ending, this.file).happened}`)
    if (this.fuelStop !== null) return this.fuelProblem(this.fuelStop)
    return new AnswerProblem(`${basename(this.file)}: it ran out of fuel`)
  }

  private fuelProblem(stop: FuelStop): AnswerProblem {
    const place = this.placeOfFuelStop() ?? basename(this.file)
    return new AnswerProblem(`${place}: ${explainOutOfFuel(stop).happened}`)
  }

  /** Returns the location at which the answer ran out of fuel, or null if it didn't. */
  private placeOfFuelStop(): string | null {
    const place = this.fuelStop === null ? null : (this.program.sites[this.fuelStop.site] ?? null)
    return place === null ? null : placeText(place)
  }

  private fail(error: Error): void {
    this.error = error
    this.task?.reject(error)
    this.task = null
    this.failure.reject(error)
  }
}

function isOfKind<Kind extends TaskResult['kind']>(
  result: TaskResult,
  kind: Kind,
): result is Extract<TaskResult, { readonly kind: Kind }> {
  return result.kind === kind
}
