/** Chooses the first hint of a failure, with its section of the lesson and its line of the algorithm card. */
import type { TaskMeta } from 'vitest'
import { ownValue } from '../../../core/base/ownValue.ts'
import {
  type Advice,
  asAdvice,
  type CheckFailure,
  type CrashOrLoss,
} from '../../../library/kit/failure/checkFailure.ts'

/** The findings from a replay of the failure. */
export interface Findings {
  readonly isEndless: boolean
  readonly faults?: readonly CrashOrLoss[] | undefined
  /** The hint that follows from the trace. */
  readonly diagnosed?: string | undefined
}

/** Returns null if only the check's own hints apply. */
export function chooseAdvice(
  failure: CheckFailure | null,
  { isEndless, faults = [], diagnosed }: Findings,
  hintFor: NonNullable<TaskMeta['hintFor']>,
): Advice | null {
  const keys = isEndless ? ['messageLoop'] : [failure?.property ?? '', ...(failure?.threw ? [] : faults)]
  if (failure?.blame?.isLivelock) keys.unshift('messageLoop')
  const declared = keys.map((key) => ownValue(hintFor, key)).find((one) => one !== undefined)
  const chosen = isEndless ? declared : (failure?.advice ?? failure?.hint ?? declared)
  const advice = chosen === undefined ? null : asAdvice(chosen)
  const hint = diagnosed ?? faults.map((fault) => advice?.after?.[fault]).find(Boolean) ?? advice?.hint
  return hint === undefined ? null : { ...advice, hint }
}
