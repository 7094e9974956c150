/** Implements one thread's share of a parallel breadth-first search, which expands one level at a time. */

import type { Model } from '../../world/model.ts'
import type { AnyProperty } from '../../world/property.ts'
import { Row } from './rows.ts'
import { type RowMemory, rowMemory, SharedRows } from './sharedRows.ts'
import {
  type SharedValues,
  type ShareValues,
  SharingFailed,
  type ValueMemory,
  valueMemory,
} from './sharedValues.ts'
import type { Space } from './space.ts'

/** The memory shared by all threads of a search. */
export interface SearchMemory {
  readonly values: ValueMemory
  readonly rows: RowMemory
  /** Control words for the current level, indexed by `LENGTH` and the constants that follow it. */
  readonly level: Int32Array<SharedArrayBuffer>
  /** The rows of the level, in the order in which a sequential search would have found them. */
  readonly parents: Int32Array<SharedArrayBuffer>
  /** The number of successors of each row in `parents`. */
  readonly successors: Int32Array<SharedArrayBuffer>
  /**
   * Cached results, indexed by property and fold id. Each becomes `NO_FINDING` or `FINDING` once a thread
   * checks it.
   */
  readonly judged: readonly Uint8Array<SharedArrayBuffer>[]
}

/** Indexes into `level`: the number of rows, the number claimed so far, and the stop flag. */
export const [LENGTH, TAKEN, STOP] = [0, 1, 2]
/** Indexes into `level`: the first row truncated by a budget, and the first row in which a handler throws. */
export const [FIRST_CUT, FIRST_THROW] = [3, 4]
/** The index into `level` of the first quiescent row. */
export const FIRST_AT_REST = 5
/** The index into `level` of the `FaultSet` that all threads have tried, in any level. */
export const TRIED = 6
/**
 * The index of the first per-property word in `level`. For an `atRest` property, the word holds the first
 * quiescent row that violates the property. For other properties, it becomes 1 once a successor has produced
 * a finding.
 */
export const BY_PROPERTY = 7
/** Values in `judged`. Zero means that the fold has not been checked yet. */
const [NO_FINDING, FINDING] = [1, 2]
/** The sentinel for "no row". */
export const NONE = 2 ** 31 - 1

/** The maximum number of rows that a thread claims at once. */
const CHUNK = 32
/** Generous estimates of the space to reserve per row. The OS commits only the pages that are written. */
const VALUE_BYTES_PER_ROW = 512
const CELLS_PER_ROW = 128

/** Allocates shared memory for up to `rows` states. Throws `RangeError` if the allocation fails. */
export function searchMemory(rows: number, properties: number): SearchMemory {
  const integers = (length: number) => new Int32Array(new SharedArrayBuffer(4 * length))
  return {
    values: valueMemory(VALUE_BYTES_PER_ROW * rows),
    rows: rowMemory(rows, CELLS_PER_ROW * rows),
    level: integers(BY_PROPERTY + properties),
    parents: integers(rows),
    successors: integers(rows),
    judged: Array.from({ length: properties }, () => new Uint8Array(new SharedArrayBuffer(rows))),
  }
}

/** A range of positions within the current level. */
export interface RowRange {
  readonly first: number
  readonly end: number
}

/**
 * Returns the number of keys available per parent. A row's key encodes its parent and its position among that
 * parent's successors.
 */
export function strideOf(parents: number): number {
  return Math.floor((2 ** 32 - 2) / parents)
}

export class LevelExpander {
  readonly rows: SharedRows
  readonly values: SharedValues
  private readonly checksAtRest: boolean
  private readonly row: Row
  /** Like `SearchMemory.judged`. Each thread has its own fold ids for a property over states, and so its own cache. */
  private readonly judged: readonly (Uint8Array | number[])[]

  constructor(
    private readonly model: Model,
    private readonly space: Space,
    private readonly memory: SearchMemory,
    shareValues: ShareValues,
  ) {
    this.rows = new SharedRows(memory.rows)
    this.values = shareValues(memory.values, space.idsInRows)
    this.checksAtRest = model.properties.some(({ judge }) => judge.kind === 'atRest')
    this.row = new Row(space.fixed)
    this.judged = model.properties.map(({ readState }, p) => (readState ? [] : memory.judged[p]!))
  }

  /** Loads the values that other threads have interned. Must be called before expanding a new level. */
  catchUp(): void {
    this.values.catchUp()
    this.space.describeNew()
  }

  /** Claims a batch of rows and adds their successors. Returns false if no rows are left. */
  expandNext(): boolean {
    const taken = this.take()
    if (taken !== null) this.expandAll(taken)
    return taken !== null
  }

  /** Claims a batch of rows for this thread, or returns null if none are left. */
  take(): RowRange | null {
    const { level } = this.memory
    const length = level[LENGTH]!
    if (Atomics.load(level, STOP) !== 0) return null
    const size = Math.min(CHUNK, 1 + (length >> 6))
    const first = Atomics.add(level, TAKEN, size)
    return first < length ? { first, end: Math.min(first + size, length) } : null
  }

  /** Adds the successors of a batch that this thread has claimed. */
  expandAll({ first, end }: RowRange): void {
    const stride = strideOf(this.memory.level[LENGTH]!)
    for (let position = first; position < end; position++) this.expand(position, stride)
    Atomics.or(this.memory.level, TRIED, this.space.tried)
  }

  private expand(position: number, stride: number): void {
    const { space, rows, memory, row } = this
    const index = memory.parents[position]!
    rows.read(index, row)
    const isTruncated = space.isTruncated(row)
    if (isTruncated) atomicMin(memory.level, FIRST_CUT, position)
    let found = 0
    space.successors(row, (next, threw) => {
      if (found >= stride) throw new SharingFailed('a row has too many successors')
      if (rows.add(next, position * stride + ++found)) this.check(next)
      if (threw !== null) atomicMin(memory.level, FIRST_THROW, position)
    })
    memory.successors[position] = found
    if (this.checksAtRest && !isTruncated) this.checkAtRest(index, position)
  }

  /** Flags the properties for which a new row produces a finding. */
  private check(row: Row): void {
    const { judged } = this
    const { level } = this.memory
    this.model.properties.forEach((property, p) => {
      const { kind } = property.judge
      if ((kind !== 'always' && kind !== 'sometimes') || level[BY_PROPERTY + p] !== 0) return
      const fold = this.space.foldId(row, p)
      let found = judged[p]![fold]
      if (!found) {
        found = this.findingOf(property, p, fold) === null ? NO_FINDING : FINDING
        judged[p]![fold] = found
      }
      if (found === FINDING) Atomics.store(level, BY_PROPERTY + p, 1)
    })
  }

  /**
   * Returns the reason that a fold violates a property, or null if it doesn't. For a `sometimes` property,
   * returns `shown` if the fold is a witness, and null otherwise.
   */
  findingOf({ judge }: AnyProperty, p: number, fold: number): string | null {
    const value = this.space.fold(p, fold)
    if (judge.kind === 'sometimes') return judge.shown(value, this.model.cluster) ? 'shown' : null
    // The sequential search takes over, and reports the first such state.
    if (judge.undecided?.(value)) throw new SharingFailed('a property could not judge a state')
    return judge.kind === 'always' || judge.kind === 'atRest' ? judge.broken(value, this.model.cluster) : null
  }

  private checkAtRest(index: number, position: number): void {
    const { space, rows, memory, row } = this
    let moves = false
    space.faultFreeSuccessors(row, (next) => {
      moves ||= !rows.equals(index, next)
    })
    if (moves) return
    atomicMin(memory.level, FIRST_AT_REST, position)
    this.model.properties.forEach((property, p) => {
      if (property.judge.kind !== 'atRest') return
      if (this.findingOf(property, p, space.foldId(row, p)) !== null)
        atomicMin(memory.level, BY_PROPERTY + p, position)
    })
  }
}

function atomicMin(level: Int32Array, at: number, value: number): void {
  for (let known = level[at]!; value < known;) {
    const seen = Atomics.compareExchange(level, at, known, value)
    if (seen === known) return
    known = seen
  }
}
