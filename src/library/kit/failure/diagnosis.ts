/** Chooses a failure's first hint and its wrong step by looking at its trace. */
import { attempt } from '../../../core/base/errors.ts'
import { replay } from '../../../core/run/replay.ts'
import type { StepRecord } from '../../../core/world/draft.ts'
import type { Model } from '../../../core/world/model.ts'
import { lostMessages } from '../../../core/world/stepEffects.ts'
import { isSynchronous } from '../../../core/world/timing.ts'
import type { World } from '../../../core/world/world.ts'
import type { ReplayedTrace } from '../trace.ts'
import type { CheckFailure, CrashOrLoss } from './checkFailure.ts'
import { findLateDeliveries, type LateDelivery } from './lateDeliveries.ts'
import { findUnsyncedSend } from './lostWrites.ts'
import type { Effect, WrongStep } from './wrongStep.ts'

/** The trace of a failed check, which `diagnoseWith` passes to your function. */
export interface FailedTrace {
  /** The violated property, or null if a script failed the check. */
  readonly property: string | null
  readonly steps: readonly StepRecord[]
  /** The state before the first step, and after each one. */
  readonly states: readonly World[]
  /**
   * The late and duplicate deliveries, each with its `step`, the step that `sent` the message, and the step of the
   * `original`.
   */
  readonly late: readonly LateDelivery[]
}

/** The result of your `diagnoseWith` function for a failure that it recognizes. */
export interface Diagnosis {
  readonly hint: string
  /** The step that went wrong, counted from 1, if it isn't the one that is marked by default. */
  readonly step?: number
}

/** Returns null if nothing in the trace stands out. */
export type Diagnose = (failure: FailedTrace) => Diagnosis | null

export const UNSYNCED_HINT =
  'In the marked step, a message leaves before the writes behind it are synced, and a crash then loses them. Write, sync, and only then send.'

export const TIMER_HINT =
  'The marked timer changes or discards something that a later step still depends on. Does the task allow that so soon, or at all? A message can be delayed for longer than any timer.'
/** A longer trace hasn't been shrunk, so its timers say little. */
const MAX_REPLAYED = 100
const TIMER_CAUSE = 'this run would be correct if the marked timer had not fired'
const SUSPECTED = 'the marked step is the likely cause'

/**
 * A message that was sent ahead of a lost write comes first, because the code that runs after the crash is
 * then not to blame. Next comes the exercise's own diagnosis, unless the failure already has a hint.
 */
export function findCause(
  failure: CheckFailure,
  model: Model,
  replayed: ReplayedTrace,
  marked: WrongStep,
  diagnose: Diagnose | null,
): WrongStep & { readonly hint?: string; readonly cause?: string | undefined } {
  if (failure.endless) return { ...marked, cause: failure.cause }
  const { blame } = failure
  const symptom = blame
    ? { step: blame.step, effect: null, cause: blame.cause }
    : { ...marked, cause: failure.longTrace && failure.cause }
  const { moments: steps, worlds: states, ownNodes } = replayed
  const isFixed = failure.step !== undefined && failure.cause === undefined && !failure.isSymptom
  const isOpen = !isFixed && failure.threw === undefined
  const unsynced = isOpen ? findUnsyncedSend(model, states, steps, failure.property === undefined) : null
  if (unsynced !== null && ownNodes.includes(unsynced.message.from)) {
    const { wroteAt: step, message } = unsynced
    const { wrote, crashed } = steps[step - 1]!
    // A handler that the crash interrupted may have been about to sync, so only its message is certainly early.
    const isWritten = wrote.length > 0 && (crashed.length === 0 || step !== unsynced.step)
    const effect: Effect = isWritten ? { kind: 'write', type: '' } : { kind: 'send', type: message.body.type }
    // The hint of a rule is only about the symptom, whereas a scenario's own hint was written for this trace.
    const isOutranked = failure.hint !== undefined && failure.advice === undefined
    return {
      step,
      effect: { ...effect, isUnsynced: true },
      cause: SUSPECTED,
      ...(!isOutranked && { hint: UNSYNCED_HINT }),
    }
  }
  if (failure.hint !== undefined) return { ...symptom, cause: failure.cause ?? symptom.cause }
  const { rounds } = model.protocol
  const armed = states.flatMap(({ nodes }) => ownNodes.flatMap((node) => nodes[node]?.timers ?? []))
  if (rounds !== undefined && isOpen && armed.length > 0 && armed.every(({ timer }) => timer !== rounds))
    return {
      ...symptom,
      cause: `your answer never armed the timer "${rounds}" in this run`,
      hint: `Name your timer "${rounds}". The checks let only that one wait for the messages in flight, and any other may fire early.`,
    }
  if (diagnose === null) {
    const step = isOpen && !isSynchronous(model) ? findSilentTimer(failure, model, replayed) : null
    return step === null ? symptom : { step, effect: null, hint: TIMER_HINT, cause: TIMER_CAUSE }
  }
  const failed = { property: failure.property ?? null, steps, states, late: findLateDeliveries(model, steps) }
  // A diagnosis that trips over an unusual answer must not cost the check its verdict.
  const diagnosis = attempt(() => diagnose(failed), null)
  if (diagnosis?.step === undefined) return { ...symptom, ...diagnosis }
  return { hint: diagnosis.hint, step: diagnosis.step, effect: null, cause: SUSPECTED }
}

/** Returns the step of a timer that had no visible effect, but without which the invariant would have held. */
function findSilentTimer(
  { property, story }: CheckFailure,
  model: Model,
  { moments, worlds, ownNodes }: ReplayedTrace,
): number | null {
  const index = model.properties.findIndex(({ name }) => name === property)
  const judge = model.properties[index]?.judge
  if (judge?.kind !== 'always' || moments.length > MAX_REPLAYED) return null
  const found = moments.slice(0, -1).findLastIndex(({ choice, sent, outputs, crashed }, i) => {
    if (choice.kind !== 'fire' || !ownNodes.includes(choice.node)) return false
    if (sent.length + outputs.length + crashed.length > 0) return false
    const rest = replay(model, worlds[i]!, story!.trace.slice(i + 1))
    if (rest.stopped !== null || rest.moments.some(({ threw }) => threw !== null)) return false
    return judge.broken(rest.worlds.at(-1)!.folds[index]!, model.cluster) === null
  })
  return found < 0 ? null : found + 1
}

/** Lists the kinds of fault that a trace contains, the most telling first. */
export function faultsIn(steps: readonly StepRecord[]): CrashOrLoss[] {
  const hasLoss = steps.some((step) => lostMessages(step).length > 0 || step.choice.kind === 'cut')
  const found = { crash: steps.some(({ crashed }) => crashed.length > 0), loss: hasLoss }
  return (['crash', 'loss'] as const).filter((fault) => found[fault])
}
