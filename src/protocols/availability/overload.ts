/** Overload: plays a service with one server and a queue, and callers who ask again if no answer comes in time. */
import { type Mode, nextMode } from './breakerState.ts'

type Limit = number | 'none'

/** What an operator can change while the service runs. */
export type Habits = {
  /** How often a caller asks at most, the first time included. */
  readonly attempts: number
  /** How many retries there may be for each call, on average. */
  readonly budget: Limit
  /** `on`: callers stop for 5 seconds once half of their last 100 calls have failed, and then try 10. */
  readonly breaker: 'on' | 'off'
  /** How many calls a second the service admits, and how many may wait in its queue. */
  readonly limit: Limit
  readonly queue: Limit
  /** `hopeless`: the service does not begin what it cannot finish before its caller gives up. */
  readonly skips: 'nothing' | 'hopeless'
}

export type Load = {
  readonly callsPerSecond: number
  readonly serviceMs: number
  readonly timeoutMs: number
  readonly stallAtMs: number
  readonly stallMs: number
}

/** What happened in one second. */
export type Second = {
  /** Calls that reached the service, with retries. */
  load: number
  /** Answers that came in time. */
  answered: number
  /** Calls that were refused at once. */
  refused: number
}

/** Times are in microseconds. */
export type Overload = {
  /** When the next new call comes. */
  nextCallUs: number
  /** Attempts whose callers still wait, oldest first. The first `taken` of them have left the queue. */
  waiting: { readonly sentUs: number; readonly attempt: number }[]
  taken: number
  /** How many calls nobody waits for any more. They are at the head of the queue, because it is first in, first out. */
  vain: number
  /** When the server is free again; null if it has nothing to do. */
  busyUntilUs: number | null
  /** True if somebody waits for what the server does. */
  isUseful: boolean
  /** What is left of the budget for retries, and of the limit. */
  retries: number
  places: number
  breaker: Mode
  changedUs: number
  probes: number
  outcomes: boolean[]
}

export const IDLE: Overload = {
  nextCallUs: 0,
  waiting: [],
  taken: 0,
  vain: 0,
  busyUntilUs: null,
  isUseful: false,
  retries: 0,
  places: 0,
  breaker: 'closed',
  changedUs: 0,
  probes: 0,
  outcomes: [],
}

const SECOND_US = 1_000_000
/** How many retries and places can be saved up. */
const MAX_SAVED = 10
const BREAKER = { calls: 100, probes: 10, percent: 50, openUs: 5 * SECOND_US }

/** Plays one second, which begins at `fromUs`. Changes the state. */
export function playSecond(state: Overload, fromUs: number, load: Load, habits: Habits): Second {
  const second: Second = { load: 0, answered: 0, refused: 0 }
  const timeoutUs = load.timeoutMs * 1000

  function send(attempt: number, nowUs: number): void {
    if (!mayCall(nowUs)) {
      second.refused++
      return
    }
    second.load++
    if (isAdmitted()) {
      state.waiting.push({ sentUs: nowUs, attempt })
      if (state.busyUntilUs === null) serveNext(nowUs)
      return
    }
    second.refused++
    fail({ sentUs: nowUs, attempt }, nowUs)
  }

  function isAdmitted(): boolean {
    const queued = state.vain + state.waiting.length - state.taken
    if (habits.queue !== 'none' && queued >= habits.queue) return false
    if (habits.limit === 'none') return true
    if (state.places < 1) return false
    state.places--
    return true
  }

  /** The caller has no answer, and may ask again. */
  function fail({ sentUs, attempt }: Overload['waiting'][number], nowUs: number): void {
    count(false, sentUs, nowUs)
    if (attempt >= habits.attempts) return
    if (habits.budget !== 'none' && state.retries < 1) return
    if (habits.budget !== 'none') state.retries--
    send(attempt + 1, nowUs)
  }

  function serveNext(nowUs: number): void {
    const stallEndUs = (load.stallAtMs + load.stallMs) * 1000
    state.isUseful = false
    if (nowUs >= load.stallAtMs * 1000 && nowUs < stallEndUs) {
      state.busyUntilUs = stallEndUs
      return
    }
    const doneUs = nowUs + load.serviceMs * 1000
    if (habits.skips === 'hopeless') {
      state.vain = 0
      while (doneUs >= (state.waiting[state.taken]?.sentUs ?? doneUs) + timeoutUs) state.taken++
    }
    state.busyUntilUs = doneUs
    if (state.vain > 0) state.vain--
    else if (state.taken < state.waiting.length) {
      state.taken++
      state.isUseful = true
    } else state.busyUntilUs = null
  }

  function mayCall(nowUs: number): boolean {
    if (habits.breaker === 'off') return true
    if (state.breaker === 'open' && nowUs >= state.changedUs + BREAKER.openUs) become('half-open', nowUs)
    if (state.breaker === 'half-open') state.probes++
    return state.breaker === 'closed' || (state.breaker === 'half-open' && state.probes <= BREAKER.probes)
  }

  /** Tells the breaker how a call ended. */
  function count(isSuccess: boolean, sentUs: number, nowUs: number): void {
    if (habits.breaker === 'off' || sentUs < state.changedUs) return
    const enough = state.breaker === 'closed' ? BREAKER.calls : BREAKER.probes
    state.outcomes = [...state.outcomes, isSuccess].slice(-enough)
    const mode = nextMode(state.breaker, state.outcomes, { enough, percent: BREAKER.percent })
    if (mode !== null) become(mode, nowUs)
  }

  function become(mode: Mode, nowUs: number): void {
    Object.assign(state, { breaker: mode, changedUs: nowUs, probes: 0, outcomes: [] })
  }

  for (;;) {
    const oldest = state.waiting[0]
    const lateUs = oldest === undefined ? Number.POSITIVE_INFINITY : oldest.sentUs + timeoutUs
    const doneUs = state.busyUntilUs ?? Number.POSITIVE_INFINITY
    const nowUs = Math.min(state.nextCallUs, lateUs, doneUs)
    if (nowUs >= fromUs + SECOND_US) return second
    if (nowUs === lateUs) {
      state.waiting.shift()
      if (state.taken === 0) state.vain++
      else if (--state.taken === 0) state.isUseful = false
      fail(oldest!, nowUs)
    } else if (nowUs === doneUs) {
      if (state.isUseful) {
        const [call] = state.waiting.splice(--state.taken, 1)
        second.answered++
        count(true, call!.sentUs, nowUs)
      }
      serveNext(nowUs)
    } else {
      state.nextCallUs += Math.round(SECOND_US / load.callsPerSecond)
      if (habits.budget !== 'none') state.retries = Math.min(MAX_SAVED, state.retries + habits.budget)
      if (habits.limit !== 'none')
        state.places = Math.min(MAX_SAVED, state.places + habits.limit / load.callsPerSecond)
      send(1, nowUs)
    }
  }
}
