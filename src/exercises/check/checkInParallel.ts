/** Checks a stage of the final project on several cores, with the same report as on one. */
import process from 'node:process'
import { allowedCores } from '../../host/processes/affinity.ts'
import type { CheckReport, CheckResult, Exercise } from '../format/exercise.ts'
import { RANDOM_RUNG } from '../format/milestones.ts'
import { Checker, type CheckOptions, checkExercise, selectedChecks } from './checker.ts'
import { inBetterOrder } from './inBetterOrder.ts'
import { mapConcurrently } from './mapConcurrently.ts'
import { scored, skippedResult } from './report/results.ts'

type ParallelOptions = Omit<CheckOptions, 'only' | 'except' | 'signal'>

/**
 * The scripted checks are one batch, and each check with random runs is another. A check depends only on the seed,
 * so it doesn't matter which fork runs it. Results are accepted, and passed to `onCheck`, in the order of the checks.
 */
export function checkInParallel(
  exercise: Exercise,
  file: string,
  workers: number,
  options: ParallelOptions,
): Promise<CheckReport> {
  return inBetterOrder(options, (pass) => checkBatches(exercise, file, workers, { ...options, ...pass }))
}

async function checkBatches(
  exercise: Exercise,
  file: string,
  workers: number,
  options: ParallelOptions,
): Promise<CheckReport> {
  const startedAt = performance.now()
  const checks = selectedChecks(exercise, options)
  // The checks with the most points take longest, so they start first.
  const random = checks.filter(({ rung }) => rung === RANDOM_RUNG).toSorted((a, b) => b.points - a.points)
  if (workers < 2 || random.length < 2) return checkExercise(exercise, file, options)
  const names = random.map(({ name }) => name)
  const batches: CheckOptions[] = [
    { except: names },
    ...names.map((only) => ({ only, types: false, scenarios: false })),
  ]
  const results = new OrderedResults(checks, options.onCheck)
  const checkers = Array.from({ length: Math.min(workers, batches.length) }, () => Checker.watching(exercise))
  const cores = allowedCores(process.pid)
  const play = async (batch: CheckOptions, checker: Checker): Promise<CheckReport | null> => {
    if (results.signal.aborted) return null
    let hasEnded = false
    const report = await checker.check(file, {
      ...options,
      ...batch,
      // The first batch also has the scenarios and the type errors, so it always finishes.
      ...(batch.only !== undefined && { signal: results.signal }),
      hashesCode: true,
      // With cores to spare, only the system knows which of them are free.
      core: cores.length === checkers.length ? cores[checkers.indexOf(checker)] : undefined,
      onCheck: (result) => result.verdict === 'passed' && results.add(result, false),
      onEnding: ({ kind }) => {
        hasEnded = kind !== 'dismissed'
      },
    })
    const ran = report.checks.filter(({ verdict }) => verdict !== 'skipped')
    for (const result of ran) {
      const isFatal = options.stopAtFirst === true || (hasEnded && result === ran.at(-1))
      results.add(result, result.verdict !== 'passed' && isFatal)
    }
    if (report.problem !== null) results.end()
    return report
  }
  const reports = await mapConcurrently(batches, checkers, play).finally(() =>
    Promise.all(checkers.map((checker) => checker.close())),
  )
  const { codeHash, ...first } = reports[0]!
  if (first.problem !== null) return first
  // The results of two versions of a store must not be mixed.
  if (reports.some((other) => other !== null && other.codeHash !== codeHash))
    return checkExercise(exercise, file, { ...options, onCheck: () => {} })
  return {
    ...first,
    ...scored(first.checks.map((check, i) => results.accepted[i] ?? skippedResult(check))),
    ...(options.hashesCode && codeHash !== undefined && { codeHash }),
    ms: Math.round(performance.now() - startedAt),
  }
}

/** Accepts each result once all earlier ones are in, up to the first that would have stopped a single fork. */
class OrderedResults {
  readonly accepted: CheckResult[] = []
  readonly #waiting = new Map<string, { readonly result: CheckResult; readonly isLast: boolean }>()
  readonly #stop = new AbortController()
  /** Aborts when no more results are needed. */
  readonly signal = this.#stop.signal

  constructor(
    private readonly checks: Exercise['checks'],
    private readonly onCheck: CheckOptions['onCheck'],
  ) {}

  add(result: CheckResult, isLast: boolean): void {
    this.#waiting.set(result.name, { result, isLast })
    while (!this.signal.aborted) {
      const next = this.#waiting.get(this.checks[this.accepted.length]?.name ?? '')
      if (next === undefined) return
      this.accepted.push(next.result)
      this.onCheck?.(next.result)
      if (next.isLast) this.end()
    }
  }

  end(): void {
    this.#stop.abort()
  }
}
