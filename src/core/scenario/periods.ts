/** Finds the stretches of a run in which a condition on the nodes' states held. */
import { leadersOf } from '../draw/clusterView.ts'
import { isCut, isPartitioned } from '../world/faults/links.ts'
import type { World } from '../world/world.ts'
import type { Run } from './session.ts'
import { statesOf, type Trial } from './trial.ts'

/** The nodes from a time on. */
export interface Change {
  readonly ms: number
  readonly nodes: Trial['nodes']
  /** The nodes that a partition keeps from exchanging messages with a majority. */
  readonly cutOff: readonly string[]
}

export interface Changes {
  readonly changes: readonly Change[]
  /** Whether a node went on leading while it was cut off. */
  readonly hasCutOffLeader: boolean
}

export type Period = {
  readonly fromMs: number
  readonly toMs: number
  readonly ms: number
  readonly ended: boolean
}

export function changesOf({ model, worlds }: Run): Changes {
  const { names } = model.cluster
  const changed = worlds.filter((world, i) => {
    const before = worlds[i - 1]
    return (
      before?.cut !== world.cut ||
      names.some((name) => world.nodes[name]!.state !== before.nodes[name]!.state)
    )
  })
  const changes = changed.map((world) => ({
    ms: world.timeUs / 1000,
    nodes: statesOf(world),
    cutOff: cutOffIn(names, world),
  }))
  const hasCutOffLeader = changed.some((world, i) => {
    const { cutOff } = changes[i]!
    return (
      world.cut !== changed[i - 1]?.cut &&
      cutOff.length > 0 &&
      leadersOf(model, world).some((name) => cutOff.includes(name))
    )
  })
  return { changes, hasCutOffLeader }
}

function cutOffIn(names: readonly string[], state: World): string[] {
  const reaches = (a: string, b: string): boolean => !isCut(state, a, b) && !isCut(state, b, a)
  return !isPartitioned(state)
    ? []
    : names.filter((name) => names.filter((other) => reaches(name, other)).length <= names.length / 2)
}

/** The last period hasn't `ended` if the condition still holds at `endMs`. */
export function periodsOf(
  changes: readonly Change[],
  endMs: number,
  holds: (change: Change) => boolean,
): Period[] {
  const periods: Period[] = []
  let fromMs: number | null = null
  const close = (toMs: number, ended: boolean): void => {
    if (fromMs !== null) periods.push({ fromMs, toMs, ms: Math.round((toMs - fromMs) * 1000) / 1000, ended })
    fromMs = null
  }
  for (const change of changes)
    if (holds(change)) fromMs ??= change.ms
    else close(change.ms, true)
  close(endMs, false)
  return periods
}
