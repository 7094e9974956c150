/** Computes the initial states of a search: one for each outcome of the first start and each set of Byzantine nodes. */
import type { HandlerError } from '../../node/step.ts'
import type { Budgets } from '../../world/budgets.ts'
import type { Choice } from '../../world/choice.ts'
import { traitorSets } from '../../world/lies.ts'
import type { Model } from '../../world/model.ts'
import { isSynchronous } from '../../world/timing.ts'
import type { World } from '../../world/world.ts'
import { listBoots } from '../bootChoices.ts'
import { replay } from '../replay.ts'

/** An initial state of the search, and the choices that lead to it from the state passed to `rootsOf`. */
export interface Root {
  readonly world: World
  readonly trace: readonly Choice[]
  readonly threw: HandlerError | null
}

/**
 * Chooses the Byzantine nodes up front. This loses no generality, since they may behave correctly at first.
 * `isComplete` is false if the first start has too many outcomes to list.
 */
export function rootsOf(
  model: Model,
  first: World,
  { traitors, ticks }: Pick<Budgets, 'traitors' | 'ticks'>,
): { readonly roots: readonly Root[]; readonly isComplete: boolean } {
  const { boots, isComplete } = listBoots(model, first, ticks > 0 || isSynchronous(model))
  const sets = traitorSets(model.cluster.names, traitors, first.traitors)
  const roots = [[], ...boots.map((boot) => [boot])].flatMap((start) =>
    sets.map((set): Root => {
      const trace = [...start, ...set.map((node): Choice => ({ kind: 'traitor', node }))]
      const { worlds, moments, stopped } = replay(model, first, trace)
      if (stopped !== null) throw new Error(`rootsOf: ${stopped.why}`)
      return { world: worlds.at(-1)!, trace, threw: moments[0]?.threw ?? null }
    }),
  )
  return { roots, isComplete }
}
