/** Finds the messages of a trace that arrived late or more than once, which is often why the trace fails. */
import { canonicalText } from '../../../core/base/canonical.ts'
import { actorOf } from '../../../core/world/actors.ts'
import { parcelOf } from '../../../core/world/choice.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'

/** Steps are counted from 1. */
export interface LateDelivery {
  readonly step: number
  /** The step that sent the message. It is 0 for the first boot, and null if a specification made it up. */
  readonly sent: number | null
  /** For a duplicate, the step that first delivered the message. */
  readonly original: number | null
}

/** A message, which all its duplicates share. */
interface Transmission {
  readonly sent: number | null
  readonly sentUs: number
  original: number | null
}

/**
 * A message is late if the cluster moved on while it was in flight: a later message of its sender overtook
 * it, or its sender restarted. Between nodes, it is also late if its receiver restarted, or if a timer expired
 * after the longest ordinary delay and one of the two nodes has acted since.
 */
export function findLateDeliveries(model: Model, steps: readonly StepRecord[]): LateDelivery[] {
  const isNode = (name: string): boolean => model.cluster.names.includes(name)
  const maxDelayUs = 1000 * model.options.delayMs[1]
  const transmissions = new Map<number | string, Transmission>()
  /** For each link, the latest step whose message has arrived. All links of a client count as one. */
  const newest = new Map<string, number>()
  const restartedAt = new Map<string, number>()
  /** For each node, the time of the latest timeout in the cluster when the node last acted. */
  const actedAfterUs = new Map<string, number>()
  let timeoutUs = 0
  const found: LateDelivery[] = []

  for (const [i, { choice, envelope, sent, timeUs }] of steps.entries()) {
    const step = i + 1
    if (envelope !== null) {
      const isInjected = choice.kind === 'deliver' && choice.injected === true
      const key = isInjected ? canonicalText({ ...parcelOf(envelope) }) : envelope.id
      const one = transmissions.get(key) ?? { sent: isInjected ? null : 0, sentUs: 0, original: null }
      transmissions.set(key, one)
      if (choice.kind === 'duplicate') for (const { id } of sent) transmissions.set(id, one)
      if (choice.kind === 'deliver') {
        const { from, to } = envelope
        const link = isNode(from) ? `${from} ${to}` : from
        const since = one.sent ?? step
        const hasRestarted = (node: string): boolean => (restartedAt.get(node) ?? 0) > since
        const hasTimedOut = (node: string): boolean => (actedAfterUs.get(node) ?? 0) > one.sentUs + maxDelayUs
        const isStale =
          isNode(from) && isNode(to) && (hasRestarted(to) || hasTimedOut(from) || hasTimedOut(to))
        const isLate = !isInjected && ((newest.get(link) ?? 0) > since || hasRestarted(from) || isStale)
        if (isLate || one.original !== null) found.push({ step, sent: one.sent, original: one.original })
        one.original ??= step
        newest.set(link, Math.max(since, newest.get(link) ?? 0))
      }
    }
    for (const { id } of choice.kind === 'duplicate' ? [] : sent)
      transmissions.set(id, { sent: step, sentUs: timeUs, original: null })
    if (choice.kind === 'restart') restartedAt.set(choice.node, step)
    if (choice.kind === 'fire') timeoutUs = timeUs
    actedAfterUs.set(actorOf(choice) ?? '', timeoutUs)
  }
  // A specification also repeats periodic messages, such as heartbeats, so only the last repeat counts.
  const lastRepeats = new Map(found.map((one) => [one.original, one]))
  return found.filter((one) => one.sent !== null || lastRepeats.get(one.original) === one)
}
