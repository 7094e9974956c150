/** Follows messages through the steps of a run, from a cause to its effects and back. */

import type { StepRecord } from '../../world/draft.ts'
import type { World } from '../../world/world.ts'
import type { Run } from '../session.ts'

/**
 * Returns the step at `index`, and the later ones that it led to, through messages and newly set timers. Resetting a timer
 * doesn't count, or every election would be the effect of some request.
 */
export function listEffects(
  { worlds, moments }: Pick<Run, 'worlds' | 'moments'>,
  index: number,
): StepRecord[] {
  const messages = new Set<number | undefined>()
  const timers = new Set<string>()
  const listTimers = (state: World, node: string): string[] =>
    (state.nodes[node]?.timers ?? []).map(({ timer }) => `${node} ${timer}`)
  return moments.slice(index).filter(({ choice, envelope, sent }, i) => {
    const isEffect =
      choice.kind === 'fire' ? timers.has(`${choice.node} ${choice.timer}`) : messages.has(envelope?.id)
    if (i > 0 && !isEffect) return false
    for (const { id } of sent) messages.add(id)
    const node = choice.kind === 'fire' ? choice.node : (envelope?.to ?? '')
    const earlier = listTimers(worlds[index + i]!, node)
    for (const timer of listTimers(worlds[index + i + 1]!, node))
      if (!earlier.includes(timer)) timers.add(timer)
    return true
  })
}

/** Returns the chain of messages that led to the step at `index`, back to a timer, a request or a fault. */
export function listCauses(steps: readonly StepRecord[], index: number): StepRecord[] {
  const chain = [steps[index]!]
  for (let i = index - 1; i >= 0 && chain[0]!.envelope !== null; i--) {
    const { id } = chain[0]!.envelope
    if (steps[i]!.sent.some((envelope) => envelope.id === id)) chain.unshift(steps[i]!)
  }
  return chain
}
