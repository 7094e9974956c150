/** Colors the lines of a chart, and its groups of bars, so that a series looks the same in both. */
import type { Tone } from '../../base/views/view.ts'

const TONES: readonly Tone[] = ['accent', 'warn', 'term2', 'good', 'fault', 'term0']

export function seriesTone(index: number): Tone {
  return TONES[index % TONES.length]!
}

/** Returns the CSS class that sets `currentColor`. */
export function seriesClass(index: number): string {
  return `series${index % TONES.length}`
}
