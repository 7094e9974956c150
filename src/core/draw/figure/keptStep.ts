/** Keeps a reader's place in a figure when a control changes its run. */
import type { FigureRun } from '../../base/views/figure.ts'

interface Stepped extends Pick<FigureRun, 'fork' | 'rest'> {
  readonly steps: readonly unknown[]
}

/** The step keeps its number, except that a fork leads to the fork, and the resting step to the resting step. */
export function keptStep(from: Stepped, index: number, to: Stepped): number {
  if (index === from.fork && to.fork !== null) return to.fork
  if (index === from.rest) return to.rest
  return Math.max(0, Math.min(index, to.steps.length - 1))
}
