/** Lets a check run an answer whose state is too large to copy at every step. */
import { inPlaceTwin } from '../../../core/node/inPlace.ts'
import type { AnyNode } from '../../../core/node/node.ts'
import { startWorkClock } from '../../../host/sandbox/watchdog.ts'
import { answer } from '../answer.ts'
import { currentRun } from '../checkRun.ts'

/**
 * Runs `scenario` with nodes of the answer that keep their own state and change it in place. Their steps don't slow down
 * as the state grows, but can't be replayed, so call the handlers yourself. The file is loaded anew, because such a
 * node may change a constant that it has put into its state.
 */
export function withAnswerInPlace(scenario: (nodeNamed: (name: string) => AnyNode) => void): void {
  // A large run gets a CPU limit of its own, so that a slow but correct answer doesn't exceed that of its check.
  startWorkClock()
  currentRun().withFreshAnswer(() =>
    scenario((name) => {
      const node = answer(name)[name]!
      return inPlaceTwin(node) ?? node
    }),
  )
}
