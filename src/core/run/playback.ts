/** Advances a run in real time order for someone who is watching it, and stops at the first violation. */
import { randomStream } from '../base/random.ts'
import { type Applied, apply } from '../world/apply.ts'
import type { Model } from '../world/model.ts'
import { defaultProperties } from '../world/protocol.ts'
import type { World } from '../world/world.ts'
import { applyNextDue } from './due.ts'
import { currentViolation } from './explore/evaluateProperties.ts'

export type Taken = Applied & { readonly kind: 'applied' }

/**
 * Applies the next event that is due by `untilUs`, or returns null. Unlike `applyNextDue`, which takes the
 * first option of every `ctx.pick`, it draws the options from the seed, so that gossip reaches every peer.
 */
export function playNext(model: Model, state: World, untilUs: number): Taken | null {
  const taken = applyNextDue(model, state, untilUs)
  return taken && withDrawnPicks(model, state, taken, model.options.seed)
}

/** Takes a step from `state` again, with each `ctx.pick` that its choice leaves open drawn from the seed. */
export function withDrawnPicks(model: Model, state: World, first: Taken, seed: number): Taken {
  const { choice } = first.moment
  if (choice.kind !== 'deliver' && choice.kind !== 'fire' && choice.kind !== 'restart') return first
  const random = randomStream(seed, `playback ${state.next} ${state.timeUs}`)
  const picks = [...(choice.picks ?? [])]
  let taken = first
  // One pick can change the later ones, so they are drawn one at a time.
  while (picks.length < taken.moment.arities.length) {
    const { arities } = taken.moment
    picks.push(random.integer(0, arities[picks.length]! - 1))
    const again = apply(model, state, { ...choice, picks: [...picks] })
    if (again.kind === 'refused') break
    taken = again
  }
  return taken
}

/** Describes the handler error or the new safety violation that a step caused, or returns null. It skips `ignored` properties. */
export function alarmOf(
  model: Model,
  before: World,
  { world, moment }: Taken,
  ignored: readonly string[] = [],
): string | null {
  if (moment.threw !== null) return moment.threw.message
  for (const property of defaultProperties(model)) {
    const at = model.properties.indexOf(property)
    if (property.judge.kind !== 'always' || before.folds[at] === world.folds[at]) continue
    if (ignored.includes(property.name)) continue
    const why = currentViolation(model, world, property)
    if (why !== null && currentViolation(model, before, property) === null)
      return `${property.name} is violated: ${why}`
  }
  return null
}
