/** Gives one scenario of a check its own first hint, or its own expectation. */
import { currentRun } from './checkRun.ts'

/** Runs `scenario`. If it fails without naming a rule of the task, `hint` is shown before the check's hints. */
export function withHint<Result>(hint: string, scenario: () => Result): Result {
  try {
    return scenario()
  } catch (error) {
    currentRun().noteHint(hint)
    throw error
  }
}

/** Runs `scenario`. If it fails, `expected` replaces the sentence in the check's `meta`, which describes another run. */
export function expecting<Result>(expected: string, scenario: () => Result): Result {
  try {
    return scenario()
  } catch (error) {
    currentRun().noteExpected(expected)
    throw error
  }
}
