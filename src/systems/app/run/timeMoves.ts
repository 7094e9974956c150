/**
 * Lists the ways in which time can pass. These are the simulation's rules, as far as we can know the deadlines:
 *
 * - While no call is under way, time passes freely, from one timer to the next.
 * - A call may be slower than any sleep, unless the check assumes `fastCalls`.
 * - But only a pause takes the clock past a TTL in the middle of a request.
 */
import type { ActiveTimer } from './clock.ts'
import type { Move, RunParts } from './moves.ts'

export const DAY_MS = 86_400_000
/** After this many fruitless waits, each one is twice as long, so that polling soon reaches a distant deadline. */
const WAITS_BEFORE_DOUBLING = 128
/** A request that is still waiting by then never finishes. */
const FOREVER_MS = 400 * DAY_MS

export interface TimeLimits {
  /** Whether any actor has a step to take that holds up the clock. */
  readonly isBusy: boolean
  /** Whether a request has yet to start, or a message to be delivered. */
  readonly hasDeferrable: boolean
  /** How much time may pass, given `startWithinMs`. */
  readonly maxMs: number
  /** How often time has passed since an actor last did something new. */
  readonly fruitlessWaits: number
}

export function listDueSleeps(parts: RunParts): Move[] {
  return listSleeps(parts).flatMap((sleep) =>
    sleep.timer.at <= parts.clock.now ? makeWake(parts, sleep, 0) : [],
  )
}

export function listTimeMoves(parts: RunParts, limits: TimeLimits): Move[] {
  const { run, clock } = parts
  const [deadline] = clock.deadlines
  const sleeps = listSleeps(parts).filter(({ timer }) => timer.at > clock.now)
  const moves: Move[] = []
  if (limits.isBusy) {
    if (run.check.fastCalls || run.phase === 'setup') return []
    for (const sleep of sleeps) {
      const ms = sleep.timer.at - clock.now
      if (ms < (deadline?.inMs ?? Infinity)) moves.push({ ...makeWake(parts, sleep, ms), isUnusual: true })
    }
  } else {
    const next = findNextTimerMove(parts, sleeps, limits)
    if (next !== null) moves.push(next)
    if (limits.hasDeferrable && deadline !== undefined && deadline.inMs < (next?.ms ?? Infinity))
      moves.push({ ...makeWait(parts, deadline.inMs), isUnusual: true })
  }
  return moves.filter(({ ms }) => ms! <= limits.maxMs)
}

/** A pause ends after one of the TTLs, or else after a day. */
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

export function makeWait({ run, clock }: RunParts, ms: number): Move {
  const take = (): Promise<void> => {
    run.record(null, null, { kind: 'time', ms, isPause: false })
    return clock.advance(ms)
  }
  return { kind: 'wait', actor: null, detail: '', ms, take }
}

/** The sleeps of one process end in order, so this returns the first of each. */
function listSleeps({ clock }: RunParts): ActiveTimer[] {
  const sleeps = clock.timers.filter(({ timer, actor }) => timer.isSleep && !actor.isIdle)
  return sleeps.filter((sleep) => sleeps.find(({ actor }) => actor.process === sleep.actor.process) === sleep)
}

function findNextTimerMove(
  parts: RunParts,
  sleeps: readonly ActiveTimer[],
  { fruitlessWaits }: TimeLimits,
): Move | null {
  const { clock, actors } = parts
  const [next] = clock.timers
  const isAwaited = sleeps.length > 0 || actors.all.some((actor) => actor.isAwaited)
  if (next === undefined || !isAwaited || clock.now > FOREVER_MS) return null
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

function makeWake({ run, clock, calls }: RunParts, active: ActiveTimer, ms: number): Move {
  const { actor, place, timer } = active
  const take = async (): Promise<void> => {
    await clock.advance(ms)
    const awaited = calls.pending.find(
      (one) => one.actor === actor && one.fate !== 'late' && !one.call.isReady,
    )
    run.context.isTimed = true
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
