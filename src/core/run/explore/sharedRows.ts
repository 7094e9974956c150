/** A lock-free set of rows in shared memory, for concurrent use by several threads. */
import { type Row, RowSet } from './rows.ts'

/**
 * The number of integers in a row's header. While a row's level is being built, `FROM` holds a key that
 * encodes the parent's position in the previous level and the row's position among the parent's successors.
 * Once the level is finished, `FROM` holds the parent's index. The key and the index share a field because a
 * fifth integer would cause more cache misses.
 */
const HEADER_SIZE = 4
const [LANE0, LANE1, CELLS, FROM] = [0, 1, 2, 3]

/** The indexes of the shared counters in `control`. */
const [ROWS, BLOCKS, FIRST] = [0, 1, 2]
/** The number of cells that a thread reserves at a time. */
const BLOCK = 1 << 16
/**
 * The escape marker. A value that is negative or at least this large is stored as the marker followed by two
 * 16-bit halves.
 */
const WIDE = 0xffff
/** The multiplier that mixes a fingerprint's second lane into the table index. */
const MIX = 0x27d4eb2f

export interface RowMemory {
  readonly control: Int32Array<SharedArrayBuffer>
  readonly heads: Int32Array<SharedArrayBuffer>
  readonly cells: Uint16Array<SharedArrayBuffer>
  readonly table: Int32Array<SharedArrayBuffer>
}

/** Allocates shared memory for the given numbers of rows and cells. The OS commits pages on first write. */
export function rowMemory(rows: number, cells: number): RowMemory {
  const integers = (length: number) => new Int32Array(new SharedArrayBuffer(4 * length))
  return {
    control: integers(3),
    heads: integers(HEADER_SIZE * rows),
    cells: new Uint16Array(new SharedArrayBuffer(2 * cells)),
    table: integers(2 ** Math.ceil(Math.log2(2 * rows))),
  }
}

export class SharedRows {
  /** This thread's write position, within a block that ends at `end`. */
  private at = 0
  private end = 0
  /** A row that this thread wrote but that turned out to be a duplicate, or -1. The next write reuses it. */
  private spare = -1

  constructor(private readonly memory: RowMemory) {}

  /** The number of allocated rows, a few of which may be unused. */
  get size(): number {
    return Atomics.load(this.memory.control, ROWS)
  }

  get bytes(): number {
    const { control, table } = this.memory
    return table.byteLength + this.size * HEADER_SIZE * 4 + Atomics.load(control, BLOCKS) * BLOCK * 2
  }

  /** Whether the running threads might run out of space. */
  get isNearlyFull(): boolean {
    const { control, heads, cells } = this.memory
    return (
      this.size > heads.length / HEADER_SIZE - BLOCK ||
      (Atomics.load(control, BLOCKS) + 64) * BLOCK > cells.length
    )
  }

  /**
   * Starts a level and returns the index of its first row. Must be called before any thread adds rows to the
   * level.
   */
  beginLevel(): number {
    const first = this.size
    this.memory.control[FIRST] = first
    return first
  }

  /** Adds a row and returns true. If it is already present, keeps the lower key and returns false. */
  add(row: Row, key: number): boolean {
    const { control, heads, table } = this.memory
    const { lane0, lane1 } = row
    const mask = table.length - 1
    for (let bucket = (lane0 ^ Math.imul(lane1, MIX)) & mask; ; bucket = (bucket + 1) & mask) {
      // Use a plain read, because `Atomics.load` would dominate the cost. This is safe because
      // `compareExchange` below detects a stale 0, and nonzero entries never change.
      let entry = table[bucket]!
      if (entry === 0) {
        const written = this.write(row, key)
        // The row is written before its entry is published, and readers reach it only through the entry.
        entry = Atomics.compareExchange(table, bucket, 0, written + 1)
        if (entry === 0) {
          this.spare = -1
          return true
        }
      }
      const head = (entry - 1) * HEADER_SIZE
      if (heads[head + LANE0] === lane0 && heads[head + LANE1] === lane1) {
        if (entry > control[FIRST]!) this.lowerKey(head + FROM, key)
        return false
      }
    }
  }

  read(index: number, into: Row): Row {
    const { heads, cells } = this.memory
    const head = index * HEADER_SIZE
    let at = heads[head + CELLS]! >>> 0
    const next = (): number => {
      const half = cells[at++]!
      if (half !== WIDE) return half
      at += 2
      return cells[at - 2]! | (cells[at - 1]! << 16)
    }
    const length = next()
    into.makeRoom(length)
    into.length = length
    into.lane0 = heads[head + LANE0]!
    into.lane1 = heads[head + LANE1]!
    for (let i = 0; i < length; i++) into.cells[i] = next()
    return into
  }

  /** Returns whether row `index` has the same fingerprint as `row`. */
  equals(index: number, row: Row): boolean {
    const head = index * HEADER_SIZE
    const { heads } = this.memory
    return heads[head + LANE0] === row.lane0 && heads[head + LANE1] === row.lane1
  }

  /**
   * Returns the rows from index `first` on, in the order in which a sequential search would find them.
   * `stride` is the number of keys per parent.
   */
  inOrder(first: number, parents: number, stride: number): Int32Array {
    const { heads } = this.memory
    const keyOf = (index: number): number => heads[index * HEADER_SIZE + FROM]! >>> 0
    const starts = new Int32Array(parents + 1)
    const end = this.size
    for (let index = first; index < end; index++) {
      const key = keyOf(index)
      if (key > 0) starts[Math.floor((key - 1) / stride) + 1]!++
    }
    for (let parent = 0; parent < parents; parent++) starts[parent + 1]! += starts[parent]!
    const ordered = new Int32Array(starts[parents]!)
    const filled = starts.slice(0, parents)
    for (let index = first; index < end; index++) {
      const key = keyOf(index)
      if (key === 0) continue
      const parent = Math.floor((key - 1) / stride)
      let at = filled[parent]!++
      // Insertion sort is enough, because a row has few successors.
      while (at > starts[parent]! && keyOf(ordered[at - 1]!) > key) ordered[at] = ordered[--at]!
      ordered[at] = index
    }
    return ordered
  }

  /** Returns the position of a row's parent in the previous level. */
  parentOf(index: number, stride: number): number {
    return Math.floor(((this.memory.heads[index * HEADER_SIZE + FROM]! >>> 0) - 1) / stride)
  }

  /** Returns the parent of a row in a finished level, or -1 for an initial state. */
  parent(index: number): number {
    return this.memory.heads[index * HEADER_SIZE + FROM]!
  }

  /** Replaces a row's key with its parent's index once its level is complete. */
  finish(index: number, parent: number): void {
    this.memory.heads[index * HEADER_SIZE + FROM] = parent
  }

  /** Marks this thread's unused row so that it is excluded from the next level. */
  dropSpare(): void {
    if (this.spare >= 0) this.memory.heads[this.spare * HEADER_SIZE + FROM] = 0
    this.spare = -1
  }

  /** Copies the rows into a `RowSet` in the given order, translating their parent indexes. */
  toRowSet(ordered: readonly Int32Array[], row: Row): RowSet {
    const { heads } = this.memory
    const newIndexes = new Int32Array(this.size)
    const rows = new RowSet(false)
    for (const level of ordered)
      for (const index of level) {
        const parent = heads[index * HEADER_SIZE + FROM]!
        newIndexes[index] = rows.add(this.read(index, row), parent < 0 ? parent : newIndexes[parent]!)
      }
    return rows
  }

  private lowerKey(at: number, key: number): void {
    const { heads } = this.memory
    // The key only decreases, so a stale read is at worst too high, which `compareExchange` detects.
    for (let known = heads[at]!; key < known >>> 0;) {
      const seen = Atomics.compareExchange(heads, at, known, key | 0)
      if (seen === known) return
      known = seen
    }
  }

  private write(row: Row, key: number): number {
    const { control, heads, cells } = this.memory
    if (this.spare >= 0) {
      // If the spare already holds this row, only the key needs updating.
      const head = this.spare * HEADER_SIZE
      if (heads[head + LANE0] === row.lane0 && heads[head + LANE1] === row.lane1) {
        heads[head + FROM] = key
        return this.spare
      }
      this.at = heads[head + CELLS]! >>> 0
    } else this.spare = Atomics.add(control, ROWS, 1)
    if (this.at + 3 * row.length + 3 > this.end) {
      this.at = Atomics.add(control, BLOCKS, 1) * BLOCK
      this.end = this.at + BLOCK
    }
    const head = this.spare * HEADER_SIZE
    heads[head + LANE0] = row.lane0
    heads[head + LANE1] = row.lane1
    heads[head + CELLS] = this.at | 0
    heads[head + FROM] = key
    const push = (value: number): void => {
      if (value >= 0 && value < WIDE) {
        cells[this.at++] = value
        return
      }
      cells[this.at++] = WIDE
      cells[this.at++] = value & 0xffff
      cells[this.at++] = value >>> 16
    }
    push(row.length)
    for (let i = 0; i < row.length; i++) push(row.cells[i]!)
    return this.spare
  }
}
