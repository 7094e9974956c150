/** Holds back some of a random run's messages, so that whole exchanges can overtake them. */
import { randomStream } from '../../base/random.ts'
import { type Choice, parcelOf } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import type { Model } from '../../world/model.ts'
import { linkText } from '../../world/world.ts'

const SLOW_SHARE = 0.3

/** Returns a function that lists the delays for a step's messages. A run has slow links, slow messages or neither. */
export function lateMessages(
  { nodes, options }: Model,
  lateMs: number,
): (step: StepRecord) => readonly Choice[] {
  const rng = randomStream(options.seed, 'late')
  const slow = rng.choose(['links', 'links', 'messages', 'nothing'] as const)
  const isSlow = (from: string, to: string): boolean =>
    (slow === 'links' ? randomStream(options.seed, linkText(from, to)) : rng).chance(SLOW_SHARE)
  return ({ sent }) =>
    (slow === 'nothing' ? [] : sent)
      .filter(({ from, to }) => nodes[from] !== undefined && nodes[to] !== undefined && isSlow(from, to))
      .map((message) => ({ kind: 'delay', parcel: parcelOf(message), byUs: rng.integer(1, lateMs) * 1000 }))
}
