/** Measures how much room a part of a figure needs, so that nothing moves from one step to the next. */
import type { FigureRun } from '../../../src/core/base/figure.ts'
import type { Line } from '../../../src/core/base/view.ts'

const heights = new WeakMap<FigureRun, Map<string, number>>()

/** `key` identifies the part and its width, for the cache. */
export function tallestStep(
  run: FigureRun,
  key: string,
  linesAt: (index: number) => readonly Line[],
): number {
  const known = heights.get(run) ?? new Map<string, number>()
  heights.set(run, known)
  if (!known.has(key)) known.set(key, Math.max(0, ...run.steps.map((_, i) => linesAt(i).length)))
  return known.get(key)!
}
