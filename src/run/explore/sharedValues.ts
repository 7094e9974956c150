/** SharedValues: the values behind the ids in rows, for threads that search together. Each value gets one id for all. */
import { deserialize, serialize } from 'node:v8'
import type { SharedIds } from '../intern.ts'

/** Where the lock and the number of written bytes lie in `control`. */
const [LOCK, WRITTEN] = [0, 1]
/** Each value is written behind its kind and the numbers of bytes of its text and of its content. */
const HEAD = 12
/** Who holds the lock writes one value. If it is not free by then, its thread has died. */
const MAX_WAITS = 10_000
const QUICK_TRIES = 1_000

export interface ValueMemory {
  readonly control: Int32Array<SharedArrayBuffer>
  readonly bytes: Uint8Array<SharedArrayBuffer>
}

export function valueMemory(size: number): ValueMemory {
  return {
    control: new Int32Array(new SharedArrayBuffer(8)),
    bytes: new Uint8Array(new SharedArrayBuffer(size)),
  }
}

/** Thrown if the memory for values is full, or the lock is never freed. Then no thread can go on. */
export class SharingFailed extends Error {}

export class SharedValues {
  /** How many bytes this thread has read or written. */
  private at = 0
  private readonly bytes: Buffer

  /** `kinds` are the interners in an order that all threads share. A value is packed with the ids of earlier kinds only. */
  constructor(
    private readonly memory: ValueMemory,
    private readonly kinds: readonly SharedIds[],
  ) {
    this.bytes = Buffer.from(memory.bytes.buffer)
    kinds.forEach((interner, kind) => {
      interner.shareIds((text, value) => this.add(kind, text, value))
    })
  }

  /** Writes all values that this thread knows, for threads that know none. */
  writeAll(): void {
    for (const [kind, interner] of this.kinds.entries())
      for (let id = 0; id < interner.size; id++) this.write(kind, interner.text(id), interner.value(id))
  }

  /** Reads the values that other threads have added. */
  catchUp(): void {
    const written = Atomics.load(this.memory.control, WRITTEN)
    const { bytes } = this
    while (this.at < written) {
      const interner = this.kinds[bytes.readInt32LE(this.at)]!
      const middle = this.at + HEAD + bytes.readInt32LE(this.at + 4)
      const end = middle + bytes.readInt32LE(this.at + 8)
      const text = bytes.toString('utf16le', this.at + HEAD, middle)
      const content = end === middle ? undefined : deserialize(this.memory.bytes.slice(middle, end))
      interner.append(text, interner.packing.unpack(content, text))
      this.at = end
    }
  }

  /** From now on this thread gives ids alone. */
  end(): void {
    for (const interner of this.kinds) interner.shareIds(null)
  }

  private add(kind: number, text: string, value: unknown): number {
    const { control } = this.memory
    for (let tries = 0; Atomics.compareExchange(control, LOCK, 0, 1) !== 0; tries++) {
      // The lock is mostly free again before a thread could fall asleep.
      if (tries < QUICK_TRIES) continue
      if (tries > QUICK_TRIES + MAX_WAITS)
        throw new SharingFailed('a thread does not free the lock of the shared values')
      Atomics.wait(control, LOCK, 1, 1)
    }
    try {
      this.catchUp()
      const interner = this.kinds[kind]!
      const known = interner.idOf(text)
      if (known >= 0) return known
      this.write(kind, text, value)
      return interner.append(text, value)
    } finally {
      Atomics.store(control, LOCK, 0)
      Atomics.notify(control, LOCK, 1)
    }
  }

  private write(kind: number, text: string, value: unknown): void {
    const { bytes } = this
    const packed = this.kinds[kind]!.packing.pack(value)
    const content = packed === undefined ? null : serialize(packed)
    const middle = this.at + HEAD + 2 * text.length
    const end = middle + (content?.length ?? 0)
    if (end > bytes.length) throw new SharingFailed('the memory for shared values is full')
    bytes.writeInt32LE(kind, this.at)
    bytes.writeInt32LE(2 * text.length, this.at + 4)
    bytes.writeInt32LE(end - middle, this.at + 8)
    bytes.write(text, this.at + HEAD, 'utf16le')
    if (content !== null) bytes.set(content, middle)
    this.at = end
    Atomics.store(this.memory.control, WRITTEN, end)
  }
}
