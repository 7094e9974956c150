/**
 * Lists the ways in which time can pass without a fault, by these rules:
 *
 * - While no call is under way, time passes freely, from one deadline or timer to the next. A request that hasn't started
 *   doesn't hold it up, and neither does a message that waits in a queue.
 * - A call may be slower than any sleep, unless the check assumes `fastCalls`.
 * - But only a pause takes the clock past a deadline in the middle of a request, unless the deadline is **near**, which
 *   means at most `GRAIN_MS` away. A request that starts just before a lease ends can outlast it without any fault, but
 *   if every call could outlast a whole lease, no code that uses one would pass. This is an assumption, not a reduction.
 */
import type { AppModel } from './appModel.ts'
import { type DeadlineFinder, GRAIN_MS } from './deadlines.ts'
import type { Firing } from './processMoves.ts'
import type { AppState, Move } from './state.ts'

/** The moves of a state that need no fault, sorted by how they relate to time. */
export interface Work {
  /** The steps of calls that are under way, and the timers that are due. They hold up the clock. */
  readonly urgent: Move[]
  /** The deliveries of messages, which may wait in their queues for any time. */
  readonly deliveries: Move[]
  /** Each process's next timer, if it isn't due yet. */
  readonly timers: Firing[]
  /** Each begins another round of a loop that would change nothing. A run may end without them. */
  readonly polls: Move[]
  /** The same, for a loop that is asleep. They wake it without moving the clock. */
  readonly sleepingPolls: Move[]
}

/** The scheduler's state and functions on which the advance of time depends. */
export interface TimeContext {
  readonly model: AppModel
  readonly deadlines: DeadlineFinder
  hasHeldBackTimer: boolean
  /** Returns the move as a spare round, or nothing if its process has used those up. */
  limitRounds(state: AppState, move: Move): Move[]
  /** Records whether a timer could fire before the next deadline stops the clock. */
  noteTimerRace(timer: Firing, mayFire: boolean): void
  /** Tells whether any code would have something to do, if the clock moved to `at`. */
  wakesAnyone(state: AppState, at: number): boolean
}

/** How far the clock may move from one state. Each time is `Infinity` if there is no such bound. */
interface Horizon {
  readonly deadlines: readonly number[]
  /** Whether the first deadline is at most `GRAIN_MS` away. */
  readonly isNear: boolean
  /** The clock stops twice for each deadline: just before it, and then, once it is near, just after it. */
  readonly stop: number
  /** The time by which the waiting requests must have started, under `startWithinMs`. */
  readonly lastStart: number
  readonly firstTimer: number
}

/** Returns the timers that may fire next, and then the `wait` moves. */
export function listTimeMoves(context: TimeContext, state: AppState, work: Work): Move[] {
  // Without a clock, nothing relates the timers of two processes, so either may fire first.
  if (!context.model.isTimed)
    return context.model.maxTicks === Infinity ? work.timers : limitTicks(context, state, work)
  const horizon = findHorizon(context, state, work)
  return [...listFirings(context, state, work, horizon), ...listWaits(context, state, work, horizon)]
}

/** An interval could overtake a call, or another process's timer, any number of times. */
function limitTicks(context: TimeContext, { facts }: AppState, { urgent, timers }: Work): Move[] {
  return timers.flatMap((timer): Move[] => {
    const { operations, slot } = timer.process.snapshot
    if (urgent.length + timers.length === 1 || operations[timer.index]!.kind !== 'interval') return [timer]
    if (facts.count(`ticks ${slot}`) < context.model.maxTicks)
      return [{ ...timer, facts: facts.add(`ticks ${slot}`) }]
    context.hasHeldBackTimer = true
    return []
  })
}

function findHorizon({ model, deadlines: finder }: TimeContext, state: AppState, { timers }: Work): Horizon {
  const { now, facts } = state
  const deadlines = finder.list(state)
  const [deadline = Infinity] = deadlines
  const isNear = deadline - GRAIN_MS <= now
  const startWithinMs = facts.waiting.length > 0 ? model.check.startWithinMs : null
  return {
    deadlines,
    isNear,
    stop: isNear ? deadline : deadline - GRAIN_MS,
    lastStart: facts.count('beganAt') + (startWithinMs ?? Infinity),
    firstTimer: Math.min(...timers.map(({ at }) => at)),
  }
}

function listFirings(
  context: TimeContext,
  state: AppState,
  { urgent, timers }: Work,
  horizon: Horizon,
): Move[] {
  const { isNear, stop, lastStart, firstTimer } = horizon
  const allowsSlowCalls = !context.model.check.fastCalls && state.facts.values.phase !== 'setup'
  return timers.flatMap((timer): Move[] => {
    if (allowsSlowCalls) context.noteTimerRace(timer, timer.at <= stop)
    context.hasHeldBackTimer ||= timer.at >= stop && urgent.length + timers.length > 1
    if (timer.at > Math.min(stop, lastStart)) return []
    if (urgent.length === 0 && timer.at === firstTimer) return [timer]
    // This timer would overtake a call or an earlier timer. It must not move the clock to `stop`, where the next deadline
    // becomes near, because a `wait` could then pass that deadline, and a slow call would have done the work of a pause.
    if (!allowsSlowCalls || (timer.at === stop && !isNear)) return []
    // An interval could overtake a slow call any number of times.
    const isInterval = timer.process.snapshot.operations[timer.index]!.kind === 'interval'
    return isInterval ? context.limitRounds(state, timer) : [timer]
  })
}

/** A wait never reaches a timer, which has its own move. */
function listWaits(context: TimeContext, state: AppState, work: Work, horizon: Horizon): Move[] {
  const { deadlines, isNear, stop, lastStart, firstTimer } = horizon
  const { waiting } = state.facts
  const isIdle = work.urgent.length === 0
  const isWorthWaiting = (): boolean =>
    waiting.length + work.deliveries.length + work.timers.length > 0 ||
    deadlines.some((at) => context.wakesAnyone(state, at))

  const waits: Move[] = []
  if (stop < firstTimer && stop <= lastStart && (isIdle ? isWorthWaiting() : isNear))
    waits.push({ kind: 'wait', at: stop })
  if (isIdle && waiting.length > 0) {
    const start = context.deadlines.findNextStart(state, deadlines)
    if (start < Math.min(stop, firstTimer) && start <= lastStart) waits.push({ kind: 'wait', at: start })
  }
  return waits
}
