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
  let taken = applyNextDue(model, state, untilUs)
  const random = randomStream(model.options.seed, `playback ${state.next} ${state.timeUs}`)
  const picks: number[] = []
  // One pick can change the later ones, so they are drawn one at a time.
  while (taken !== null && picks.length < taken.moment.arities.length) {
    const { choice, arities } = taken.moment
    if (choice.kind !== 'deliver' && choice.kind !== 'fire') break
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
