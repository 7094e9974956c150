/**
 * Enumerates the possible outcomes of one event at one node, including crashes partway through the handler.
 */
import { byText, canonicalText } from '../base/canonical.ts'
import type { Event } from '../node/node.ts'
import { handlerName, type StepResult, stepTwice } from '../node/step.ts'
import type { HandlerPath } from './choice.ts'
import { writeAll } from './disk.ts'
import { firstVisible, isVisible, type LocalOutcome, outcomeOfStep, runHandler } from './localOutcome.ts'
import type { Model } from './model.ts'
import { type Arm, minDelayUs } from './timers.ts'
import { type NodeSlot, slotText } from './world.ts'

/** The result of one handler run and the `ctx.pick` indexes that produced it. */
export interface Picked {
  readonly picks: readonly number[]
  readonly result: StepResult
}

/**
 * Returns every outcome of an event at a node. Enumerates all combinations of `ctx.pick` results depth first.
 * If `mayCrash` is set, also enumerates all crash points for each combination. Outcomes with the same node
 * state and the same effects are merged. `nowUs` is the node's local time, or null in an untimed search.
 */
export function allOutcomes(
  model: Model,
  name: string,
  slot: NodeSlot,
  event: Event,
  nowUs: number | null,
  mayCrash: boolean,
  all: readonly Picked[] = allPicks(model, name, slot, event, nowUs),
): LocalOutcome[] {
  const arm = nowUs === null ? UNTIMED : armAt(nowUs)
  const found: LocalOutcome[] = []
  for (const { picks, result } of all) {
    const handlerPath = picks.length > 0 ? { picks } : {}
    const outcome = outcomeOfStep(model, name, slot, event, handlerPath, result, arm)
    if (outcome.kind === 'refused') continue
    found.push(outcome)
    if (mayCrash && result.kind === 'done')
      found.push(...crashes(model, name, slot, event, handlerPath, result))
  }
  return distinctOutcomes(found, nowUs)
}

/**
 * Arms a timer in an untimed search. Deadlines are irrelevant there, because any timer may fire at any point.
 */
const UNTIMED: Arm = () => ({ dueUs: 0, fromUs: 0, order: 0 })

/** Returns an `Arm` for a timed search, in which a timer may fire once its minimum delay has elapsed. */
function armAt(nowUs: number): Arm {
  return ([earliestMs]) => ({ dueUs: 0, fromUs: nowUs + minDelayUs(earliestMs), order: 0 })
}

/** Runs the handler once for every combination of `ctx.pick` results. `onRun` may throw if there are too many, or return false to stop. */
export function allPicks(
  model: Model,
  name: string,
  slot: Pick<NodeSlot, 'state' | 'disk'>,
  event: Event,
  nowUs: number | null,
  onRun?: () => unknown,
): Picked[] {
  const all: Picked[] = []
  let picks: number[] = []
  for (;;) {
    if (onRun?.() === false) return all
    const nowMs = nowUs === null ? Number.NaN : nowUs / 1000
    const result = runHandler(model, name, slot, event, nowMs, picks, stepTwice)
    const { arities } = result
    const chosen = arities.map((_, i) => picks[i] ?? 0)
    all.push({ picks: chosen, result: nowUs === null && result.readClock ? noClock(event, arities) : result })
    let last = chosen.length - 1
    while (last >= 0 && chosen[last]! + 1 >= arities[last]!) last--
    if (last < 0) return all
    picks = [...chosen.slice(0, last), chosen[last]! + 1]
  }
}

function noClock(event: Event, arities: readonly number[]): StepResult {
  const handler = handlerName(event)
  const message = `${handler} ${CLOCKLESS}, so there is no clock to read: add ticks that together outlast your longest lease or timeout (for a minute, explore ... ticks=6 tick=10s), or measure elapsed time with a timer`
  return { kind: 'threw', error: { handler, message, stack: '' }, arities, readClock: true }
}

const CLOCKLESS = 'called ctx.now(), but no time passes in this search'

/** Returns whether a verdict's explanation says that a handler read the clock in an untimed search. */
export function isUntimedClockRead(why: string): boolean {
  return why.includes(CLOCKLESS)
}

function* crashes(
  model: Model,
  name: string,
  slot: NodeSlot,
  event: Event,
  handlerPath: HandlerPath,
  result: StepResult & { kind: 'done' },
): Generator<LocalOutcome> {
  const boundaries = result.effects.filter(isVisible).length
  // A crash before the first effect is a distinct outcome only if it consumes a message, so skip it in all
  // other cases. Timer and start events have no message to consume, and on a `set` network the message stays
  // in flight.
  const nothingHappened = event.kind !== 'receive' || model.options.wire === 'set'
  for (let after = nothingHappened ? 1 : 0; after < boundaries; after++) {
    const { survivors } = writeAll(slot.disk, firstVisible(result.effects, after), model.options.disk)
    for (let disk = 0; disk < survivors.length; disk++) {
      const path = { ...handlerPath, crash: { after, disk } }
      const outcome = outcomeOfStep(model, name, slot, event, path, result, UNTIMED)
      if (outcome.kind === 'done') yield outcome
    }
  }
}

function distinctOutcomes(outcomes: readonly LocalOutcome[], nowUs: number | null): LocalOutcome[] {
  if (outcomes.length < 2) return [...outcomes]
  const seen = new Map<string, LocalOutcome>()
  for (const outcome of outcomes) {
    const sent = outcome.sent.map((p) => canonicalText(p)).sort(byText)
    const deadlines = nowUs === null ? [] : outcome.slot.timers.map((t) => Math.max(t.fromUs, nowUs))
    const text = `${slotText(outcome.slot)} ${deadlines.join()}\n${sent.join()}\n${canonicalText(outcome.outputs)}\n${outcome.threw?.message ?? ''}`
    if (!seen.has(text)) seen.set(text, outcome)
  }
  return [...seen.values()]
}
