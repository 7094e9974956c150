/**
 * Runs a statement until it ends, waits or pauses. To wait or to pause, it throws `SUSPEND`. A new `Execution` later
 * runs it again from the top, and skips whatever its `RunningStatement` says is done.
 */

import { type Choose, chooseOrdinary } from '../choices.ts'
import { fail } from '../simulatedServer.ts'
import type { Backend, Environment, Plan, Sequence, Table } from '../sql/plan.ts'
import type { Tuple } from '../sql/values/types.ts'
import { compareUuids, formatUuid } from '../sql/values/uuids.ts'
import { computeDeadline, fixTimestamp, readClock } from './clock.ts'
import { readVisible } from './snapshots.ts'
import type { Owned, PostgresState, Row, RunningStatement, Session, Wait } from './state.ts'
import type { Step } from './workingCopy.ts'

export const SUSPEND = Symbol('suspend')

export class Execution implements Backend, Owned {
  readonly state: PostgresState
  readonly running: RunningStatement
  readonly owner: string
  readonly depth: number
  readonly choose: Choose | null
  readonly environment: Environment
  private hasReadClock = false

  constructor(
    readonly step: Step,
    readonly session: Session,
    readonly plan: Plan,
  ) {
    this.state = step.state
    this.running = session.running!
    this.owner = session.owner
    this.depth = session.savepoints.length
    this.choose = step.choose
    const { parameters, results } = this.running
    this.environment = { parameters, results, tuples: [], backend: this }
  }

  listRows({ id }: Table): Row[] {
    return this.state.tables[id]!
  }

  /** Suspends the statement until the holder, which is the first argument, releases its lock. */
  waitFor({ owner, depth }: Owned, kind: Wait['kind'], resource = ''): never {
    const { lockTimeoutMs, statementTimeoutMs = Infinity } = this.session
    const limitMs = Math.min(lockTimeoutMs || Infinity, statementTimeoutMs)
    this.running.wait = {
      owner,
      depth,
      kind,
      resource,
      timesOutAt: limitMs < Infinity ? this.step.now + limitMs : null,
    }
    this.state.waiting = [...this.state.waiting, this.owner]
    return this.suspend()
  }

  suspend(): never {
    const { proposed, output, results } = this.running
    this.running.hasPaused = true
    // A poll that has only compared with the clock must leave no trace, or no two of its rounds would be alike.
    if (proposed !== null || output.length + Object.keys(results).length > 0) this.keepTimestamp()
    throw SUSPEND
  }

  /** Fixes `now()` if the statement has read it. Call this before a value that may depend on it outlives the step. */
  keepTimestamp(): void {
    if (this.hasReadClock) fixTimestamp(this.state, this.session)
  }

  scan(table: Table): readonly (Tuple | null)[] {
    return this.listRows(table).map((row) => readVisible(row, this.owner))
  }

  readClock(): number {
    this.hasReadClock = true
    // A later transaction may commit first, although its timestamp is higher.
    this.running.pausesBeforeRow ||= !this.session.isExplicit
    return readClock(this.step, this.session)
  }

  noteDeadline(inMs: number): void {
    if (inMs >= 0) this.step.deadlines.push(computeDeadline(this.readClock() + inMs))
  }

  drawSerial({ name, start, increment }: Sequence): number {
    if (this.session.isReadOnly) fail('25006', 'cannot execute nextval() in a read-only transaction')
    // A later transaction may commit first, although its serial number is higher.
    this.running.pausesBeforeRow = true
    const drawn = this.state.sequences[name]!
    this.state.sequences = { ...this.state.sequences, [name]: drawn + 1 }
    return start + drawn * increment
  }

  generateUuid(): string {
    const { generated, ranked } = this.state.uuids
    this.state.uuids = { generated: generated + 1, ranked }
    return formatUuid(generated + 1)
  }

  compareUuids(a: string, b: string): number {
    const ranked = [...this.state.uuids.ranked]
    this.state.uuids = { ...this.state.uuids, ranked }
    return compareUuids(a, b, ranked, this.choose ?? chooseOrdinary)
  }
}
