/** A hook for the traces that are open in the debugger, and the learner's position in each. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import type { NamedWalk, Walk } from '../../course/walk.ts'

/**
 * A trace that is open in the debugger, with the learner's position in it. `isBranch` is true if the trace
 * was created in the debugger.
 */
export interface OpenTrace extends NamedWalk {
  readonly at: number
  readonly isBranch: boolean
}

export type OpenTraces = ReturnType<typeof useOpenTraces>

export function useOpenTraces(first: readonly NamedWalk[]) {
  const [{ traces, current }, setTraces] = useState(() => ({
    traces: first.map(
      (one): OpenTrace => ({
        ...one,
        at: Math.min(one.at ?? one.walk.wrongStep ?? Infinity, one.walk.steps.length),
        isBranch: false,
      }),
    ),
    current: 0,
  }))
  const trace = traces[current]!
  const { walk, at, isBranch } = trace
  const last = walk.steps.length

  const change = (to: Partial<OpenTrace>): void =>
    setTraces({ traces: traces.with(current, { ...trace, ...to }), current })
  const go = (to: number): void => change({ at: Math.max(0, Math.min(last, to)) })
  const continueWith = (taken: Walk, isLive = false): void => {
    const next = { walk: taken, at: taken.steps.length, isBranch: true }
    setTraces(({ traces: now }) => {
      // Continuing from the end of a branch extends it instead of creating a new one.
      if (isBranch && at === last) return { traces: now.with(current, { ...trace, ...next }), current }
      const number = now.filter((one) => one.isBranch).length + 1
      return {
        traces: [
          ...now,
          {
            ...next,
            name: isLive && at === last ? t('live') : t('branch {number}, from step {at}', { number, at }),
          },
        ],
        current: now.length,
      }
    })
  }
  const switchTo = (index: number): void => setTraces((now) => ({ ...now, current: index }))

  return { traces, current, trace, change, go, continueWith, switchTo }
}
