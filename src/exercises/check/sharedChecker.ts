/**
 * Checks many of the course's own answers in one fork. An answer that kills the fork is rerun in isolation.
 */
import { basename } from 'node:path'
import {
  chooseLimits,
  DEFAULT_LIMITS,
  type Limits,
  LONG_RUN_LIMITS,
  retestLimits,
} from '../../host/sandbox/limits.ts'
import type { ScenarioFile } from '../../library/kit/checkFacts.ts'
import {
  DEFAULT_REQUEST,
  type NondeterministicCall,
  type RunRequest,
} from '../../library/kit/checkMessages.ts'
import type { CheckReport, Exercise } from '../format/exercise.ts'
import { Checker, type CheckOptions, DEEP_LIMITS } from './checker.ts'
import { compileForChecks } from './compileForChecks.ts'
import { COURSE_TYPES_MS, findTypeErrors } from './findTypeErrors.ts'
import { inBetterOrder } from './inBetterOrder.ts'
import { Results } from './report/results.ts'
import { requireMachine } from './requireMachine.ts'
import { type CheckFork, type CheckForkSupply, checkForks, WarmVitest } from './warmVitest.ts'

export interface SharedOptions
  extends Pick<CheckOptions, 'types' | 'stopAtFirst' | 'only' | 'keepsOrder' | 'retested'> {
  /** See `RunRequest.expected`. */
  readonly expected?: string | null
  /** Scenarios to run after the checks. They are skipped for an answer that kills its fork. */
  readonly scenarios?: readonly ScenarioFile[]
}

/**
 * Produces the same reports as `Checker`, but reuses its fork. Use it only for answers that are part of the
 * course, because a fork that has run untrusted code can't be trusted with the next answer.
 */
export class SharedChecker {
  /** The calls that the checks have made so far to read the clock or generate random numbers. */
  readonly nondeterministicCalls: NondeterministicCall[] = []
  private readonly vitest: Promise<WarmVitest>
  private readonly limits: Limits
  private readonly forks: CheckForkSupply
  private fork: CheckFork | null = null
  /** The fallback checker for answers that kill the shared fork. */
  private isolated: Checker | null = null

  /** With `isDeep`, every check is run as in `check --deep`. */
  constructor(
    private readonly exercise: Exercise,
    private readonly isDeep = false,
  ) {
    requireMachine()
    this.limits = {
      ...DEFAULT_LIMITS,
      ...LONG_RUN_LIMITS,
      ...chooseLimits(exercise),
      ...(isDeep && DEEP_LIMITS),
    }
    this.forks = checkForks('sharedWorker.js', this.limits)
    this.forks.warm()
    this.vitest = WarmVitest.start(exercise, 'many')
    this.vitest.catch(() => {})
  }

  /** Checks one answer. Calls must not overlap. Rejects only on a `MachineProblem` or an internal error. */
  check(file: string, options: SharedOptions = {}): Promise<CheckReport> {
    return inBetterOrder(options, ({ keepsOrder, retested, types = options.types ?? true }) =>
      this.checkOnce(file, { ...options, keepsOrder, retested, types }),
    )
  }

  /** Kills the shared fork, so that the next answer runs in a new process. */
  restart(): void {
    this.fork?.kill()
    this.fork = null
  }

  /** Terminates all of this checker's processes. */
  async close(): Promise<void> {
    await this.forks.close()
    await this.isolated?.close()
    await this.vitest.then((vitest) => vitest.close()).catch(() => {})
  }

  private async checkOnce(file: string, options: SharedOptions): Promise<CheckReport> {
    const {
      types = true,
      stopAtFirst = false,
      only,
      keepsOrder = false,
      retested = [],
      expected = null,
      scenarios = [],
    } = options
    const startedAt = performance.now()
    const errors = types ? findTypeErrors(file, COURSE_TYPES_MS) : Promise.resolve([])
    errors.catch(() => {})
    const compiled = await compileForChecks(this.exercise, file)
    if (compiled.kind === 'compiled') {
      const results = new Results(this.exercise.checks, compiled.program, basename(file), undefined)
      const request = {
        ...DEFAULT_REQUEST,
        exercise: this.exercise.id,
        deep: this.isDeep,
        only: only ?? null,
        expected,
        stopAtFirst,
        keepsOrder,
        retested,
        scenarios,
        app: compiled.app,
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
          ms: Math.round(performance.now() - startedAt),
        }
    }
    this.isolated ??= new Checker(this.exercise)
    const report = await this.isolated.check(file, {
      types: false,
      stopAtFirst,
      keepsOrder,
      retested,
      ...(only && { only }),
    })
    return { ...report, types: await errors, ms: Math.round(performance.now() - startedAt) }
  }

  /**
   * Runs the checks in the shared fork. Returns null if the fork exited or a check crashed, in which case the
   * answer must be rerun in its own fork.
   */
  private async checkInFork(
    code: string,
    input: RunRequest,
    results: Results,
  ): Promise<Pick<CheckReport, 'verdict' | 'checks'> | null> {
    const fork = await this.runningFork()
    const cancelDeadline = fork.limitTo(this.limits.totalMs)
    const idle = new Promise<{ readonly kind: 'idle' }>((resolve) => {
      fork.onMessage((message) => {
        if (message.kind === 'idle') resolve({ kind: 'idle' })
        else if (message.kind === 'nondeterministicCall') this.nondeterministicCalls.push(message.call)
        else results.receive(message)
      })
    })
    fork.send({ kind: 'answer', code, limits: retestLimits(this.limits, input.retested), input })
    const ending = await Promise.race([idle, fork.ended])
    cancelDeadline()
    if (ending.kind !== 'idle') this.fork = null
    if (ending.kind !== 'idle' && ending.kind !== 'outOfFuel') return null
    const all = ending.kind === 'idle' && input.only === null && !(input.stopAtFirst && results.hasFailure)
    const found = results.finish(ending.kind === 'idle' ? { kind: 'dismissed' } : ending, all)
    return found.verdict === 'error' ? null : found
  }

  /** Returns the shared fork, starting a new one if the previous one has exited. */
  private async runningFork(): Promise<CheckFork> {
    const vitest = await this.vitest
    if (this.fork !== null) return this.fork
    const fork = this.forks.take()
    await fork.started()
    vitest.run(fork).catch(() => {})
    this.fork = fork
    return fork
  }
}
