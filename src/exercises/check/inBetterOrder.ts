/**
 * Chooses the order in which an answer's handlers see the collections in their state. Sorted states make searches up
 * to eleven times smaller, and answers may rely on them, so they come first. If a failure may be due to the
 * sorting, everything is checked again in JavaScript's insertion order. One of the two reports counts as a whole,
 * because an answer that needs a different order for each check is wrong.
 */
import type { Ending } from '../../host/sandbox/ending.ts'
import type { CheckReport, CheckResult } from '../format/exercise.ts'

/** The options of `Checker.check` that can differ between the two passes. */
export interface PassOptions {
  readonly keepsOrder?: boolean
  readonly retested?: readonly string[]
  readonly signal?: { readonly aborted: boolean }
  onCheck?(result: CheckResult): void
  onEnding?(ending: Ending): void
}

export interface Pass extends Required<Omit<PassOptions, 'signal'>> {
  /** The second pass leaves out the work that doesn't depend on the order. */
  readonly types?: false
  readonly scenarios?: false
}

const SORTED =
  'the simulator sorted the Maps, Sets and objects in your state between handlers, and this failure may depend on that. With insertion order, your answer earns fewer points. Keep items whose order matters in an array'

/** `check` returns null if it was stopped before it had a report. */
export async function inBetterOrder<Report extends CheckReport | null>(
  { keepsOrder, retested = [], signal, onCheck = ignore, onEnding = ignore }: PassOptions,
  check: (pass: Pass) => Promise<Report>,
): Promise<Report | CheckReport> {
  if (keepsOrder !== undefined) return check({ keepsOrder, retested, onCheck, onEnding })
  const announced = new Set<string>()
  const endings: Ending[] = []
  let isInDoubt = false
  const sorted = await check({
    keepsOrder: false,
    retested: [],
    onEnding: (ending) => endings.push(ending),
    onCheck(result) {
      isInDoubt ||= result.dependsOnOrder === true
      if (isInDoubt) return
      announced.add(result.name)
      onCheck(result)
    },
  })
  if (sorted === null) return sorted

  let report: CheckReport = sorted
  const doubted = doubtedIn(sorted)
  if (doubted.length > 0 && !signal?.aborted) {
    const inserted = await check({
      keepsOrder: true,
      retested: doubted,
      types: false,
      scenarios: false,
      onEnding: (ending) => endings.push(ending),
      onCheck: ignore,
    })
    if (inserted !== null && !signal?.aborted) report = betterOf(sorted, inserted)
  }
  if (isInDoubt)
    for (const result of report.checks)
      if (result.verdict !== 'skipped' && !announced.has(result.name)) onCheck(result)
  // If the sorted report counts, the second ending may explain why.
  for (const ending of report.keepsOrder ? endings.slice(-1) : endings) onEnding(ending)
  return report
}

/** Like `inBetterOrder`, for an answer that is known to pass the same checks in both orders. */
export async function inOneOrder(
  { keepsOrder = false, retested = [], onCheck = ignore, onEnding = ignore }: PassOptions,
  check: (pass: Pass) => Promise<CheckReport>,
): Promise<CheckReport> {
  // A screen redraws a failure unless the report has the very object that was announced.
  const copies = new Map<CheckResult, CheckResult>()
  const withoutDoubt = (result: CheckResult): CheckResult => {
    const { dependsOnOrder: _, ...copy } = result
    if (!copies.has(result)) copies.set(result, copy)
    return copies.get(result)!
  }
  const report = await check({ keepsOrder, retested, onEnding, onCheck: (one) => onCheck(withoutDoubt(one)) })
  return { ...report, checks: report.checks.map(withoutDoubt) }
}

/** Insertion order is what the code means in JavaScript, so it wins unless it would cost points. */
function betterOf(sorted: CheckReport, inserted: CheckReport): CheckReport {
  const ms = sorted.ms + inserted.ms
  if (inserted.verdict !== 'error' && pointsOf(inserted) >= pointsOf(sorted))
    return {
      ...inserted,
      keepsOrder: true,
      retested: doubtedIn(sorted),
      types: sorted.types,
      scenarios: sorted.scenarios,
      ms,
    }
  const checks = sorted.checks.map((result, i) => {
    const failsAlike = inserted.checks[i]?.happened === result.happened
    return result.dependsOnOrder && !failsAlike ? { ...result, why: SORTED } : result
  })
  return { ...sorted, checks, ms }
}

function doubtedIn({ checks }: CheckReport): readonly string[] {
  return checks.filter(({ dependsOnOrder }) => dependsOnOrder).map(({ name }) => name)
}

function pointsOf({ checks }: CheckReport): number {
  return checks.reduce((sum, { earned }) => sum + earned, 0)
}

function ignore(): void {}
