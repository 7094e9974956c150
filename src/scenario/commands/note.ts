/** Produces a one-line summary of the steps that a command took. */
import { labelOf } from '../../draw/timeline.ts'
import { bodyText, choiceText } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'

export function noteOf(model: Model, steps: readonly StepRecord[]): string {
  if (steps.length === 0) return 'nothing happened'
  const outputs = steps.flatMap((m) => m.outputs.map(({ node, body }) => `${node}: ${bodyText(body)}`))
  const threw = steps.find((m) => m.threw !== null)?.threw
  if (threw) return threw.message
  const last = steps.at(-1)!
  const what =
    steps.length === 1 ? choiceText(last.choice) : `${steps.length} steps, until ${last.timeUs / 1000} ms`
  const sent =
    steps.length === 1 && last.sent.length > 0
      ? `; sends ${last.sent.map((e) => `${labelOf(model, e.body)} to ${e.to}`).join(', ')}`
      : ''
  return outputs.length === 0 ? `${what}${sent}` : `${what}; ${outputs.join('; ')}${sent}`
}
