/**
 * The clock begins at midnight on 1 January, but a bug may need a request to start late in the evening, on the 31st, or a
 * week after another one. So we let the waiting requests run at sample dates, one after another, and offer a start at each
 * date at which they or the invariants do something new. A request starts only once, so this adds no endless series of waits.
 */
import { type CalendarUnit, EPOCH } from '../process/program.ts'
import { InvariantEvaluator } from '../search/invariants.ts'
import { listSuccessors } from './applyMove.ts'
import type { AppModel } from './appModel.ts'
import { blurNumbers, type DeadlineFinder, isTimeless } from './deadlines.ts'
import { findNextTimer, listSteps } from './processMoves.ts'
import type { AppState, Move, Observer } from './state.ts'

const [MINUTE_MS, HOUR_MS, DAY_MS] = [60_000, 3_600_000, 86_400_000]
const MAX_STEPS = 200

const count = (length: number): number[] => Array.from({ length }, (_, i) => i + 1)

/** For each unit that the code looks at, the times to try after `now`. Both are in milliseconds since 1970. */
const SAMPLES: { readonly [unit in CalendarUnit]: (now: Date) => number[] } = {
  minute: (now) => count(59).map((n) => now.getTime() + n * MINUTE_MS),
  hour: (now) => count(24).map((n) => now.getTime() + n * HOUR_MS),
  day: (now) => count(7).map((n) => now.getTime() + n * DAY_MS),
  month: (now) => {
    const [year, month, sinceMidnight] = [now.getUTCFullYear(), now.getUTCMonth(), now.getTime() % DAY_MS]
    return [
      ...count(31).map((n) => now.getTime() + n * DAY_MS),
      // The last day of each month, through the next leap day, and the same day of each month.
      ...count(27).map((n) => Date.UTC(year, month + n, 0) + sinceMidnight),
      ...count(12).map((n) => Date.UTC(year, month + n, now.getUTCDate()) + sinceMidnight),
    ]
  },
}

/** The further times to try if the code looks at two units. */
const COMBINATIONS: readonly (readonly [CalendarUnit, CalendarUnit, (now: Date) => number[]])[] = [
  ['hour', 'minute', (now) => count(24 * 4).map((n) => now.getTime() + n * 15 * MINUTE_MS)],
  ['day', 'hour', (now) => count(7 * 24).map((n) => now.getTime() + n * HOUR_MS)],
  [
    'month',
    'hour',
    (now) => count(48).map((n) => Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + 2, 0, n)),
  ],
]

export class CalendarStarts {
  private readonly evaluator: InvariantEvaluator

  constructor(
    private readonly model: AppModel,
    private readonly deadlines: DeadlineFinder,
  ) {
    this.evaluator = new InvariantEvaluator(model)
  }

  /** Call it only for a state in which nothing is under way, so that time can pass without a pause. */
  list(state: AppState): Move[] {
    const { check, empty, observables } = this.model
    const { facts } = state
    // The window of `startWithinMs` moves as a whole, which would leave behind the times that are already stored.
    const mayMove =
      check.startWithinMs === null ||
      (facts.waiting.length === check.requests.length &&
        isTimeless(this.model, state) &&
        state.now === empty.now)
    if (!mayMove || observables.has('storedTimes')) return []
    return facts.waiting.flatMap((request) => {
      if (!this.deadlines.forecastRequest(state, request).readsClock) return []
      const startAt = (at: number): Move => ({
        kind: 'start',
        request,
        at,
        isDated: true,
        ...(check.startWithinMs !== null && { facts: facts.with('beganAt', at) }),
      })
      return this.listNewTimes(state, startAt).map(startAt)
    })
  }

  private listNewTimes(state: AppState, startAt: (at: number) => Move): number[] {
    const units = new Set<CalendarUnit>()
    const seen = new Set([this.runInTurn(state, startAt(state.now), units)])
    const isNew = (at: number): boolean =>
      seen.size < seen.add(this.runInTurn(state, startAt(at), units)).size
    const now = new Date(EPOCH + state.now)
    // Every unit of the calendar ends in the last millisecond of a year.
    const yearEnd = Date.UTC(now.getUTCFullYear() + 1, 0) - 1
    const times = [yearEnd - EPOCH].filter(isNew)
    // The loop also visits the units that a later date brings to light.
    for (const unit of units)
      times.push(
        ...SAMPLES[unit](now)
          .map((time) => time - EPOCH)
          .filter(isNew),
      )
    for (const [coarse, fine, list] of COMBINATIONS)
      if (units.has(coarse) && units.has(fine))
        times.push(
          ...list(now)
            .map((time) => time - EPOCH)
            .filter(isNew),
        )
    return times
  }

  /**
   * Runs the waiting requests one at a time, without the workers, and describes what they and the invariants do. It follows
   * the code's own choices, but not those of the servers.
   */
  private runInTurn(from: AppState, first: Move, units: Set<CalendarUnit>): string {
    const { model } = this
    let behavior = ''
    const observer: Observer = {
      ran({ effects }) {
        behavior += `${[...effects.sites]} ${effects.comparisons};`
        for (const unit of effects.calendarUnits) units.add(unit)
      },
      answered(_channel, reply) {
        behavior += blurNumbers(reply)
      },
    }
    let steps = 0
    const follow = (state: AppState, move: Move | undefined): void => {
      if (state.problem !== null) behavior += state.problem.message
      else if (move === undefined || ++steps > MAX_STEPS)
        behavior += this.evaluator.describeBranches(state, observer)
      else
        for (const [i, next] of listSuccessors({ model, observer, isTrial: false }, state, move).entries())
          if (i === 0 || next.unusual.every((label) => label === 'random'))
            follow(next, this.findNextMove(next))
    }
    follow(from, first)
    return behavior
  }

  private findNextMove(state: AppState): Move | undefined {
    const { model } = this
    const running = state.processes.filter(({ snapshot }) => !model.workers.includes(snapshot.slot))
    const [step] = running.flatMap((process) => listSteps(model, state, process))
    const [timer] = running.flatMap((process) => findNextTimer(process) ?? []).sort((a, b) => a.at - b.at)
    const [request] = state.facts.waiting
    return step ?? timer ?? (request === undefined ? undefined : { kind: 'start', request })
  }
}
