/**
 * Finds the change of state behind a violation that shows only later, by replaying the run with one change
 * undone at a time. A change is to blame if the run then passes, and no other continuation needs that change.
 * If undoing it alters more than the one wrong message, the run may merely have avoided the bug, so the change
 * is then blamed only if its handler never needs to make it. A restart can't avoid losing the memory, so it is
 * blamed only if the node still sends what led to the violation.
 */

import { canonicalText, sameCanonical, type Value } from '../../../core/base/canonical.ts'
import { attempt } from '../../../core/base/errors.ts'
import { randomStream } from '../../../core/base/random.ts'
import { withoutHiddenFields } from '../../../core/node/hiddenField.ts'
import type { Body, Event } from '../../../core/node/node.ts'
import { handlerName } from '../../../core/node/step.ts'
import { sharedStateStepping } from '../../../core/node/stepStrategies.ts'
import { withoutFired } from '../../../core/world/timers.ts'
import type { NodeSlot } from '../../../core/world/world.ts'
import { currentRun } from '../checkRun.ts'
import { randomSteps } from './randomSteps.ts'
import { type Counterexample, replay } from './search.ts'
import type { HandlerStep } from './soloNode.ts'
import type { ConformanceContext } from './trial.ts'

export interface EarlierChange {
  /** Counted from 1. */
  readonly step: number
  readonly event: Event
  /** A sentence that names the change. */
  readonly cause: string
}

/** A change, with the node as it would be without it. */
type Suspect = EarlierChange & { readonly undone: NodeSlot }
type Call = HandlerStep & { readonly moves: number }
/** Returns the node as it should be after a handler call. */
type Amendment = (call: HandlerStep) => NodeSlot
type Fields = { readonly [field: string]: Value }

/** The number of handler calls after which the search gives up, so that a failure is reported quickly. */
const MAX_CALLS = 20_000
const [CONTINUATIONS, MIN_WITNESSES] = [40, 8]
const { hold } = sharedStateStepping()

export function findEarlierChange(context: ConformanceContext, found: Counterexample): EarlierChange | null {
  const lastCall = context.work + MAX_CALLS
  const { calls } = play(context, found, null)
  const inputsOf = (all: readonly Call[]): number =>
    all.filter(({ event }) => event.kind === 'receive').length
  const isUnneeded = (suspect: Suspect, moves: number): boolean => {
    const start = { ...found, steps: found.steps.slice(0, moves) }
    let [witnesses, differences] = [0, 0]
    for (let i = 0; i < CONTINUATIONS && context.work < lastCall; i++) {
      const original = play(context, start, null, i)
      if (!original.passes) continue
      const undone = play(context, start, undoOnce(suspect), i)
      if (!undone.passes) return false
      witnesses++
      if (messagesOf(undone.calls) !== messagesOf(original.calls)) differences++
    }
    // If the move that made the change already fails, there may be no passing run to compare.
    const isCompared = witnesses >= MIN_WITNESSES || (moves < found.steps.length && context.work < lastCall)
    // A change that often affects correct runs has a purpose, whereas whatever a restart loses is suspect.
    return suspect.event.kind === 'start' || (isCompared && 4 * differences <= witnesses)
  }
  const isNeverNeeded = (suspect: Suspect): boolean => {
    const start = { ...found, steps: [] }
    for (let i = 0; i < CONTINUATIONS; i++) {
      if (context.work > lastCall) return false
      if (!play(context, start, undoEverywhere(suspect), i).passes && play(context, start, null, i).passes)
        return false
    }
    return true
  }
  const earlier = calls.filter(({ step }) => step > 0 && step < found.trial.node.trace.length).reverse()
  // Whatever a restart forgets explains the changes after it, so restarts come first.
  for (const call of new Set([...earlier.filter(({ event }) => event.kind === 'start'), ...earlier]))
    for (const suspect of suspectsIn(call)) {
      if (context.work > lastCall) return null
      const run = play(context, found, undoOnce(suspect))
      if (reordersTimers(calls, run.calls)) continue
      // A run proves nothing if it passes only because its later inputs are no longer legal.
      if (!run.passes || inputsOf(run.calls) < inputsOf(calls) || !isUnneeded(suspect, call.moves)) continue
      const isCause =
        call.event.kind === 'start'
          ? keepsEarlierMessages(calls, run.calls)
          : alteredMessages(calls, run.calls) <= 1 || isNeverNeeded(suspect)
      if (isCause) return suspect
    }
  return null
}

function undoOnce({ step, undone }: Suspect): Amendment {
  return (call) => (call.step === step ? undone : call.after)
}

/** Undoes the same part of the change in every call of the suspect's handler. */
function undoEverywhere({ event, cause }: Suspect): Amendment {
  return (call) => {
    if (handlerName(call.event) !== handlerName(event)) return call.after
    return suspectsIn(call).find((one) => one.cause === cause)?.undone ?? call.after
  }
}

/** Replays a run, with an amendment or as it was. With a `continuation`, random steps follow. */
function play(
  context: ConformanceContext,
  { seed, steps }: Counterexample,
  amendment: Amendment | null,
  continuation?: number,
): { readonly passes: boolean; readonly calls: readonly Call[] } {
  const calls: Call[] = []
  const errors = context.errors.length
  context.amend = (call, moves) => {
    calls.push({ ...call, moves })
    return amendment?.(call) ?? call.after
  }
  const next =
    continuation === undefined
      ? undefined
      : () => randomSteps(context, randomStream(continuation, 'continuation'), continuation % 10)
  const passes = attempt(() => replay(context, seed, steps, next) === null, false)
  context.amend = undefined
  // The answer can't reach the amended state, so an endless loop in it is not the answer's fault.
  currentRun().refuel()
  return { passes: passes && context.errors.length === errors, calls }
}

/** The same timers in another order make another scenario, which may simply avoid the bug. */
function reordersTimers(original: readonly Call[], amended: readonly Call[]): boolean {
  const firedIn = (calls: readonly Call[]): string[] => [
    ...new Set(calls.flatMap(({ event }) => (event.kind === 'timer' ? canonicalText(event) : []))),
  ]
  const [a, b] = [firedIn(original), firedIn(amended)]
  return a.filter((one) => b.includes(one)).join() !== b.filter((one) => a.includes(one)).join()
}

/** Counts the messages that the amended run no longer sends. A broadcast counts once. */
function alteredMessages(original: readonly Call[], amended: readonly Call[]): number {
  const missing = new Set(sentIn(original).map((body) => canonicalText(body)))
  for (const body of sentIn(amended)) missing.delete(canonicalText(body))
  return missing.size
}

/** Whether the amended run sends at least as many messages of each type as the original did before its last call. */
function keepsEarlierMessages(original: readonly Call[], amended: readonly Call[]): boolean {
  const countIn = (calls: readonly Call[], type: string): number =>
    sentIn(calls).filter((body) => body.type === type).length
  const earlier = original.slice(0, -1)
  return sentIn(earlier).every(({ type }) => countIn(amended, type) >= countIn(earlier, type))
}

function messagesOf(calls: readonly Call[]): string {
  return sentIn(calls)
    .map(({ type }) => type)
    .join()
}

function sentIn(calls: readonly Call[]): Body[] {
  return calls.flatMap(({ effects }) => effects.flatMap((one) => (one.kind === 'send' ? [one.body] : [])))
}

/** Lists the parts of a step's change, and then the whole of it. */
function suspectsIn({ step, event, before, after }: HandlerStep): Suspect[] {
  if (!after.up) return []
  const suspect = (cause: string, parts: Partial<NodeSlot>): Suspect => ({
    step,
    event,
    cause,
    undone: { ...after, ...parts },
  })
  const [old, now] = [fieldsOf(before.state), fieldsOf(after.state)]
  const fields = Object.keys(withoutHiddenFields(now)).filter(
    (name) => name in old && !sameCanonical(old[name]!, now[name]!),
  )
  const restoring = (name: string) => ({ state: hold({ ...now, [name]: old[name]! }) })
  const writes =
    before.disk === after.disk
      ? []
      : [
          suspect('this run would be correct if the marked step had not changed the disk', {
            disk: before.disk,
          }),
        ]
  if (event.kind === 'start')
    return [
      ...fields.map((name) =>
        suspect(
          `this run would be correct if the marked restart had preserved state.${name}`,
          restoring(name),
        ),
      ),
      ...writes,
    ]
  const timers = withoutFired(before.timers, event)
  const hasArmed = timers.length !== after.timers.length || timers.some((one, i) => one !== after.timers[i])
  const parts = [
    ...fields.map((name) =>
      suspect(
        `this run would be correct if the marked step had not changed state.${name}. If that change is right, look at the later steps that use it or should undo it`,
        restoring(name),
      ),
    ),
    ...writes,
    hasArmed && suspect('this run would be correct if the marked step had left the timers alone', { timers }),
  ].filter((one) => one !== false)
  const whole = { state: before.state, disk: before.disk, timers }
  return parts.length < 2
    ? parts
    : [...parts, suspect('this run would be correct if the marked step had changed nothing', whole)]
}

function fieldsOf(state: Value): Fields {
  const isRecord = typeof state === 'object' && state !== null && !(Symbol.iterator in state)
  return isRecord ? (state as Fields) : {}
}
