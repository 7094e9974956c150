/** Controls which of a check's own calls of an answer appear in a failure's code excerpt. */
import { currentRun } from './checkRun.ts'

/** Calls `observe`, which reads a node's state through one of its handlers, without listing that code as part of the step. */
export function unrecorded<Result>(observe: () => Result): Result {
  const { module } = currentRun()
  return module === null ? observe() : module.realm.unrecorded(observe)
}

/** Returns whether a step is being replayed to show its code. A check that caches the answer's results must then call it anyway. */
export function isRecorded(): boolean {
  return currentRun().module?.realm.isRecording === true
}
