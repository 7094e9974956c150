/** Describes the failure of a run with live clients, after shrinking it. */
import { attempt } from '../../../core/base/errors.ts'
import { AVAILABLE, DEADLINE, type Stall } from '../../../core/run/hunt/availability.ts'
import { blameSilence, blameStall } from '../../../core/run/hunt/blameStall.ts'
import { type Counterexample, counterexampleOf, timedTrace } from '../../../core/run/hunt/counterexample.ts'
import type { Recorder } from '../../../core/run/hunt/recorder.ts'
import {
  findFailedRecovery,
  findForgottenLease,
  findMistake,
  findUnreadWrite,
} from '../../../core/run/inspect/blame.ts'
import { type Blame, Hindsight } from '../../../core/run/inspect/hindsight.ts'
import { describesItself } from '../../../core/run/inspect/inspector.ts'
import { isInspectProperty } from '../../../core/run/inspect/invariants.ts'
import { replay } from '../../../core/run/replay.ts'
import { begin } from '../../../core/world/apply.ts'
import type { Model } from '../../../core/world/model.ts'
import { currentRun } from '../checkRun.ts'
import { type CheckFailure, handlerFailure } from './checkFailure.ts'
import { findEndlessMessages } from './endlessMessages.ts'
import { inspectFailure } from './inspectFailure.ts'
import { STUCK_MOVE_HINTS } from './inspectHints.ts'

const IN_PLACE =
  "this happens when handlers change their state in place, as on a real server, but not when the state is copied between them, as in this trace. Look for an object that two parts of the state share, code that relies on a Map's order, or ctx.refuse()"

const NOT_REPEATED =
  "this didn't happen again when the same events were replayed. Look for the system's clock, random numbers, or a global variable that survives a restart"

/** A longer trace hasn't been shrunk, and its states would take too much memory. */
const MAX_BLAMED_STEPS = 1000

type HuntFailure = CheckFailure & Required<Pick<CheckFailure, 'property' | 'story'>>

export function huntFailure(recorder: Recorder, stall: Stall | null, duplicates: boolean): HuntFailure {
  const { model } = recorder
  const checkRun = currentRun()
  const loop = stall?.isStorm && stall.from > MAX_BLAMED_STEPS ? earlyLoop(recorder) : null
  if (loop !== null) return { verdict: 'failed', happened: stall!.why, property: AVAILABLE, ...loop }
  const shrunk = checkRun.fuelStop === null ? counterexampleOf(recorder, stall, duplicates) : null
  // An answer that has run out of fuel can't run again, so its trace can't be replayed.
  if (shrunk === null || checkRun.fuelStop !== null) {
    const { property, why } = stall ?? recorder.violation!
    return { verdict: 'failed', happened: why, property, story: { model, trace: [] } }
  }
  const failure = describe(model, shrunk)
  // An unusual store must not cost the check its verdict.
  const found = attempt(() => blameFor(model, shrunk), null)
  if (found === null) return failure
  const { trace = shrunk.trace, ...blame } = found
  return { ...failure, blame, story: { model, trace } }
}

/** A storm that has built up slowly can't be shrunk, but its first loop is usually near the start of the run. */
export function earlyLoop({ model, plan }: Recorder): Pick<HuntFailure, 'story' | 'blame'> | null {
  for (let steps = 25; steps <= MAX_BLAMED_STEPS; steps *= 2) {
    const loop = findEndlessMessages(model, timedTrace(plan.slice(0, steps)))
    if (loop === null) continue
    // A request deserves its reply, so the suspect is the handler of the reply, whose type appears later.
    const types = loop.trace.map((choice) => choice.kind === 'deliver' && choice.parcel.body.type)
    const endsWithReply = types.indexOf(types.at(-1)!) >= types.indexOf(types.at(-2)!)
    const blame = { step: types.length - (endsWithReply ? 0 : 1), cause: loop.happened, isLivelock: true }
    return { story: { model, trace: loop.trace }, blame }
  }
  return null
}

function blameFor(model: Model, shrunk: Counterexample): Blame | null {
  const { property, trace, longTrace, cause = 0, firstBroken = trace.length, stuckMove } = shrunk
  if (shrunk.isInPlaceOnly || trace.length > MAX_BLAMED_STEPS) return null
  const inspects = currentRun().request.inspects && describesItself(model)
  const stall = longTrace && new Hindsight(model, longTrace, inspects)
  const stuck = stall && blameStall(stall, cause, stuckMove)
  const past = new Hindsight(model, stuck?.trace ?? trace, inspects)
  const mistake = findMistake(past, property)
  if (stuck) return { ...stuck, ...mistake }
  if (stall) return mistake ?? blameSilence(stall, cause, trace.length)
  if (!isInspectProperty(property)) return mistake
  if (shrunk.threw) return findFailedRecovery(past)
  const silent = {
    step: firstBroken,
    cause: `the rule is already broken at step ${firstBroken}, before any message shows it`,
  }
  const lease = property === 'LeaseKept' ? findForgottenLease(past) : null
  const found = mistake ?? lease ?? (firstBroken < trace.length ? silent : null)
  return findUnreadWrite(past, found?.step ?? trace.length) ?? found
}

function describe(model: Model, shrunk: Counterexample): HuntFailure {
  const { property, why: happened, trace, cause = 0 } = shrunk
  const found = { verdict: 'failed', happened, property, story: { model, trace } } as const
  if (model.isInspected && isInspectProperty(property))
    return { ...found, ...inspectFailure(property, shrunk) }
  if (shrunk.isInPlaceOnly) return { ...found, why: currentRun().store === null ? IN_PLACE : NOT_REPEATED }
  if (property === AVAILABLE) {
    const why = `a client that retries must get a result within ${DEADLINE.ms / 1000} s`
    const stalled = { ...found, ...(shrunk.stuckMove && { hint: STUCK_MOVE_HINTS[shrunk.stuckMove] }) }
    if (cause === 0 || cause > trace.length) return { ...stalled, why }
    return { ...stalled, why, step: cause }
  }
  const first = begin(model)
  const last = trace.length === 0 ? first.moments : replay(model, first.world, trace).moments.slice(-1)
  const threw = last.find((step) => step.threw !== null)?.threw
  if (threw) return { ...found, ...handlerFailure(model, trace, threw) }
  const says = model.properties.find(({ name }) => name === property)?.says
  return says ? { ...found, why: says } : found
}
