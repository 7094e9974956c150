/** Reads a file that may have no end, such as a device or a pipe. */
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'

const CHUNK_BYTES = 65_536

/** Returns null if the file has more than `maxBytes`. Throws the system's error if it can't be read. */
export function readAtMost(file: string, maxBytes: number): Buffer | null {
  const descriptor = openSync(file, 'r')
  try {
    const stats = fstatSync(descriptor)
    if (stats.isFile()) return stats.size > maxBytes ? null : readFileSync(descriptor)
    const chunks: Buffer[] = []
    const buffer = Buffer.alloc(CHUNK_BYTES)
    for (let total = 0; total <= maxBytes;) {
      const length = readSync(descriptor, buffer)
      if (length === 0) return Buffer.concat(chunks)
      chunks.push(Buffer.from(buffer.subarray(0, length)))
      total += length
    }
    return null
  } finally {
    closeSync(descriptor)
  }
}
