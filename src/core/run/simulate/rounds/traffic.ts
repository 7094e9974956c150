/** Applies the events of a run in rounds, earliest first, and aims message faults at new messages. */
import type { RandomStream } from '../../../base/random.ts'
import { recipientOf } from '../../../world/actors.ts'
import type { Choice, Parcel } from '../../../world/choice.ts'
import type { StepRecord } from '../../../world/draft.ts'
import { envelopeText } from '../../../world/world.ts'
import type { Due } from '../../due.ts'
import type { FaultPlan } from '../faultPlan.ts'
import type { Isolation } from './isolation.ts'
import type { SimulationControl } from './simulationControl.ts'

/** The probabilities of holding back a new message. Each run uses one of them. */
const HOLD_RATES = [0, 0, 0.05, 0.2]

/**
 * A message is new if no identical one has been delivered. Heartbeats and retransmissions are not, so new
 * messages measure the progress of any protocol.
 */
export class Traffic {
  /** The number of events since the last new message. */
  idleSteps = 0
  private readonly delivered = new Set<string>()
  /** The messages that have been held back or duplicated. Doing so again could exceed the maximum delay. */
  private readonly tampered = new Set<string>()
  /** The messages that a receiver has refused, which may stay in flight forever. */
  private readonly refused = new Set<string>()
  private readonly holdRate: number
  private isRepaired = false

  constructor(
    private readonly control: SimulationControl,
    private readonly faults: FaultPlan,
    private readonly isolation: Isolation,
    private readonly rng: RandomStream,
  ) {
    this.holdRate = rng.choose(HOLD_RATES)
  }

  /** Repairs everything. No faults are injected from then on. */
  repair(): void {
    this.isRepaired = true
    this.control.take({ kind: 'repair' })
  }

  /** Returns the earliest event that isn't waiting for a paused node. */
  next(): Due | undefined {
    for (const due of this.control.pending()) if (!this.isBlocked(due)) return due
    return undefined
  }

  /** Returns true if no message will arrive before the next timer fires, or before `untilUs`. */
  isQuiet(untilUs: number): boolean {
    for (const due of this.control.pending()) {
      if (this.isBlocked(due) || this.wasRefused(due)) continue
      return due.dueUs > untilUs || due.choice.kind === 'fire'
    }
    return true
  }

  /** Applies the earliest possible event that is due by `untilUs`. Returns null if there is none. */
  step(untilUs: number): StepRecord | null {
    for (const due of this.control.pending()) {
      if (due.dueUs > untilUs) return null
      if (this.isBlocked(due)) continue
      const text = due.choice.kind === 'deliver' ? envelopeText(due.choice.parcel) : null
      const isNew = text !== null && !this.delivered.has(text)
      const step = this.control.takeEvent(this.withFaults(due.choice, text), due.dueUs)
      if (step === null) {
        if (text !== null) this.refused.add(text)
        continue
      }
      this.idleSteps++
      if (isNew && step.choice.kind === 'deliver') {
        this.delivered.add(text)
        this.idleSteps = 0
      }
      for (const node of step.crashed) this.control.take({ kind: 'restart', node })
      return step
    }
    return null
  }

  private wasRefused({ choice }: Due): boolean {
    return this.refused.size > 0 && choice.kind === 'deliver' && this.refused.has(envelopeText(choice.parcel))
  }

  private isBlocked({ choice }: Due): boolean {
    const node = recipientOf(choice)
    return node !== null && this.isolation.isPaused(node)
  }

  /** Returns the choice to take in place of an event. `text` identifies the event's message, if it has one. */
  private withFaults(event: Choice, text: string | null): Choice {
    if (this.isRepaired || (event.kind !== 'deliver' && event.kind !== 'fire')) return event
    if (event.kind === 'deliver' && text !== null) {
      const isNew = !this.delivered.has(text)
      const fault = this.messageFault(event.parcel, text, isNew)
      if (fault !== null || !isNew) return fault ?? event
    }
    const { rng } = this
    const node = event.kind === 'fire' ? event.node : event.parcel.to
    if (!this.isolation.mayCrash(node) || !rng.chance(this.faults.crashInside ?? 0)) return event
    return { ...event, crash: { after: rng.integer(0, 5), disk: rng.integer(0, 7) } }
  }

  /** Returns a choice that loses or delays the message, or null. A duplicate is held back to arrive late. */
  private messageFault(message: Parcel, text: string, isNew: boolean): Choice | null {
    const { rng, control, isolation } = this
    const { loss = 0, duplicate = 0, sparesClients = false } = this.faults
    const isExposed =
      isNew && (!sparesClients || [message.from, message.to].every((name) => name in control.model.nodes))
    if (isExposed && rng.chance(loss)) return { kind: 'drop', parcel: message }
    if (this.tampered.has(text)) return null
    const isDuplicated =
      isExposed && rng.chance(duplicate) && control.take({ kind: 'duplicate', parcel: message })
    if (!isDuplicated && !isolation.holds(message) && !(isNew && rng.chance(this.holdRate))) return null
    this.tampered.add(text)
    if (isolation.maxHoldUs === 0) return null
    // A short delay reorders messages within a round, and a long one moves the message to a later round.
    const maxUs = rng.chance(0.3) ? Math.ceil(isolation.maxHoldUs / 10) : isolation.maxHoldUs
    return { kind: 'delay', parcel: message, byUs: rng.integer(1, maxUs) }
  }
}
