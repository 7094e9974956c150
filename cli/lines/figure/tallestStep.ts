/** Keeps a part of a figure at one height, so that nothing moves from one step to the next. */
import type { FigureRun } from '../../../src/core/base/views/figure.ts'
import type { Line } from '../../../src/core/base/views/view.ts'

const heights = new WeakMap<FigureRun, Map<string, number>>()

/** Returns the part's height at its tallest step. `key` identifies the part and its width, for the cache. */
export function tallestStep(
  run: FigureRun,
  key: string,
  linesAt: (index: number) => readonly Line[],
): number {
  const known = heights.getOrInsert(run, new Map<string, number>())
  return known.getOrInsertComputed(key, () =>
    Math.max(0, ...run.steps.map((_, index) => linesAt(index).length)),
  )
}

/** Appends `filler` until there are at least `count` lines. */
export function padRows(lines: readonly Line[], count: number, filler: Line = []): Line[] {
  return [...lines, ...Array.from({ length: count - lines.length }, () => filler)]
}
