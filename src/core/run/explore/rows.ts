/** Stores millions of integer rows in chunked typed arrays, indexed by a hash table of fingerprints. */
import { laneSalts, laneShare } from '../../base/state/fingerprint.ts'

/** The multiplier that mixes a fingerprint's second lane into the table index. */
const MIX = 0x27d4eb2f

const CHUNK_BITS = 20
const CHUNK = 1 << CHUNK_BITS
/** The initial size of the first chunk. Most searches are small, so it grows to full size only on demand. */
const FIRST_CHUNK = 1 << 10

/** A growable list of 32-bit integers. Only the first chunk is ever copied. */
export class Integers {
  private readonly chunks: Int32Array[] = []
  length = 0

  get(index: number): number {
    return this.chunks[index >>> CHUNK_BITS]![index & (CHUNK - 1)]!
  }

  push(value: number): void {
    const { length } = this
    const at = length & (CHUNK - 1)
    let chunk = this.chunks[length >>> CHUNK_BITS]
    if (chunk === undefined || at === chunk.length) chunk = growChunks(this.chunks, Int32Array, chunk)
    chunk[at] = value
    this.length = length + 1
  }

  get bytes(): number {
    return bytesOf(this.chunks)
  }
}

/** Makes room for more elements by enlarging `small` (the first chunk) if given, or by adding a chunk. */
function growChunks<T extends Int32Array | Uint16Array>(
  chunks: T[],
  kind: new (length: number) => T,
  small?: T,
): T {
  if (small === undefined) {
    const another = new kind(chunks.length === 0 ? FIRST_CHUNK : CHUNK)
    chunks.push(another)
    return another
  }
  // Grow by a factor of four to leave fewer dead buffers for the garbage collector.
  const first = new kind(4 * small.length)
  first.set(small)
  chunks[0] = first
  return first
}

function bytesOf(chunks: readonly (Int32Array | Uint16Array)[]): number {
  const [first] = chunks
  return first === undefined ? 0 : chunks.length * first.byteLength
}

/**
 * The escape marker. A value that is negative or at least this large is stored as the marker followed by two
 * 16-bit halves.
 */
const WIDE = 0xffff

/**
 * A list of 32-bit integers that stores small values in 16 bits. Most ids are small, so this halves memory
 * use.
 */
class CompactIntegers {
  private readonly chunks: Uint16Array[] = []
  length = 0
  /** The position of the next `read`. */
  at = 0

  push(value: number): void {
    if (value >= 0 && value < WIDE) return this.pushHalf(value)
    this.pushHalf(WIDE)
    this.pushHalf(value & 0xffff)
    this.pushHalf(value >>> 16)
  }

  read(): number {
    const half = this.half()
    if (half !== WIDE) return half
    const low = this.half()
    return low | (this.half() << 16)
  }

  /** Appends the first `count` values. This is faster than pushing them one by one. */
  pushAll(values: Int32Array, count: number): void {
    const at = this.length & (CHUNK - 1)
    const chunk = this.chunks[this.length >>> CHUNK_BITS]
    let i = 0
    if (chunk !== undefined && at + count <= chunk.length) {
      for (; i < count; i++) {
        const value = values[i]!
        if (value < 0 || value >= WIDE) break
        chunk[at + i] = value
      }
      this.length += i
    }
    for (; i < count; i++) this.push(values[i]!)
  }

  /** Reads `count` values into the start of `into`. This is faster than reading them one by one. */
  readAll(into: Int32Array, count: number): void {
    const at = this.at & (CHUNK - 1)
    const chunk = this.chunks[this.at >>> CHUNK_BITS]
    let i = 0
    if (chunk !== undefined && at + count <= chunk.length) {
      for (; i < count; i++) {
        const half = chunk[at + i]!
        if (half === WIDE) break
        into[i] = half
      }
      this.at += i
    }
    for (; i < count; i++) into[i] = this.read()
  }

  get bytes(): number {
    return bytesOf(this.chunks)
  }

  private half(): number {
    const { at } = this
    this.at = at + 1
    return this.chunks[at >>> CHUNK_BITS]![at & (CHUNK - 1)]!
  }

  private pushHalf(value: number): void {
    const { length } = this
    const at = length & (CHUNK - 1)
    let chunk = this.chunks[length >>> CHUNK_BITS]
    if (chunk === undefined || at === chunk.length) chunk = growChunks(this.chunks, Uint16Array, chunk)
    chunk[at] = value
    this.length = length + 1
  }
}

/**
 * A mutable row. The first `fixed` integers are positional, and the rest form a multiset (the messages in
 * flight) in canonical order. The fingerprint is a sum of per-element hashes, so it is updated incrementally,
 * in time independent of the row's length.
 */
export class Row {
  /** The backing array, of which the first `length` cells are in use. Modify it only through the methods. */
  cells = new Int32Array(64)
  length = 0
  lane0 = 0
  lane1 = 0
  private readonly salts0: Int32Array
  private readonly salts1: Int32Array

  constructor(readonly fixed: number) {
    this.salts0 = laneSalts(0, fixed + 1)
    this.salts1 = laneSalts(1, fixed + 1)
  }

  /** Replaces an element of the fixed part. */
  set(position: number, id: number): void {
    const old = this.cells[position]!
    if (old === id) return
    this.cells[position] = id
    const salt0 = this.salts0[position]!
    const salt1 = this.salts1[position]!
    this.lane0 = (this.lane0 - laneShare(0, old, salt0) + laneShare(0, id, salt0)) | 0
    this.lane1 = (this.lane1 - laneShare(1, old, salt1) + laneShare(1, id, salt1)) | 0
  }

  /** Inserts an element into the multiset part, before position `at`. */
  insert(at: number, id: number): void {
    this.makeRoom(this.length + 1)
    const { cells } = this
    for (let i = this.length++; i > at; i--) cells[i] = cells[i - 1]!
    cells[at] = id
    this.lane0 = (this.lane0 + laneShare(0, id, this.salts0[this.fixed]!)) | 0
    this.lane1 = (this.lane1 + laneShare(1, id, this.salts1[this.fixed]!)) | 0
  }

  /** Removes the element at position `at` from the multiset part. */
  remove(at: number): void {
    const { cells } = this
    const id = cells[at]!
    const last = --this.length
    for (let i = at; i < last; i++) cells[i] = cells[i + 1]!
    this.lane0 = (this.lane0 - laneShare(0, id, this.salts0[this.fixed]!)) | 0
    this.lane1 = (this.lane1 - laneShare(1, id, this.salts1[this.fixed]!)) | 0
  }

  /** Overwrites this row with a copy of `other`. */
  copy(other: Row): void {
    const { length } = other
    this.makeRoom(length)
    const to = this.cells
    const from = other.cells
    // Rows are short, so a loop is faster than `TypedArray.set`.
    for (let i = 0; i < length; i++) to[i] = from[i]!
    this.length = length
    this.lane0 = other.lane0
    this.lane1 = other.lane1
  }

  /** Overwrites this row with `ids`. */
  fill(ids: readonly number[]): void {
    this.makeRoom(ids.length)
    this.length = ids.length
    this.lane0 = 0
    this.lane1 = 0
    for (let i = 0; i < ids.length; i++) {
      const id = ids[i]!
      const position = Math.min(i, this.fixed)
      this.cells[i] = id
      this.lane0 = (this.lane0 + laneShare(0, id, this.salts0[position]!)) | 0
      this.lane1 = (this.lane1 + laneShare(1, id, this.salts1[position]!)) | 0
    }
  }

  makeRoom(length: number): void {
    if (length <= this.cells.length) return
    const cells = new Int32Array(length * 2)
    cells.set(this.cells)
    this.cells = cells
  }
}

/**
 * The number of integers in a row's header: two fingerprint lanes, the cell offset and the parent. A header
 * fits in a cache line.
 */
const HEADER_SIZE = 4

/** Cell offsets must fit in 32 bits. */
const MAX_CELLS = 2 ** 32 - CHUNK
/** Row indexes and header offsets must also fit in 32 bits. */
const MAX_ROWS = 2 ** 29

/**
 * A set of rows. Two rows count as equal if their 64-bit fingerprints are equal. In exact mode, their
 * contents are compared as well.
 */
export class RowSet {
  private readonly cells = new CompactIntegers()
  private readonly headers = new Integers()
  /**
   * The bits of an entry that would address a bucket hold a row's index plus one. The bits above them come from
   * the row's second lane, so that most mismatches are detected without a cache miss on the header.
   */
  private table = new Int32Array(1 << 12)
  size = 0
  /** Whether the last `add` inserted a new row. */
  isNew = false
  /** The number of distinct rows found to share a fingerprint. Counted only in exact mode. */
  collisions = 0

  constructor(private readonly exact: boolean) {}

  /**
   * Adds a row unless it is already present, sets `isNew`, and returns the row's index. An existing row keeps
   * its parent.
   */
  add(row: Row, parent: number): number {
    const { headers, table } = this
    const { lane0, lane1 } = row
    const mask = table.length - 1
    let bucket = (lane0 ^ Math.imul(lane1, MIX)) & mask
    const tag = lane1 & ~mask
    for (let entry = table[bucket]!; entry !== 0; entry = table[bucket]!) {
      const known = (entry & mask) - 1
      const header = known * HEADER_SIZE
      if ((entry & ~mask) === tag && headers.get(header) === lane0 && headers.get(header + 1) === lane1) {
        if (!this.exact || this.equals(known, row)) {
          this.isNew = false
          return known
        }
        this.collisions++
      }
      bucket = (bucket + 1) & mask
    }
    const index = this.append(row, parent)
    table[bucket] = tag | (index + 1)
    if (this.size * 2 > table.length) this.grow()
    this.isNew = true
    return index
  }

  /** Copies row `index` into `into`, replacing what it held. */
  read(index: number, into: Row): Row {
    const { cells } = this
    cells.at = this.offset(index)
    const length = cells.read()
    into.makeRoom(length)
    into.length = length
    into.lane0 = this.headers.get(index * HEADER_SIZE)
    into.lane1 = this.headers.get(index * HEADER_SIZE + 1)
    cells.readAll(into.cells, length)
    return into
  }

  /** Returns the row from which `index` was first reached, or -1 for an initial state. */
  parent(index: number): number {
    return this.headers.get(index * HEADER_SIZE + 3)
  }

  equals(index: number, row: Row): boolean {
    const { cells } = this
    cells.at = this.offset(index)
    if (cells.read() !== row.length) return false
    for (let i = 0; i < row.length; i++) if (cells.read() !== row.cells[i]) return false
    return true
  }

  /** Whether the set is close to its addressing limits, regardless of available memory. */
  get isFull(): boolean {
    return this.size >= MAX_ROWS - CHUNK || this.cells.length >= MAX_CELLS
  }

  /**
   * Returns the number of bytes in use. If adding `soon` more rows would double the table, the result
   * includes the size of the new table.
   */
  bytes(soon = 0): number {
    const table = this.table.byteLength
    const growing = (this.size + soon) * 2 > this.table.length ? 2 * table : 0
    return this.cells.bytes + this.headers.bytes + table + growing
  }

  private offset(index: number): number {
    return this.headers.get(index * HEADER_SIZE + 2) >>> 0
  }

  private append(row: Row, parent: number): number {
    const { cells, headers } = this
    headers.push(row.lane0)
    headers.push(row.lane1)
    headers.push(cells.length | 0)
    headers.push(parent)
    cells.push(row.length)
    cells.pushAll(row.cells, row.length)
    return this.size++
  }

  private grow(): void {
    const table = new Int32Array(this.table.length * 2)
    const mask = table.length - 1
    const { headers } = this
    for (let index = 0; index < this.size; index++) {
      const header = index * HEADER_SIZE
      const lane1 = headers.get(header + 1)
      let bucket = (headers.get(header) ^ Math.imul(lane1, MIX)) & mask
      while (table[bucket] !== 0) bucket = (bucket + 1) & mask
      table[bucket] = (lane1 & ~mask) | (index + 1)
    }
    this.table = table
  }
}

/** Returns the expected number of fingerprint collisions among `rows` rows, assuming random fingerprints. */
export function expectedCollisions(rows: number): number {
  return (rows * (rows - 1)) / 2 / 2 ** 64
}
