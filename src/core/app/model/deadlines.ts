/**
 * Finds the times that are worth moving the clock to. A server knows its own, such as a TTL. The code may compare times in
 * any way, so we run each actor alone at later times, and bisect to the moment at which it behaves differently.
 */

import { isSameList } from '../../base/collections.ts'
import { findProcessFor } from './actors.ts'
import { applyMove } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { Draft } from './draft.ts'
import { findNextTimer, identifySolo, listSoloMoves } from './processMoves.ts'
import type { AppState, Move, Observer } from './state.ts'

/** Deadlines are rounded up to a multiple of this. So little time may also pass in the middle of a request. */
export const GRAIN_MS = 50

const HOUR_MS = 3_600_000
/** A condition may hold only for a while, so we try several distances. */
const DISTANCES_MS = [2150, 95_150, 2.3 * HOUR_MS, 9613 * HOUR_MS]
const DISTANT_MS = 400 * 24 * HOUR_MS
const MAX_DEADLINES = 8
const MAX_STEPS = 60
const MAX_SLEEPS = 2
const USES_CLOCK = /now\s*\(|current_timestamp|\bP?(?:TTL|EXPIREAT)\b|"\$":"date"/i
/** Finds a time among a server's initial data. */
const HAS_DEADLINE = /\binterval\b|\d{10}|\d{4}-\d\d-\d\d/i

interface Trial {
  /** The lines that ran, the results of comparisons, and the replies without their numbers. */
  behavior: string
  usesClock: boolean
  hints: number[]
  /** How long after its start each sleep ends. A loop's sleeps are all alike, so they are left out. */
  wakesAfterMs: number[]
  /** How long after its start each deadline that it sets on a server falls. */
  expiresAfterMs: number[]
}

/** How one actor's future depends on the time. */
interface Outlook {
  readonly deadlines: readonly number[]
  /** It reads the clock, but has no deadline. An invariant may still compare the times that it stores. */
  readonly isOpenEnded: boolean
  readonly wakesAfterMs: readonly number[]
  readonly expiresAfterMs: readonly number[]
}

export class DeadlineFinder {
  readonly known = new Map<string, Outlook>()
  /** Set if some deadlines were left out. */
  isPartial = false
  /** Most deadlines have been found before, from another state. */
  private readonly found = new Set<number>()

  constructor(private readonly model: AppModel) {}

  /** Returns the first time after each deadline, in ascending order. */
  list(state: AppState): number[] {
    const { model } = this
    if (!model.isTimed) return []
    return sortTimes([
      ...state.servers.flatMap((server, i) =>
        model.servers[i]!.getMoment(server, state.now).deadlines.map(roundUp),
      ),
      ...this.listOutlooks(state).flatMap(({ deadlines }) => deadlines),
    ])
  }

  listPauseEnds(state: AppState): number[] {
    const dues = state.processes.flatMap(({ statuses }) => statuses.filter((due) => typeof due === 'number'))
    const distant = this.listOutlooks(state).some(({ isOpenEnded }) => isOpenEnded)
      ? [DISTANT_MS * (Math.floor(state.now / DISTANT_MS) + 1)]
      : []
    return [...new Set([...this.list(state), ...dues, ...distant])].filter((time) => time > state.now)
  }

  /** Returns the next time, apart from a deadline, at which a request might fare differently if it started then. */
  findNextStart(state: AppState, deadlines: readonly number[]): number {
    // Until a time has been stored somewhere, one moment is as good as another.
    const isTimeless =
      isSameList(state.servers, this.model.empty.servers) &&
      !this.model.app.servers.some(({ settings }) => HAS_DEADLINE.test(settings))
    const wakes = this.listWakes(state)
    // Either a deadline falls into one of the request's sleeps, or its own falls just after another request wakes.
    const times = this.listWaiting(state).flatMap(({ wakesAfterMs, expiresAfterMs, isOpenEnded }) => [
      ...deadlines.flatMap((deadline) => wakesAfterMs.map((ms) => deadline - ms)),
      ...wakes.flatMap((wake) => expiresAfterMs.map((ms) => wake + 1 - ms)),
      ...(isOpenEnded && !isTimeless ? [DISTANT_MS] : []),
    ])
    return Math.min(...times.filter((time) => time > state.now))
  }

  /** Returns the times at which the sleeping processes will wake from this sleep and the next ones. */
  private listWakes(state: AppState): number[] {
    return state.processes.flatMap((process) => {
      const timer = findNextTimer(process)
      if (timer === null) return []
      const [first = 0, ...later] = this.getOutlook(state, process.snapshot.name, null).wakesAfterMs
      return [timer.at, ...later.map((ms) => timer.at + ms - first)]
    })
  }

  private listOutlooks(state: AppState): Outlook[] {
    const running = state.processes.map(({ snapshot }) => this.getOutlook(state, snapshot.name, null))
    return [...running, ...this.listWaiting(state)]
  }

  private listWaiting(state: AppState): Outlook[] {
    const draft = new Draft({ model: this.model, observer: {}, isTrial: true }, state)
    return state.facts.waiting.map((request) =>
      this.getOutlook(state, findProcessFor(draft, request).snapshot.name, request),
    )
  }

  private getOutlook(state: AppState, name: string, request: string | null): Outlook {
    const key = `${request} ${identifySolo(state, name)}`
    let outlook = this.known.get(key)
    if (outlook === undefined) {
      const tryAt = (time: number): Trial => runTrial(this.model, state, name, request, time)
      const trial = tryAt(state.now)
      const deadlines = trial.usesClock ? this.search(state.now, trial, tryAt) : []
      outlook = {
        deadlines,
        isOpenEnded: trial.usesClock && deadlines.length === 0,
        wakesAfterMs: trial.wakesAfterMs,
        expiresAfterMs: trial.expiresAfterMs,
      }
      this.known.set(key, outlook)
    }
    return outlook
  }

  private search(now: number, { behavior, hints }: Trial, tryAt: (time: number) => Trial): number[] {
    const deadlines: number[] = []
    let earlier = { time: now, behavior }
    for (const later of sortTimes([...hints, ...DISTANCES_MS.map((ms) => now + ms)].map(roundUp))) {
      for (const last = tryAt(later).behavior; earlier.behavior !== last; ) {
        this.isPartial ||= deadlines.length === MAX_DEADLINES
        if (deadlines.length === MAX_DEADLINES) return deadlines
        const time = this.bisect(earlier.time, later, (middle) => tryAt(middle).behavior === earlier.behavior)
        deadlines.push(time)
        earlier = { time, behavior: tryAt(time).behavior }
      }
      earlier.time = later
    }
    return deadlines
  }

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

function runTrial(
  model: AppModel,
  from: AppState,
  name: string,
  request: string | null,
  time: number,
): Trial {
  const trial: Trial = { behavior: '', usesClock: false, hints: [], wakesAfterMs: [], expiresAfterMs: [] }
  const observer: Observer = {
    sent({ command }) {
      trial.usesClock ||= USES_CLOCK.test(command)
    },
    stepped(server, before, after, hints) {
      trial.hints.push(...hints)
      const [earlier, later] = [before, after].map(
        (one) => model.servers[server]!.getMoment(one, time).deadlines,
      )
      for (const deadline of later!.filter((one) => !earlier!.includes(one)))
        trial.expiresAfterMs.push((trial.wakesAfterMs.at(-1) ?? 0) + deadline - time)
    },
    answered(_channel, reply) {
      trial.usesClock ||= USES_CLOCK.test(reply)
      trial.behavior += blurNumbers(reply)
    },
    ran({ to, effects }, settled) {
      if (settled?.kind === 'timeout' && !to.isLooping)
        trial.wakesAfterMs.push((trial.wakesAfterMs.at(-1) ?? 0) + settled.ms)
      trial.usesClock ||= effects.now !== null
      trial.behavior += `${[...effects.sites]} ${effects.comparisons};`
    },
    finished({ result }) {
      trial.behavior += blurNumbers(result)
    },
  }
  const context = { model, observer, isTrial: true }
  let state = applyMove(context, from, { kind: 'wait', at: time })
  let move: Move | undefined =
    request === null ? listSoloMoves(model, state, name)[0] : { kind: 'start', request }
  for (let steps = 0, sleeps = 0; move !== undefined && steps < MAX_STEPS && sleeps <= MAX_SLEEPS; steps++) {
    state = applyMove(context, state, move)
    move = state.problem === null ? listSoloMoves(model, state, name)[0] : undefined
    if (move?.kind === 'fire') sleeps++
  }
  return trial
}

/** A timestamp or a hash of one differs at every moment, whereas a count of 0 or 1 tells what has happened. */
function blurNumbers(text: string): string {
  return text.replace(/[\w.:-]{2,}|[2-9]/g, (word) => (/\d/.test(word) && !/^:[01]$/.test(word) ? '#' : word))
}

function roundUp(time: number): number {
  return (Math.floor(time / GRAIN_MS) + 1) * GRAIN_MS
}

function sortTimes(times: readonly number[]): number[] {
  return [...new Set(times)].sort((a, b) => a - b)
}
