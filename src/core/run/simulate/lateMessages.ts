/** Holds back some of a random run's messages, so that whole exchanges can overtake them. */
import { randomStream } from '../../base/random.ts'
import { type Choice, parcelOf } from '../../world/choice.ts'
import type { StepRecord } from '../../world/draft.ts'
import { linkText } from '../../world/faults/links.ts'
import type { Model } from '../../world/model.ts'
import type { Envelope } from '../../world/world.ts'

/**
 * Returns a function that lists the delays and late deliveries that follow a step. For each type of message, up to two
 * nodes are slow, so that a quorum can usually go on without them. They change from one round of messages to the next.
 *
 * An old message does the most harm just before or after its successor, the next one of its type on its link. So some
 * runs hold each slow message until its successor is sent or delivered.
 */
export function lateMessages(
  { nodes, cluster, options }: Model,
  lateMs: number,
): (step: StepRecord) => readonly Choice[] {
  const rng = randomStream(options.seed, 'late')
  const rounds = new Map<string, number>()
  const until = rng.choose(['random', 'sent', 'delivered'] as const)
  let held: readonly Envelope[] = []
  const isSlow = ({ from, to, body }: Envelope): boolean => {
    const key = `${linkText(from, to)}/${body.type}`
    const round = (rounds.get(key) ?? 0) + 1
    rounds.set(key, round)
    const length = randomStream(options.seed, body.type).choose([0, 1, 1, 2])
    const victims = randomStream(options.seed, `${body.type}/${round}`)
    return Array.from({ length }, () => victims.choose(cluster.names)).some(
      (node) => node === from || node === to,
    )
  }
  return ({ choice, envelope, sent, timeUs }) => {
    const delivered = choice.kind === 'deliver' ? [envelope!] : []
    const successors = { random: [], sent, delivered }[until]
    const released = held.filter((old) => successors.some((next) => isSuccessor(next, old)))
    const slow = sent.filter(
      (one) => nodes[one.from] !== undefined && nodes[one.to] !== undefined && isSlow(one),
    )
    held = [...held.filter((old) => !released.includes(old) && old.id !== delivered[0]?.id), ...slow]
    const delayUs = (): number => 1000 * (until === 'random' ? rng.integer(1, lateMs) : lateMs)
    return [
      ...released.map((old): Choice => ({ kind: 'deliver', parcel: parcelOf(old), atUs: timeUs })),
      ...slow.map((message): Choice => ({ kind: 'delay', parcel: parcelOf(message), byUs: delayUs() })),
    ]
  }
}

function isSuccessor(next: Envelope, old: Envelope): boolean {
  return next.id > old.id && next.from === old.from && next.to === old.to && next.body.type === old.body.type
}
