/** Checks answers to one exercise in the browser, keeping the compiler and a spare worker ready. */

import type { CompiledAnswer } from '../../../exercises/app/compileWithStages.ts'
import { inBetterOrder, inOneOrder, type Pass } from '../../../exercises/check/inBetterOrder.ts'
import { problemOf, Results, skippedResult } from '../../../exercises/check/report/results.ts'
import type { CheckReport, CheckResult } from '../../../exercises/format/exercise.ts'
import { type AnswerTexts, memoryFolder } from '../../../host/compiler/answerFolder.ts'
import type { BundleResult } from '../../../host/compiler/bundle.ts'
import { compileBundle } from '../../../host/compiler/compile.ts'
import { chooseLimits, DEFAULT_LIMITS, retestLimits } from '../../../host/sandbox/limits.ts'
import { DEFAULT_REQUEST } from '../../../library/kit/checkMessages.ts'
import type { WebChecks, WebExercise } from '../../../teaching/export/index.ts'
import { AskedWorker } from '../../editor/askWorker.ts'
import { loadBundle } from '../../page/loadBundle.ts'
import { WORDS } from '../words.ts'
import type { AppCompilerRequest } from './appCompilerWorker.ts'
import type { CompilerRequest } from './compilerWorker.ts'
import { type ReadyWorker, readyWorker } from './runInWorker.ts'

interface CheckOptions {
  readonly signal?: AbortSignal
  onCheck?(result: CheckResult): void
}

export class BrowserChecker {
  private readonly compiler = new AskedWorker<CompilerRequest, BundleResult>('compilerWorker', loadCompiler)
  private readonly appCompiler = new AskedWorker<AppCompilerRequest, CompiledAnswer>(
    'appCompilerWorker',
    loadCompiler,
  )
  private spare: Promise<ReadyWorker> | null = null

  constructor(private readonly exercise: WebExercise) {}

  /** Loads everything that a check needs. The first compilation is slow, so it compiles the starter. */
  async warm(): Promise<void> {
    await Promise.all([this.spareWorker(), this.compile(this.exercise.starter)])
  }

  async compile(texts: AnswerTexts): Promise<CompiledAnswer> {
    if (this.exercise.kind === 'app')
      return this.appCompiler.ask({ texts, stages: (await this.code()).stages! })
    return compileBundle(await this.compiler.ask({ texts }), memoryFolder(texts), true)
  }

  code(): Promise<WebChecks> {
    return loadBundle(`checks/${this.exercise.id}`)
  }

  /** Rejects only if a script can't be loaded or the checks are broken. */
  check(texts: AnswerTexts, options: CheckOptions = {}): Promise<CheckReport> {
    const { starter, starterIgnoresOrder } = this.exercise
    const isStarter = Object.entries(starter).every(([name, text]) => texts[name] === text)
    const inOrder = isStarter && starterIgnoresOrder ? inOneOrder : inBetterOrder<CheckReport>
    return inOrder(options, (pass) => this.checkOnce(texts, pass, options.signal))
  }

  private async checkOnce(
    texts: AnswerTexts,
    { keepsOrder, retested, onCheck }: Pass,
    signal?: AbortSignal,
  ): Promise<CheckReport> {
    const { id, checks } = this.exercise
    const startedAt = performance.now()
    const input = { ...DEFAULT_REQUEST, exercise: id, keepsOrder, retested }
    const report = (rest: Pick<CheckReport, 'verdict' | 'problem' | 'checks'>): CheckReport => ({
      exercise: id,
      scenarios: [],
      types: [],
      seed: input.seed,
      ...rest,
      ms: Math.round(performance.now() - startedAt),
    })
    this.spareWorker()
    const compiled = await this.compile(texts)
    if (compiled.kind === 'problem')
      return report({
        verdict: 'error',
        problem: problemOf(compiled.problem, (file) => texts[file]),
        checks: checks.map(skippedResult),
      })
    const results = new Results(checks, compiled.program, 'start.ts', onCheck)
    const spare = this.spareWorker()
    this.spare = null
    const limits = retestLimits({ ...DEFAULT_LIMITS, ...chooseLimits(this.exercise) }, retested)
    const request = {
      kind: 'answer',
      code: compiled.program.code,
      limits,
      input: { ...input, app: compiled.app },
    } as const
    const ending = await (await spare).run(request, (message) => results.receive(message), signal)
    this.spareWorker()
    const found = results.finish(ending, ending.kind === 'dismissed' && !signal?.aborted)
    const stopped = found.checks.findLast(({ verdict }) => verdict !== 'skipped')
    const explained = (check: CheckResult): CheckResult =>
      ending.kind === 'hung' && check === stopped
        ? { ...check, ...WORDS.silent(ending.label, ending.ms / 1000) }
        : check
    return report({ problem: null, verdict: found.verdict, checks: found.checks.map(explained) })
  }

  private spareWorker(): Promise<ReadyWorker> {
    if (this.spare === null) {
      const name = this.exercise.kind === 'app' ? 'appCheckWorker' : 'checkWorker'
      const discard = (): void => {
        if (this.spare === spare) this.spare = null
      }
      const spare = this.code().then(({ checks }) => readyWorker(name, checks, discard))
      this.spare = spare
      // The next check tries again, and reports the error.
      spare.catch(discard)
    }
    return this.spare
  }
}

async function loadCompiler(): Promise<{ readonly packed: string }> {
  const { PACKED_COMPILER } = await loadBundle<typeof import('../../editor/compilerData.ts')>('compilerData')
  return { packed: PACKED_COMPILER }
}
