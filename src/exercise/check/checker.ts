/** Checker: runs the hidden checks of an exercise on an answer, and stays warm between answers. */

import { basename, dirname } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { PlatformAbortSignal } from '../../base/platformTypes.ts'
import {
  type CompileProblem,
  type CompileResult,
  compileAnswer,
  placeText,
} from '../../sandbox/compileAnswer.ts'
import type { Ending } from '../../sandbox/ending.ts'
import { DEFAULT_LIMITS, type Limits } from '../../sandbox/limits.ts'
import { runAnswer } from '../../sandbox/runAnswer.ts'
import { programName } from '../../workspace/programName.ts'
import { misnamedAnswer } from '../answerFiles.ts'
import type { CheckReport, CheckResult, Exercise, ScenarioFile, ScenarioResult } from '../exercise.ts'
import { type CheckMessage, DEFAULT_REQUEST, type RunRequest } from '../kit/checkMessages.ts'
import type { StoryWalk } from '../kit/story.ts'
import { scenariosIn } from '../scenarioFiles.ts'
import { explainEnding } from './explainEnding.ts'
import { findTypeErrors } from './findTypeErrors.ts'
import { Results, skippedResult } from './results.ts'
import { type CheckFork, type CheckForkSupply, checkForks, kitFile, WarmVitest } from './warmVitest.ts'
import { withInheritedFiles } from './withInheritedFiles.ts'

export interface CheckOptions {
  /** The random runs derive their seeds from it. Default: 1. */
  readonly seed?: number
  readonly limits?: Partial<Limits>
  /** Makes thousands of random runs and larger searches, which takes minutes. */
  readonly deep?: boolean
  /** Ends the run at the first check that does not pass. The rest counts as skipped. */
  readonly stopAtFirst?: boolean
  /** Also looks for type errors. Default: true. */
  readonly types?: boolean
  /** Plays the scenarios beside the answer after the checks. Default: false. */
  readonly scenarios?: boolean
  /** Ends the run. Checks that have not run count as skipped. */
  readonly signal?: PlatformAbortSignal
  /** Called with each result, in the order of the checks. */
  onCheck?(result: CheckResult): void
  /** Called when the checks have run, or were stopped. Not called for an answer that does not compile. */
  onEnding?(ending: Ending): void
}

/** A deep check takes minutes. */
const DEEP_LIMITS: Partial<Limits> = { checkMs: 600_000, totalMs: 1_800_000, rssMb: 1500 }

/** A story played again, or why that is not possible. */
export type StoryReplay =
  | { readonly kind: 'walked'; readonly walked: StoryWalk }
  | { readonly kind: 'problem'; readonly problem: NonNullable<CheckReport['problem']> }

/** A scenario played step by step, or why the answer cannot run. */
export type ScenarioWalk =
  | {
      readonly kind: 'played'
      readonly result: ScenarioResult
      /** Null if the scenario makes no cluster, or if the fork ended before the scenario did. */
      readonly walked: StoryWalk | null
    }
  | (StoryReplay & { readonly kind: 'problem' })

/** Keeps Vitest and one booted fork ready. Call `close`, or its processes stay. */
export class Checker {
  private readonly vitest: Promise<WarmVitest>
  private readonly forks: CheckForkSupply
  /** The code that the spare fork runs until there is an answer. Compiling it warms up the compiler as well. */
  private readonly warmUpCode: Promise<string> | null = null
  private queue: Promise<unknown> = Promise.resolve()

  constructor(
    private readonly exercise: Exercise,
    private readonly limits: Limits = DEFAULT_LIMITS,
    /** True if there will be a second answer. The checker then boots a fork for it in advance. */
    private readonly again = true,
  ) {
    this.forks = checkForks('worker.js', limits)
    // The fork comes first: it boots by itself while Vitest starts in this process.
    this.forks.warm()
    // To load Vitest keeps this thread busy. The compilers of an answer that is there already begin first.
    this.vitest = setImmediate().then(() => WarmVitest.start(exercise))
    this.vitest.catch(() => {})
    if (again) this.warmUpCode = compileWarmUp()
    this.warmUpCode?.catch(() => {})
    this.warm()
  }

  /** Checks one answer. Calls wait for each other. Rejects only if this program has a bug. */
  check(file: string, options: CheckOptions = {}): Promise<CheckReport> {
    return this.inTurn(() => this.checkNow(file, options))
  }

  /**
   * Plays a story again on the answer as it is now. `story` is the token that came with a result of this exercise.
   * Waits for earlier calls. Rejects only if this program has a bug.
   */
  retell(file: string, story: string): Promise<StoryReplay> {
    return this.inTurn(() => this.retellNow(file, story))
  }

  /** Plays one of the learner's scenarios on the answer as it is now. Waits for earlier calls. Rejects only if this program has a bug. */
  walk(file: string, scenario: ScenarioFile): Promise<ScenarioWalk> {
    return this.inTurn(() => this.walkNow(file, scenario))
  }

  /** Ends every process of this checker. */
  async close(): Promise<void> {
    await this.forks.close()
    await this.vitest.then((vitest) => vitest.close()).catch(() => {})
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const next = this.queue.then(work)
    this.queue = next.catch(() => {})
    return next
  }

  /** Boots the fork for the next answer, and loads the checks in it. */
  private warm(): void {
    const fork = this.forks.warm()
    if (fork === null) return
    this.warmUpCode?.then((code) => fork.send({ kind: 'warmUp', code, limits: this.limits })).catch(() => {})
    this.vitest.then((vitest) => vitest.load(fork)).catch(() => {})
  }

  /** Vitest. Ends the spare fork if the checks have changed since it loaded them. */
  private async ready(): Promise<WarmVitest> {
    const vitest = await this.vitest
    await this.warmUpCode
    const spare = this.forks.warm()
    if (spare !== null && !vitest.isFresh(spare)) spare.kill()
    return vitest
  }

  private async compile(file: string): Promise<CompileResult> {
    const other = misnamedAnswer(this.exercise, file)
    if (other === null) return withInheritedFiles(file, compileAnswer)
    const problem = {
      message: `${other} is not read: your answer must be in start.ts`,
      place: { file: other, line: 1, column: 1 },
      next: `rename ${other} to start.ts`,
    }
    return { kind: 'problem', problem }
  }

  private request(some: Partial<RunRequest>): RunRequest {
    return { ...DEFAULT_REQUEST, ...some, exercise: this.exercise.id }
  }

  private async walkNow(file: string, scenario: ScenarioFile): Promise<ScenarioWalk> {
    const compiled = await this.compile(file)
    if (compiled.kind === 'problem') return { kind: 'problem', problem: problemOf(compiled.problem) }
    const results = new Results([], compiled.program, basename(file), undefined)
    let walked: StoryWalk | null = null
    const vitest = await this.ready()
    const ending = await runAnswer(
      {
        code: compiled.program.code,
        forks: this.forks,
        input: this.request({ only: NO_CHECK, scenarios: [scenario], walk: true }),
        onMessage(message: CheckMessage) {
          if (message.kind === 'walked') walked = message.walked
          results.receive(message)
        },
        drive: (fork: CheckFork) => vitest.run(fork),
      },
      this.limits,
    )
    this.warm()
    results.unplayedScenarios([scenario], ending)
    const [result] = results.scenarios
    if (result !== undefined) return { kind: 'played', result, walked: withPlace(walked, result.place) }
    if (vitest.problem !== null) return { kind: 'problem', problem: vitest.problem }
    throw new Error(`the fork has reported nothing about ${scenario.name}`)
  }

  private async retellNow(file: string, story: string): Promise<StoryReplay> {
    const compiled = await this.compile(file)
    if (compiled.kind === 'problem') return { kind: 'problem', problem: problemOf(compiled.problem) }
    let walked: StoryWalk | null = null
    const vitest = await this.ready()
    const ending = await runAnswer(
      {
        code: compiled.program.code,
        forks: this.forks,
        input: this.request({ story }),
        onMessage(message: CheckMessage, fork: CheckFork) {
          if (message.kind !== 'walked') return
          walked = message.walked
          fork.kill()
        },
        drive: (fork: CheckFork) => vitest.run(fork),
      },
      this.limits,
    )
    this.warm()
    if (walked !== null) return { kind: 'walked', walked }
    const ended = ending.kind !== 'dismissed' && ending.kind !== 'outOfFuel'
    const stopped = ended ? explainEnding(ending, basename(file)) : null
    return {
      kind: 'problem',
      problem: {
        message: stopped?.happened ?? 'this story cannot be played any more, because its check has changed',
        place: stopped?.place ?? null,
        next: `check the answer again: ${programName()} check ${this.exercise.id}`,
      },
    }
  }

  private async checkNow(file: string, options: CheckOptions): Promise<CheckReport> {
    const began = performance.now()
    const seed = options.seed ?? 1
    const types = options.types === false ? Promise.resolve([]) : findTypeErrors(file)
    const compiled = await this.compile(file)
    const report = async (
      rest: Pick<CheckReport, 'verdict' | 'problem' | 'checks' | 'scenarios'>,
    ): Promise<CheckReport> => ({
      exercise: this.exercise.id,
      ...rest,
      types: await types,
      seed,
      ms: Math.round(performance.now() - began),
    })
    if (compiled.kind === 'problem') {
      const problem = problemOf(compiled.problem)
      return report({
        verdict: 'error',
        problem,
        checks: this.exercise.checks.map(skippedResult),
        scenarios: [],
      })
    }
    const results = new Results(this.exercise.checks, compiled.program, basename(file), options.onCheck)
    const limits = { ...this.limits, ...(options.deep && DEEP_LIMITS), ...options.limits }
    const vitest = await this.ready()
    const scenarios = options.scenarios ? scenariosIn(dirname(file)) : []
    const run = (request: Partial<RunRequest>): Promise<Ending> =>
      runAnswer(
        {
          code: compiled.program.code,
          forks: this.forks,
          input: this.request({ seed, deep: options.deep ?? false, ...request }),
          onMessage(message: CheckMessage, fork: CheckFork) {
            results.receive(message)
            if (message.kind === 'finished' || (options.stopAtFirst && results.hasFailure)) fork.kill()
          },
          drive: (fork: CheckFork) => {
            const stop = (): void => fork.kill()
            if (options.signal?.aborted) stop()
            options.signal?.addEventListener('abort', stop, { once: true })
            return vitest.run(fork).finally(() => options.signal?.removeEventListener('abort', stop))
          },
        },
        limits,
      )
    const ending = await run({ scenarios })
    options.onEnding?.(ending)
    const isStopped = (): boolean => options.signal?.aborted === true
    const all = ending.kind === 'dismissed' && !isStopped() && !(options.stopAtFirst && results.hasFailure)
    const found = results.finish(ending, all)
    // A check or a scenario may have ended the fork. The scenarios that are left are then played in another fork.
    let left = results.unplayedScenarios(scenarios, ending)
    for (let before = Number.POSITIVE_INFINITY; left.length > 0 && left.length < before && !isStopped(); ) {
      before = left.length
      left = results.unplayedScenarios(scenarios, await run({ only: NO_CHECK, scenarios: left }))
    }
    if (this.again) this.warm()
    return report({ problem: vitest.problem, ...found, scenarios: results.scenarios })
  }
}

async function compileWarmUp(): Promise<string> {
  const compiled = await compileAnswer(fileURLToPath(kitFile('warmUpAnswer.mjs')))
  if (compiled.kind === 'problem') throw new Error(`the warm-up answer: ${compiled.problem.message}`)
  return compiled.program.code
}

/** Adds the place in the answer at which the story stops, if it is known. */
function withPlace(walked: StoryWalk | null, place: string | null): StoryWalk | null {
  if (walked === null || walked.stopped === null || place === null) return walked
  return { ...walked, stopped: `${walked.stopped} (${place})` }
}

/** No check has this name. */
const NO_CHECK = ''

/** Checks one answer with a checker of its own. */
export async function checkExercise(
  exercise: Exercise,
  file: string,
  options: CheckOptions = {},
): Promise<CheckReport> {
  const checker = new Checker(exercise, { ...DEFAULT_LIMITS, ...options.limits }, false)
  try {
    return await checker.check(file, options)
  } finally {
    await checker.close()
  }
}

function problemOf({ message, place, next }: CompileProblem): NonNullable<CheckReport['problem']> {
  return { message, place: place === null ? null : placeText(place), next }
}
