/** Chooses the picks of the nodes' first `start`. The initial state always has the first option of each. */
import type { Event } from '../node/node.ts'
import { stepTwice } from '../node/step.ts'
import { allOutcomes, allPicks } from '../world/allOutcomes.ts'
import type { Choice, PicksByNode } from '../world/choice.ts'
import { EMPTY_DISK } from '../world/disk.ts'
import { runHandler } from '../world/localOutcome.ts'
import type { Model } from '../world/model.ts'
import { downNode, type World } from '../world/world.ts'

type Boot = Choice & { readonly kind: 'boot' }

const MAX_BOOTS = 2000
const FIRST_START: Event = { kind: 'start', boot: 'first' }
const NEW_NODE = downNode(EMPTY_DISK)

/** Draws every node's picks. Returns null if they are no longer open, or if all of them are the first option. */
export function drawBoot(
  model: Model,
  { hasOpenPicks }: Pick<World, 'hasOpenPicks'>,
  draw: (arity: number) => number,
): Boot | null {
  if (!hasOpenPicks) return null
  let picksByNode: PicksByNode = {}
  for (const name of model.cluster.names)
    picksByNode = addPicks(picksByNode, name, drawPicks(model, name, draw))
  return Object.keys(picksByNode).length === 0 ? null : { kind: 'boot', picksByNode }
}

/** The options of a pick may depend on the earlier picks, so the handler runs again after each. */
function drawPicks(model: Model, name: string, draw: (arity: number) => number): number[] {
  const picks: number[] = []
  for (;;) {
    const arity = runHandler(model, name, NEW_NODE, FIRST_START, 0, picks, stepTwice).arities[picks.length]
    if (arity === undefined) return picks
    picks.push(draw(arity))
  }
}

/**
 * Lists the boots that lead to other initial states, up to `MAX_BOOTS`. Unless `isTimed`, states that differ only in
 * their timers' delays count as one.
 */
export function listBoots(
  model: Model,
  { hasOpenPicks }: World,
  isTimed: boolean,
): { readonly boots: readonly Boot[]; readonly isComplete: boolean } {
  let combinations: PicksByNode[] = [{}]
  let isComplete = true
  for (const name of hasOpenPicks ? model.cluster.names : []) {
    let runs = 0
    const picked = allPicks(model, name, NEW_NODE, FIRST_START, 0, () => ++runs <= MAX_BOOTS)
    const outcomes = allOutcomes(model, name, NEW_NODE, FIRST_START, isTimed ? 0 : null, false, picked)
    const room = Math.floor(MAX_BOOTS / combinations.length)
    isComplete &&= runs <= MAX_BOOTS && outcomes.length <= room
    combinations = outcomes
      .slice(0, room)
      .flatMap(({ handlerPath }) => combinations.map((earlier) => addPicks(earlier, name, handlerPath.picks)))
  }
  return { boots: combinations.slice(1).map((picksByNode) => ({ kind: 'boot', picksByNode })), isComplete }
}

function addPicks(picksByNode: PicksByNode, name: string, picks: readonly number[] = []): PicksByNode {
  return picks.some((index) => index > 0) ? { ...picksByNode, [name]: picks } : picksByNode
}
