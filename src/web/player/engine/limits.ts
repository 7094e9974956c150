/** Bounds the runs that the player opens, because a link may come from anyone. `storyOf` bounds its inflation. */
import type { Story } from '../../../core/run/trace/token.ts'
import { WORDS } from '../words.ts'

export const MAX_STEPS = 10_000
const MAX_NODES = 32
const MAX_NAME = 40

/** Throws `RangeError` if a run is too large to play. */
export function checkSize(names: Story['names'], steps: number): void {
  if (names.length > MAX_NODES) throw new RangeError(WORDS.tooManyNodes(names.length, MAX_NODES))
  if (names.some((name) => name.length > MAX_NAME)) throw new RangeError(WORDS.nameTooLong(MAX_NAME))
  if (steps > MAX_STEPS) throw new RangeError(WORDS.tooManySteps(steps, MAX_STEPS))
}
