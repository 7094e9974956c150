/**
 * Lists the moves that let time pass. These are the simulation's rules, applied to the timers and TTLs we can see:
 *
 * - While no call is under way, time passes freely, from one timer to the next.
 * - A call may be slower than any sleep, unless the check assumes `fastCalls`.
 * - But only a pause takes the clock past a TTL in the middle of a request.
 */
import type { ActiveTimer } from './clock.ts'
import type { Move, RunParts } from './moves.ts'

export const DAY_MS = 86_400_000
/** After this many fruitless waits, their minimum length keeps doubling, so polling soon reaches a distant TTL. */
const WAITS_BEFORE_DOUBLING = 128
/** Timers no longer move the clock beyond this time, so a request that is still waiting counts as stuck. */
const FOREVER_MS = 400 * DAY_MS

export interface TimeLimits {
  /** Whether a move is ready that can't be put off indefinitely, such as a call in the middle of a request. */
  readonly isBusy: boolean
  /** Whether any move is ready. Unless `isBusy`, each is a request's start or a message's delivery, which can wait. */
  readonly hasDeferrable: boolean
  /** How much time may pass, given `startWithinMs`. */
  readonly maxMs: number
  /** The number of `wake` and `wait` moves since the last other move that wasn't a poll. */
  readonly fruitlessWaits: number
}

/** Lists a `wake` for each sleep that can end without advancing the clock. */
export function listDueSleeps(parts: RunParts): Move[] {
  return listSleeps(parts).flatMap((sleep) =>
    sleep.timer.at <= parts.clock.now ? makeWake(parts, sleep, 0) : [],
  )
}

/**
 * Lists the moves that advance the clock. While actors are busy, a sleep may end before their calls do, unless a TTL
 * would expire first. Otherwise time passes until the next timer, or until an earlier TTL if a move can be put off.
 */
export function listTimeMoves(parts: RunParts, limits: TimeLimits): Move[] {
  const { run, clock } = parts
  const [deadline] = clock.deadlines
  const sleeps = listSleeps(parts).filter(({ timer }) => timer.at > clock.now)
  const moves: Move[] = []
  if (limits.isBusy) {
    if (run.check.fastCalls || run.phase === 'setup') return []
    for (const sleep of sleeps) {
      const ms = sleep.timer.at - clock.now
      if (ms < (deadline?.inMs ?? Infinity))
        moves.push({ ...makeWake(parts, sleep, ms), isAlwaysPreemption: true })
    }
  } else {
    const next = findNextTimerMove(parts, sleeps, limits)
    if (next !== null) moves.push(next)
    if (limits.hasDeferrable && deadline !== undefined && deadline.inMs < (next?.ms ?? Infinity))
      moves.push({ ...makeWait(parts, deadline.inMs), isAlwaysPreemption: true })
  }
  return moves.filter(({ ms }) => ms! <= limits.maxMs)
}

/** Lists the pause faults, within the check's budget: one that lasts until each TTL expires, and one of a day. */
export function listPauses(parts: RunParts): Move[] {
  const { run, clock } = parts
  if (!run.allows('pauses')) return []
  const lengths = new Set([...clock.deadlines.map(({ inMs }) => inMs), DAY_MS])
  return Array.from(lengths, (ms) => ({
    kind: 'pause',
    actor: null,
    detail: '',
    ms,
    take() {
      run.faults.pauses++
      run.record(null, null, { kind: 'time', ms, isPause: true })
      return clock.advance(ms)
    },
  }))
}

/** Returns a move that only advances the clock. The timers that become due fire afterwards, apart from sleeps. */
export function makeWait({ run, clock }: RunParts, ms: number): Move {
  const take = (): Promise<void> => {
    run.record(null, null, { kind: 'time', ms, isPause: false })
    return clock.advance(ms)
  }
  return { kind: 'wait', actor: null, detail: '', ms, take }
}

/** Returns the earliest sleep of each process, because its timers fire in order. Idle actors are left out. */
function listSleeps({ clock }: RunParts): ActiveTimer[] {
  const sleeps = clock.timers.filter(({ timer, actor }) => timer.isSleep && !actor.isIdle)
  return sleeps.filter((sleep) => sleeps.find(({ actor }) => actor.process === sleep.actor.process) === sleep)
}

/** Returns the move that advances the clock to the next timer, or null if nobody is waiting for time to pass. */
function findNextTimerMove(
  parts: RunParts,
  sleeps: readonly ActiveTimer[],
  { fruitlessWaits }: TimeLimits,
): Move | null {
  const { clock, actors } = parts
  const [next] = clock.timers
  const isAwaited = sleeps.length > 0 || actors.all.some((actor) => actor.isAwaited)
  if (next === undefined || !isAwaited || clock.now > FOREVER_MS) return null
  // A stretched wait may skip the ticks of intervals and polling loops, but no TTL and no other timer.
  const unskippable = [
    ...clock.deadlines.map(({ inMs }) => inMs),
    ...clock.timers.flatMap(({ timer, actor }) =>
      timer.request.isInterval || (timer.isSleep && actor.history.isPolling) ? [] : timer.at - clock.now,
    ),
  ]
  const stretched = fruitlessWaits > WAITS_BEFORE_DOUBLING ? 2 ** (fruitlessWaits - WAITS_BEFORE_DOUBLING) : 0
  const ms = Math.max(next.timer.at - clock.now, Math.min(stretched, ...unskippable))
  return next.timer.isSleep ? makeWake(parts, next, ms) : makeWait(parts, ms)
}

/** Returns a move that advances the clock by `ms`, and then ends a sleep. */
function makeWake({ run, clock, calls }: RunParts, active: ActiveTimer, ms: number): Move {
  const { actor, place, timer } = active
  const take = async (): Promise<void> => {
    await clock.advance(ms)
    const awaited = calls.pending.find(
      (one) => one.actor === actor && one.fate !== 'late' && !one.call.isReady,
    )
    if (timer.request.origin === null) run.context.isTimed = true
    else run.context.packageSleeps.add(timer.request.origin)
    run.record(actor, place, {
      kind: 'wake',
      ms: timer.request.ms,
      pending: awaited?.call.described ?? null,
    })
    actor.history.addSleep()
    clock.fire(active)
  }
  return { kind: 'wake', actor, detail: '', ms, take }
}
