/** Measures what a search has to allow for a protocol to finish its work. */
import type { StepRecord } from '../../core/world/draft.ts'
import type { Model } from '../../core/world/model.ts'

export interface Finish {
  /** The types of the outputs and replies. */
  readonly results: ReadonlySet<string>
  /** The number of timers that fire before the last of them. */
  readonly timeouts: number
}

/** Summarizes a run without faults. A result that a node merely repeats doesn't count, since heartbeats never end. */
export function finishOf({ nodes }: Model, steps: readonly StepRecord[]): Finish {
  const types = new Map<string, string>()
  let fired = 0
  let timeouts = 0
  for (const { choice, outputs, sent } of steps) {
    if (choice.kind === 'fire') fired++
    const replies = sent.filter(({ to }) => !(to in nodes)).map(({ to, body }) => ({ node: to, body }))
    for (const { node, body } of [...outputs, ...replies]) {
      const result = `${body.type}@${node}`
      if (!types.has(result)) timeouts = fired
      types.set(result, body.type)
    }
  }
  return { results: new Set(types.values()), timeouts }
}
