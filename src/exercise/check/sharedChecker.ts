/** SharedChecker: checks many answers of the course itself in one fork. An answer that ends the fork runs again in its own. */
import { basename } from 'node:path'
import { compileAnswer } from '../../sandbox/compileAnswer.ts'
import { DEFAULT_LIMITS } from '../../sandbox/limits.ts'
import type { CheckReport, Exercise, ScenarioFile } from '../exercise.ts'
import { DEFAULT_REQUEST, type NondeterministicCall, type RunRequest } from '../kit/checkMessages.ts'
import { Checker, type CheckOptions } from './checker.ts'
import { findTypeErrors } from './findTypeErrors.ts'
import { Results } from './results.ts'
import { type CheckFork, checkForks, WarmVitest } from './warmVitest.ts'
import { withInheritedFiles } from './withInheritedFiles.ts'

interface SharedOptions extends Pick<CheckOptions, 'types' | 'stopAtFirst'> {
  /** The name of the one check to run. The rest counts as skipped. Default: all checks. */
  readonly only?: string
  /** Scenarios to play after the checks. They are not played for an answer that ends its fork. */
  readonly scenarios?: readonly ScenarioFile[]
}

/**
 * Reports the same as a `Checker`. Use it only for answers that are part of the course: a fork that has run the answer
 * of a stranger cannot be trusted with the next one.
 */
export class SharedChecker {
  private readonly vitest: Promise<WarmVitest>
  private readonly forks = checkForks('sharedWorker.js', DEFAULT_LIMITS)
  private fork: CheckFork | null = null
  private readonly reportedCalls: NondeterministicCall[] = []
  /** For answers that end the shared fork. */
  private alone: Checker | null = null

  constructor(private readonly exercise: Exercise) {
    this.forks.warm()
    this.vitest = WarmVitest.start(exercise, 'many')
    this.vitest.catch(() => {})
  }

  /** Checks one answer. The caller must wait for the result before the next call. Rejects only if this program has a bug. */
  async check(
    file: string,
    { types = true, stopAtFirst = false, only, scenarios = [] }: SharedOptions = {},
  ): Promise<CheckReport> {
    const began = performance.now()
    const errors = types ? findTypeErrors(file, TYPES_MS) : Promise.resolve([])
    const compiled = await withInheritedFiles(file, compileAnswer)
    if (compiled.kind === 'compiled') {
      const results = new Results(this.exercise.checks, compiled.program, basename(file), undefined)
      const request = {
        ...DEFAULT_REQUEST,
        exercise: this.exercise.id,
        only: only ?? null,
        stopAtFirst,
        scenarios,
      }
      const found = await this.checkInFork(compiled.program.code, request, results)
      if (found !== null)
        return {
          exercise: this.exercise.id,
          problem: null,
          ...found,
          scenarios: results.scenarios,
          types: await errors,
          seed: DEFAULT_REQUEST.seed,
          ms: Math.round(performance.now() - began),
        }
    }
    this.alone ??= new Checker(this.exercise)
    const report = await this.alone.check(file, { types: false, stopAtFirst })
    return { ...report, types: await errors, ms: Math.round(performance.now() - began) }
  }

  /** Ends the shared fork, so that the next answer runs in a new process. */
  restart(): void {
    this.fork?.kill()
    this.fork = null
  }

  /** The checks that have used the clock or a random number so far. */
  get nondeterministicCalls(): readonly NondeterministicCall[] {
    return this.reportedCalls
  }

  /** Ends every process of this checker. */
  async close(): Promise<void> {
    await this.forks.close()
    await this.alone?.close()
    await this.vitest.then((vitest) => vitest.close()).catch(() => {})
  }

  /** Returns null if the fork ended or a check itself had an error. The answer must then run in a fork of its own. */
  private async checkInFork(
    code: string,
    input: RunRequest,
    results: Results,
  ): Promise<Pick<CheckReport, 'verdict' | 'checks'> | null> {
    const fork = await this.runningFork()
    const timeout = setTimeout(() => fork.kill(), DEFAULT_LIMITS.totalMs)
    const idle = new Promise<{ readonly kind: 'idle' }>((resolve) => {
      fork.onMessage((message) => {
        if (message.kind === 'idle') resolve({ kind: 'idle' })
        else if (message.kind === 'nondeterministicCall') this.reportedCalls.push(message.call)
        else results.receive(message)
      })
    })
    fork.send({ kind: 'answer', code, limits: DEFAULT_LIMITS, input })
    const ending = await Promise.race([idle, fork.ended])
    clearTimeout(timeout)
    if (ending.kind !== 'idle') this.fork = null
    if (ending.kind !== 'idle' && ending.kind !== 'outOfFuel') return null
    const all = ending.kind === 'idle' && input.only === null && !(input.stopAtFirst && results.hasFailure)
    const found = results.finish(ending.kind === 'idle' ? { kind: 'dismissed' } : ending, all)
    return found.verdict === 'error' ? null : found
  }

  /** The fork in which Vitest runs the checks. Boots another one if the last has ended. */
  private async runningFork(): Promise<CheckFork> {
    const vitest = await this.vitest
    if (this.fork !== null) return this.fork
    const fork = this.forks.take()
    if (!(await fork.ready)) throw new Error(`the sandbox did not start: ${fork.stderrText}`)
    vitest.run(fork).catch(() => {})
    this.fork = fork
    return fork
  }
}

/** Longer than for a learner, because an audit must not miss a type error on a busy machine. */
const TYPES_MS = 60_000
