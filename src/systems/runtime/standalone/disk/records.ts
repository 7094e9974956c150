/**
 * The format of the write-ahead log: one record per line, as `CHECKSUM LENGTH PAYLOAD`. Each CRC-32 continues from
 * the one before it, so a missing or misplaced record is detected too.
 */
import { crc32 } from 'node:zlib'

/** Two numbers of eight hexadecimal digits, each followed by a space. */
const HEAD = /^([0-9a-f]{8}) ([0-9a-f]{8}) $/
const HEAD_BYTES = 18
const NEWLINE = 0x0a
const SECTOR_BYTES = 512

export function encodeRecord(payload: string, previous: number): { bytes: Buffer; checksum: number } {
  const bytes = Buffer.from(`${' '.repeat(HEAD_BYTES)}${payload}\n`)
  const body = bytes.subarray(HEAD_BYTES, -1)
  const checksum = crc32(body, previous)
  bytes.write(`${hex(checksum)} ${hex(body.length)}`)
  return { bytes, checksum }
}

export interface Scan {
  /** The payloads of the intact records at the start of the file. */
  readonly payloads: readonly Buffer[]
  /** The offset and the checksum at the end of those records. */
  readonly end: number
  readonly checksum: number
  /** What follows them. `torn` is a last write that a crash interrupted, which was never acknowledged. */
  readonly rest: 'nothing' | 'torn' | 'damaged'
}

export function scanRecords(file: Buffer): Scan {
  const payloads: Buffer[] = []
  let [end, checksum] = [0, 0]
  while (end < file.length) {
    const head = readHead(file, end)
    const body = head && file.subarray(end + HEAD_BYTES, head.end - 1)
    if (!head || !body || file[head.end - 1] !== NEWLINE || crc32(body, checksum) !== head.checksum)
      return { payloads, end, checksum, rest: isTorn(file, end) ? 'torn' : 'damaged' }
    payloads.push(body)
    end = head.end
    checksum = head.checksum
  }
  return { payloads, end, checksum, rest: 'nothing' }
}

function readHead(file: Buffer, at: number): { checksum: number; end: number } | null {
  const [, checksum, length] = HEAD.exec(file.toString('latin1', at, at + HEAD_BYTES)) ?? []
  if (checksum === undefined || length === undefined) return null
  return { checksum: Number.parseInt(checksum, 16), end: at + HEAD_BYTES + Number.parseInt(length, 16) + 1 }
}

/**
 * An interrupted write is the last in the file. It either stops short, or has sectors that never reached the disk
 * and read as zeros. A complete record with any other flaw may have been acknowledged, so it counts as damage.
 */
function isTorn(file: Buffer, at: number): boolean {
  const newline = file.indexOf(NEWLINE, at)
  const end = readHead(file, at)?.end
  if ((newline >= 0 && newline < file.length - 1) || (end !== undefined && end < file.length)) return false
  return (newline < 0 && end !== file.length) || hasBlankSector(file, at)
}

function hasBlankSector(file: Buffer, from: number): boolean {
  for (let at = from; at < file.length;) {
    const next = at - (at % SECTOR_BYTES) + SECTOR_BYTES
    if (file.subarray(at, next).every((byte) => byte === 0)) return true
    at = next
  }
  return false
}

function hex(value: number): string {
  return value.toString(16).padStart(8, '0')
}
