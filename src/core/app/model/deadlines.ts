/**
 * Finds the times that are worth moving the clock to. A server knows its own, such as a TTL. The code may compare times in
 * any way, so we run each actor alone at later times, and bisect to the moment at which it behaves differently.
 */

import { isSameList } from '../../base/collections.ts'
import { InvariantEvaluator } from '../search/invariants.ts'
import { findProcessFor } from './actors.ts'
import { applyMove } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import type { CachedServer, ServerState } from './cachedServer.ts'
import { Draft } from './draft.ts'
import { findNextTimer, identifySolo, listSoloMoves } from './processMoves.ts'
import type { AppState, Move, Observer } from './state.ts'
import { isTimer } from './status.ts'
import { StoredTimes } from './storedTimes.ts'

/** Deadlines are rounded up to a multiple of this. It is also how much time may pass in mid-request without a pause. */
export const GRAIN_MS = 50

const HOUR_MS = 3_600_000
/**
 * How far ahead we look for a change of behavior. A condition may hold only for a while, so there are several
 * distances. They aren't whole seconds, minutes, hours and days, because code that depends on the time modulo such a
 * period would behave the same after a whole number of them. The values are a heuristic.
 */
const DISTANCES_MS = [2150, 95_150, 2.3 * HOUR_MS, 9613 * HOUR_MS]
/** Stands for "much later", when code reads the clock but has no deadline that we can find. */
const DISTANT_MS = 400 * 24 * HOUR_MS
/** The limit for one actor in one state. Reaching it is a gap. */
const MAX_DEADLINES = 8
/** A trial ends at these limits. */
const MAX_STEPS = 60
const MAX_SLEEPS = 2
/** Finds a use of the time in an encoded command or reply. */
const USES_CLOCK = /now\s*\(|current_timestamp|\bP?(?:TTL|EXPIREAT)\b|"\$":"date"/i
/** Finds a time among a server's initial data. */
const HAS_DEADLINE = /\binterval\b|\d{10}|\d{4}-\d\d-\d\d/i

/** What one process did in a solo run that began at a given time. */
interface Trial {
  /** The lines that ran, the results of comparisons, and the replies and writes without their numbers. It changes at a deadline. */
  behavior: string
  usesClock: boolean
  /** Whether the code itself has read it, rather than only a server. */
  readsClock: boolean
  /** The times at which a server's steps might have gone differently. */
  candidateDeadlines: number[]
  /** How long after its start each sleep ends. A loop's sleeps are all alike, so they are left out. */
  wakesAfterMs: number[]
  /** How long after its start each deadline that it sets on a server falls. */
  expiresAfterMs: number[]
  /** The state at its end, with the request's result. */
  end: AppState
}

/** How one actor's future depends on the time. */
interface Forecast {
  /** The times from which it would behave differently. */
  readonly deadlines: readonly number[]
  /** It reads the clock, but has no deadline. An invariant may still compare the times that it stores. */
  readonly isOpenEnded: boolean
  readonly usesClock: boolean
  readonly readsClock: boolean
  /** These two are those of the trial at the present time. */
  readonly wakesAfterMs: readonly number[]
  readonly expiresAfterMs: readonly number[]
}

export class DeadlineFinder {
  readonly cache = new Map<string, Forecast>()
  /** Set if an actor had more than `MAX_DEADLINES`, so that some were left out. */
  isPartial = false
  /** The deadlines of earlier states. Most are found again, so bisection tries them first. */
  private readonly found = new Set<number>()

  private readonly judgedStarts = new Map<string, readonly number[]>()
  private readonly evaluator: InvariantEvaluator
  private readonly storedTimes: StoredTimes | null

  constructor(private readonly model: AppModel) {
    this.evaluator = new InvariantEvaluator(model)
    this.storedTimes = model.observables.has('storedTimes') ? new StoredTimes(model) : null
  }

  /** Returns the first time after each deadline, in ascending order. */
  list(state: AppState): number[] {
    const { model, storedTimes } = this
    if (!model.isTimed) return []
    if (storedTimes !== null)
      return sortTimes(
        state.servers.flatMap((server, i) => storedTimes.list(i, server, state.now)).map(roundUp),
      )
    return sortTimes([
      ...state.servers.flatMap((server, i) =>
        model.servers[i]!.getMoment(server, state.now).deadlines.map(roundUp),
      ),
      ...this.listForecasts(state).flatMap(({ deadlines }) => deadlines),
    ])
  }

  /**
   * Returns the times until which a pause may last: each deadline, each timer, and a distant time if that could
   * matter.
   */
  listPauseEnds(state: AppState): number[] {
    const dues = state.processes.flatMap(({ statuses }) => statuses.filter(isTimer))
    const distant = this.listForecasts(state).some(({ isOpenEnded }) => isOpenEnded)
      ? [DISTANT_MS * (Math.floor(state.now / DISTANT_MS) + 1)]
      : []
    return [...new Set([...this.list(state), ...dues, ...distant])].filter((time) => time > state.now)
  }

  /**
   * Returns the next time, apart from a deadline, at which a request might fare differently if it started then, or
   * Infinity.
   */
  findNextStart(state: AppState, deadlines: readonly number[]): number {
    const wakes = this.listWakes(state)
    // We can't try every start, so this heuristic picks two kinds. At `deadline - ms`, an existing deadline passes just
    // as one of the request's sleeps ends. At `wake + 1 - ms`, a deadline that the request sets, such as a TTL, falls
    // 1 ms after another process wakes, so that process may see the key and then lose it.
    const times = this.listWaiting(state).flatMap(({ wakesAfterMs, expiresAfterMs, isOpenEnded }) => [
      ...deadlines.flatMap((deadline) => wakesAfterMs.map((ms) => deadline - ms)),
      ...wakes.flatMap((wake) => expiresAfterMs.map((ms) => wake + 1 - ms)),
      ...(isOpenEnded && !isTimeless(this.model, state) ? [DISTANT_MS] : []),
    ])
    if (this.model.isWide && deadlines.length > 0)
      for (const request of state.facts.waiting)
        times.push(...this.listJudgedStarts(state, request, deadlines[0]!))
    return Math.min(...times.filter((time) => time > state.now))
  }

  forecastRequest(state: AppState, request: string): Forecast {
    const draft = new Draft({ model: this.model, observer: {}, isTrial: true }, state)
    return this.getForecast(state, findProcessFor(draft, request).snapshot.name, request)
  }

  /** Whether some code has been seen to behave differently at another time. */
  get hasFoundChange(): boolean {
    return this.found.size > 0
  }

  /**
   * A request may pass on a time, such as the rest of a TTL, without branching on it. This returns the starts before the
   * next deadline at which an invariant would then go another way.
   */
  private listJudgedStarts(state: AppState, request: string, deadline: number): readonly number[] {
    const { model } = this
    const draft = new Draft({ model, observer: {}, isTrial: true }, state)
    const { name } = findProcessFor(draft, request).snapshot
    const last = deadline - 2 * GRAIN_MS
    if (last <= state.now || !this.getForecast(state, name, request).usesClock) return []
    const key = `${request} ${identifySolo(state, name)} ${state.facts.results} ${last}`
    let starts = this.judgedStarts.get(key)
    if (starts === undefined) {
      const tryAt = (time: number): string =>
        this.evaluator.describeBranches(runTrial(model, state, name, request, time).end)
      starts = this.findChanges(state.now, tryAt(state.now), [last], tryAt)
      this.judgedStarts.set(key, starts)
    }
    return starts
  }

  /** Returns the times at which the sleeping processes will wake from this sleep and the next ones. */
  private listWakes(state: AppState): number[] {
    return state.processes.flatMap((process) => {
      const timer = findNextTimer(process)
      if (timer === null) return []
      const [first = 0, ...later] = this.getForecast(state, process.snapshot.name, null).wakesAfterMs
      return [timer.at, ...later.map((ms) => timer.at + ms - first)]
    })
  }

  private listForecasts(state: AppState): Forecast[] {
    const running = state.processes.map(({ snapshot }) => this.getForecast(state, snapshot.name, null))
    return [...running, ...this.listWaiting(state)]
  }

  /** Returns the forecasts of the requests that have yet to start. */
  private listWaiting(state: AppState): Forecast[] {
    return state.facts.waiting.map((request) => this.forecastRequest(state, request))
  }

  /** `name` is a process's. `request` is the one that would start there, or null if the process is already running. */
  private getForecast(state: AppState, name: string, request: string | null): Forecast {
    const key = `${request} ${identifySolo(state, name)}`
    let forecast = this.cache.get(key)
    if (forecast === undefined) {
      const tryAt = (time: number): Trial => runTrial(this.model, state, name, request, time)
      const trial = tryAt(state.now)
      trial.usesClock &&= this.storedTimes === null
      const probes = [...trial.candidateDeadlines, ...DISTANCES_MS.map((ms) => state.now + ms)].map(roundUp)
      const deadlines = trial.usesClock
        ? this.findChanges(state.now, trial.behavior, probes, (time) => tryAt(time).behavior)
        : []
      forecast = {
        deadlines,
        isOpenEnded: trial.usesClock && deadlines.length === 0,
        usesClock: trial.usesClock,
        readsClock: trial.readsClock,
        wakesAfterMs: trial.wakesAfterMs,
        expiresAfterMs: trial.expiresAfterMs,
      }
      this.cache.set(key, forecast)
    }
    return forecast
  }

  /** Returns each time at which the behavior changes. It misses a change that is undone before the next of the `probes`. */
  private findChanges(
    now: number,
    behavior: string,
    probes: readonly number[],
    tryAt: (time: number) => string,
  ): number[] {
    const deadlines: number[] = []
    let earlier = { time: now, behavior }
    for (const later of sortTimes(probes)) {
      const laterBehavior = tryAt(later)
      while (earlier.behavior !== laterBehavior) {
        this.isPartial ||= deadlines.length === MAX_DEADLINES
        if (deadlines.length === MAX_DEADLINES) return deadlines
        const time = this.bisect(earlier.time, later, (middle) => tryAt(middle) === earlier.behavior)
        deadlines.push(time)
        earlier = { time, behavior: tryAt(time) }
      }
      earlier.time = later
    }
    return deadlines
  }

  /** Returns the multiple of `GRAIN_MS` at which `isBefore` turns false. It must be true at `from`, and false at `to`. */
  private bisect(from: number, to: number, isBefore: (time: number) => boolean): number {
    let [low, high] = [roundUp(from) - GRAIN_MS, to]
    const likely = sortTimes([...this.found].flatMap((time) => [time - GRAIN_MS, time]))
    while (high - low > GRAIN_MS) {
      const between = likely.filter((time) => low < time && time < high)
      const middle = between[between.length >> 1] ?? roundUp((low + high) / 2) - GRAIN_MS
      if (isBefore(middle)) low = middle
      else high = middle
    }
    this.found.add(high)
    return high
  }
}

/** Until a time has been stored somewhere, one moment is as good as another. */
export function isTimeless({ app, empty }: AppModel, { servers }: AppState): boolean {
  return (
    isSameList(servers, empty.servers) && !app.servers.some(({ settings }) => HAS_DEADLINE.test(settings))
  )
}

/** Moves the clock to `time`, and then runs one process alone, with the ordinary option at every choice. */
export function runTrial(
  model: AppModel,
  from: AppState,
  name: string,
  request: string | null,
  time: number,
): Trial {
  const trial: Trial = {
    behavior: '',
    usesClock: false,
    readsClock: false,
    candidateDeadlines: [],
    wakesAfterMs: [],
    expiresAfterMs: [],
    end: from,
  }
  const observer = observeTrial(model, trial, time)
  let { facts } = from
  const finished: Observer['finished'] = ({ actor, result }) => {
    trial.behavior += blurNumbers(result)
    if (actor === request) facts = facts.with(`result ${request}`, result)
  }
  const context = { model, observer: { ...observer, finished }, isTrial: true }
  let state = applyMove(context, from, { kind: 'wait', at: time })
  let move: Move | undefined =
    request === null ? listSoloMoves(model, state, name)[0] : { kind: 'start', request }
  for (let steps = 0, sleeps = 0; move !== undefined && steps < MAX_STEPS && sleeps <= MAX_SLEEPS; steps++) {
    state = applyMove(context, state, move)
    move = state.problem === null ? listSoloMoves(model, state, name)[0] : undefined
    if (move?.kind === 'fire') sleeps++
  }
  // A script or a CASE may branch on the time, and give the same reply either way.
  if (trial.usesClock)
    for (const [i, server] of model.servers.entries())
      trial.behavior += describeWrites(server, from.servers[i]!, state.servers[i]!, time)
  state.facts = facts
  trial.end = state
  return trial
}

/** Lists the rows and keys that only one of two states has, apart from their numbers. */
function describeWrites(server: CachedServer, before: ServerState, after: ServerState, time: number): string {
  if (before === after || !['postgres', 'redis'].includes(server.declaration.kind)) return ''
  const listEntries = (state: ServerState): Set<string> =>
    new Set(
      Object.entries(server.view(state, time)).flatMap(([name, part]) =>
        (Array.isArray(part) ? part : Object.entries(part as object)).map(
          (entry) => `${name} ${blurNumbers(JSON.stringify(entry))}`,
        ),
      ),
    )
  const [earlier, later] = [listEntries(before), listEntries(after)]
  return [...earlier, ...later]
    .filter((entry) => earlier.has(entry) !== later.has(entry))
    .sort()
    .join()
}

/** Returns the observer that fills in a trial which begins at `time`. */
function observeTrial(model: AppModel, trial: Trial, time: number): Observer {
  const getSleptMs = (): number => trial.wakesAfterMs.at(-1) ?? 0
  return {
    sent({ command }) {
      trial.usesClock ||= USES_CLOCK.test(command)
    },
    stepped(server, before, after, candidateDeadlines) {
      trial.candidateDeadlines.push(...candidateDeadlines)
      const cached = model.servers[server]!
      trial.usesClock ||= cached.backend.server.hasTimedConstraints === true
      const earlier = cached.getMoment(before, time).deadlines
      for (const deadline of cached.getMoment(after, time).deadlines)
        if (!earlier.includes(deadline)) trial.expiresAfterMs.push(getSleptMs() + deadline - time)
    },
    answered(_channel, reply) {
      trial.usesClock ||= USES_CLOCK.test(reply)
      trial.behavior += blurNumbers(reply)
    },
    ran({ to, effects }, settled) {
      if (settled?.kind === 'timeout' && !to.isLooping) trial.wakesAfterMs.push(getSleptMs() + settled.ms)
      trial.readsClock ||= effects.now !== null
      trial.usesClock ||= trial.readsClock
      trial.behavior += `${[...effects.sites]} ${effects.comparisons};`
    },
  }
}

/**
 * Masks a timestamp or a hash of one, which differs at every moment, but keeps a count of 0 or 1, which shows what
 * happened.
 */
export function blurNumbers(text: string): string {
  return text.replace(/[\w.:-]{2,}|[2-9]/g, (word) => (/\d/.test(word) && !/^:[01]$/.test(word) ? '#' : word))
}

/** Returns the next multiple of `GRAIN_MS`, which is strictly later than `time`. */
function roundUp(time: number): number {
  return (Math.floor(time / GRAIN_MS) + 1) * GRAIN_MS
}

function sortTimes(times: readonly number[]): number[] {
  return [...new Set(times)].sort((a, b) => a - b)
}
