/** Chooses the nodes that take part in a turn. */
import type { RandomStream } from '../../../base/random.ts'
import type { Envelope } from '../../../world/world.ts'

export interface Participants {
  /** The node that the turn wants to lead. */
  readonly favorite: string
  readonly group: readonly string[]
}

export function majorityOf(names: readonly string[]): number {
  return (names.length >> 1) + 1
}

/** Returns a group's size, which is usually a bare majority. */
export function drawSize(names: readonly string[], random: RandomStream): number {
  const majority = majorityOf(names)
  // A single node can only time out, which rivals do anyway.
  const tooFew = Array<number>(majority > 2 ? 2 : 1).fill(majority - 1)
  return random.choose([...Array<number>(5).fill(majority), names.length, ...tooFew])
}

/** Returns a group around `favorite`. A new favorite usually has to do without the `previous` one. */
export function chooseParticipants(
  favorite: string,
  previous: string,
  size: number,
  names: readonly string[],
  random: RandomStream,
): Participants {
  const isOusted = favorite !== previous && size < names.length && random.chance(0.75)
  const candidates = names.filter((node) => !isOusted || node !== previous)
  return { favorite, group: fillGroup([favorite], size, candidates, random) }
}

/**
 * Returns the majority that follows up an old message which changed its receiver's disk. The receiver goes
 * on either with the sender, or with the nodes that know least of what it had promised.
 */
export function chooseSuccessors(
  { from, to }: Envelope,
  previous: string,
  names: readonly string[],
  random: RandomStream,
): Participants {
  const followsSender = random.chance(from === previous ? 0.2 : 0.8)
  const candidates = names.filter((node) => followsSender || node !== from)
  const favorite = followsSender ? from : random.choose(candidates)
  return { favorite, group: fillGroup([to, favorite], majorityOf(names), candidates, random) }
}

function fillGroup(
  members: readonly string[],
  size: number,
  candidates: readonly string[],
  random: RandomStream,
): string[] {
  const group = new Set(members)
  while (group.size < Math.min(size, candidates.length)) group.add(random.choose(candidates))
  return [...group]
}
