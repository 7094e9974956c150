/**
 * Describes stored times without the clock's pace and its number of readings. A time is a millisecond of the simulation
 * and a reading. If distinct milliseconds are far enough apart, either pace orders two times by those, and then by their
 * readings. So a time needs only its distance from now, and its place among the readings that it may be compared with.
 */
import { sortDeadlines } from '../simulatedServer.ts'
import type { Column } from '../sql/plan.ts'
import { predictTimestamp, splitTimestamp } from './clock.ts'
import { listLockTimeouts, listStoredTimes } from './observe.ts'
import type { PostgresState, Session } from './state.ts'
import type { Database } from './workingCopy.ts'

/**
 * Each reading moves a fast clock on by a millisecond. So the pace may decide the order of two times if they are closer
 * than the number of readings since the older one, plus this margin for the readings of one step.
 */
const MIN_GAP_MS = 20

/** `finish` replaces `order` with a rank. */
type Place = [distance: number | 'past', order: number]

export class TimeSummary {
  /** The transactions that may still compare or store their `now()`. */
  private readonly readers: readonly Session[]
  /** The times that lie before every `now()` to come, by column. Only those that are sorted keep anything. */
  private readonly past = new Map<Column, Place[]>()
  private readonly recent: Place[] = []
  /** The readings with which a recent time may be compared. */
  private readonly pivots = new Set<number>()
  private readonly instants = new Set<number>()
  private oldestReading = Infinity

  constructor(
    private readonly database: Database,
    private readonly state: PostgresState,
    private readonly now: number,
  ) {
    const { use } = database
    this.readers = state.sessions.filter(({ isExplicit, running }) =>
      isExplicit
        ? use.flags.has('transactionTime')
        : running !== null && !running.isFinished && use.statements.get(running.text)!.seesClock,
    )
  }

  describe(column: Column, time: number): unknown {
    const { state, now } = this
    const { use } = this.database
    const { ms, reading } = splitTimestamp(state.clock, time)
    if (!use.isCompared(column)) return isDeadline(ms, now) ? ms - now : 0
    if (use.flags.has('clock')) return time
    const offsets = [...(use.offsets.get(column) ?? [0])]
    const last = Math.max(...offsets)
    const isPast =
      ms + last <= now &&
      this.readers.every((reader) => time + last < predictTimestamp(state.clock, reader)) &&
      !(use.sorted.has(column) && use.backdated.has(column))
    if (isPast) return use.sorted.has(column) ? this.addPast(column, time) : 0
    for (const offset of offsets) this.instants.add(ms + offset)
    this.oldestReading = Math.min(this.oldestReading, reading)
    if (use.sorted.has(column)) this.pivots.add(reading)
    // A transaction that begins in a later millisecond also has a later reading.
    else if (ms + Math.min(...offsets) > now) return ms - now
    return this.addRecent(ms, reading)
  }

  describeStart(session: Session): { beganAt?: null; timestamp?: Place | null } {
    const { clock } = this.state
    if (this.database.use.flags.has('clock')) return {}
    if (!this.readers.includes(session)) return { beganAt: null, timestamp: null }
    const { ms, reading } = splitTimestamp(clock, predictTimestamp(clock, session))
    this.pivots.add(reading)
    return { beganAt: null, timestamp: this.addRecent(ms, reading) }
  }

  /** Call this after every time has been described. */
  finish(): void {
    for (const places of this.past.values()) rank(places, new Set(places.map(([, time]) => time)))
    rank(this.recent, this.pivots)
    const others = [this.now, ...this.readers.map(({ beganAt }) => beganAt), ...this.instants]
    const gapMs = MIN_GAP_MS + this.state.clock.readings - this.oldestReading
    for (const instant of this.instants)
      if (others.some((other) => other !== instant && Math.abs(other - instant) < gapMs))
        this.database.use.exposeClock()
  }

  private addPast(column: Column, time: number): Place {
    const place: Place = ['past', time]
    this.past.set(column, [...(this.past.get(column) ?? []), place])
    return place
  }

  private addRecent(ms: number, reading: number): Place {
    const place: Place = [ms - this.now, reading]
    this.recent.push(place)
    return place
  }
}

/** A rank is odd at a pivot, and even between two. */
function rank(places: readonly Place[], pivots: ReadonlySet<number>): void {
  for (const place of places) {
    const [, order] = place
    place[1] = 2 * [...pivots].filter((pivot) => pivot < order).length + Number(pivots.has(order))
  }
}

/** A time that nothing compares is still a deadline, unless it is only a rounded `now()`. */
function isDeadline(ms: number, now: number): boolean {
  return ms - now >= MIN_GAP_MS
}

/** Returns the last millisecond before each stored time falls due. `offsets` is as in `DataUse`, but by label. */
export function listDueTimes(
  { catalog, use }: Database,
  state: PostgresState,
  now: number,
  offsets: ReadonlyMap<string, readonly number[]>,
): number[] {
  const dues = listStoredTimes(catalog, state).flatMap(({ column, time }) => {
    const { ms } = splitTimestamp(state.clock, time)
    return offsets.get(use.label(column))?.map((offset) => ms + offset) ?? (isDeadline(ms, now) ? ms : [])
  })
  return [...sortDeadlines(dues, now).map((ms) => ms - 1), ...sortDeadlines(listLockTimeouts(state), now)]
}
