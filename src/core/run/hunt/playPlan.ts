/** Plays a plan, skipping the steps that have become impossible. */
import { sameCanonical } from '../../base/canonical.ts'
import { type Choice, parcelOf } from '../../world/choice.ts'
import { BOOT, type Plan, type PlannedStep } from './plan.ts'
import { isSameKind, type Recorder, type SentMessage } from './recorder.ts'

/**
 * Plays until the plan ends or an invariant is violated. If the step that sent a message is gone, the latest
 * message of the same kind replaces it. Unless `duplicates` is set, no message is delivered twice.
 */
export function playPlan(recorder: Recorder, plan: Plan, duplicates: boolean): void {
  const sentBy = new Map([[BOOT, recorder.sent]])
  const undelivered = new Set(recorder.sent)
  const all = [...recorder.sent]

  const find = ({ choice, origin }: PlannedStep): SentMessage | undefined => {
    if (choice.kind !== 'deliver' || origin === null) return undefined
    const fits = ({ envelope }: SentMessage): boolean => isSameKind(envelope, choice.parcel)
    const exact = sentBy.get(origin.step)?.find((one) => fits(one) && one.origin.nth === origin.nth)
    if (exact !== undefined) return duplicates || undelivered.has(exact) ? exact : undefined
    const latest = all.findLast(fits)
    return latest !== undefined && undelivered.has(latest) ? latest : undefined
  }

  for (const step of plan) {
    const message = find(step)
    if (step.choice.kind === 'deliver' && message === undefined) continue
    // A clock that jumps while its node runs would be a fault that the original run didn't have.
    if (step.choice.kind === 'clock' && recorder.world.nodes[step.choice.node]!.up) continue
    const choice = message
      ? { ...step.choice, parcel: parcelOf(message.envelope) }
      : adaptChoice(recorder, step.choice)
    if (recorder.take(choice, message?.origin, step.id) === null) continue
    if (recorder.violation !== null) return
    if (message !== undefined) undelivered.delete(message)
    // A boot takes back the messages of the start that it replaces.
    if (choice.kind === 'boot') undelivered.clear()
    sentBy.set(step.id, recorder.sent)
    for (const sent of recorder.sent) {
      undelivered.add(sent)
      all.push(sent)
    }
  }
}

/** Finds the armed timer that a step means, whose argument may have changed, and never fires it early. */
function adaptChoice({ world }: Recorder, choice: Choice): Choice {
  if (choice.kind !== 'fire') return choice
  const named = world.nodes[choice.node]!.timers.filter(({ timer }) => timer === choice.timer)
  const armed = named.find(({ arg }) => sameCanonical(arg, choice.arg)) ?? named[0]
  if (armed === undefined) return choice
  const { atUs = 0, ...rest } = choice
  return { ...rest, arg: armed.arg, ...(atUs > armed.dueUs && { atUs }) }
}
