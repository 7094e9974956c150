/** Computes short hashes of the states in a trace, to detect whether a program's behavior has changed. */
import { createHash } from 'node:crypto'
import { begin } from '../../world/apply.ts'
import type { Choice } from '../../world/choice.ts'
import type { Model } from '../../world/model.ts'
import { type World, worldText } from '../../world/world.ts'
import { replay } from '../replay.ts'
import type { Story } from './token.ts'

/**
 * Hashes the node states, timers, disks, messages in flight, clients, property folds and virtual time. 48
 * bits are enough to distinguish two versions of a step, and short enough for one line of a file.
 */
export function worldHash(world: World): string {
  const deadlines = Object.values(world.nodes).flatMap((slot) => slot.timers.map((timer) => timer.dueUs))
  return short(`${worldText(world)}\n${world.timeUs} ${deadlines.join()}`, 12)
}

/**
 * Returns one hash of all the states that a trace passes through from the initial state, or undefined if the
 * trace does not replay to its end. The hash has 32 bits to keep tokens short.
 */
export function traceHash(model: Model, trace: readonly Choice[]): string | undefined {
  const { worlds, stopped } = replay(model, begin(model).world, trace)
  return stopped === null ? pathHash(worlds) : undefined
}

/** Returns whether a complete replay passed through different states than the original run. */
export function hasDiverged({ met }: Pick<Story, 'met'>, worlds: readonly World[]): boolean {
  return met !== undefined && met !== pathHash(worlds)
}

function pathHash(worlds: readonly World[]): string {
  return short(worlds.map(worldHash).join(), 8)
}

function short(text: string, digits: number): string {
  return createHash('sha256').update(text).digest('hex').slice(0, digits)
}
