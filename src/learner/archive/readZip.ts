/** Reads zip archives. */

import { attempt } from '../../core/base/errors.ts'
import { decodeText } from '../../core/base/formats/decodeText.ts'
import { crc32, inflate, viewOf } from './zipCodec.ts'

export interface ZipEntry {
  /** The path, such as `Jane Doe/start.ts`. The separator is always `/`, even in archives from Windows. */
  readonly path: string
  readonly bytes: number
  /** Decompresses the file. Throws `ZipProblem` on failure. */
  read(): Uint8Array
}

/** Thrown if an archive or an entry cannot be read. The message gives the reason but not the file name. */
export class ZipProblem extends Error {
  override readonly name = 'ZipProblem'
}

const EOCD_SIGNATURE = 0x06054b50
const EOCD_BYTES = 22
const ZIP64_LOCATOR_SIGNATURE = 0x07064b50
const ENTRY_SIGNATURE = 0x02014b50
const ENTRY_BYTES = 46
/** The file type of a symbolic link, in the top four bits of the external attributes. */
const UNIX_LINK = 0xa
const MAX_COMMENT_BYTES = 0xffff
/** The placeholder for a value too large for its field. The actual value is in the ZIP64 extra field. */
const ZIP64_MARKER = 0xffffffff

/**
 * Lists the files in archive order, and with `withFolders` the folders, whose paths end in `/`. Throws
 * `ZipProblem` if the archive is invalid. The format is specified in PKWARE's APPNOTE.TXT, section 4.3.
 */
export function readZip(archive: Uint8Array, withFolders = false): readonly ZipEntry[] {
  try {
    return entriesOf(archive).filter(({ path }) => withFolders || !path.endsWith('/'))
  } catch (error) {
    if (error instanceof RangeError) throw new ZipProblem('the zip archive is damaged or incomplete')
    throw error
  }
}

function entriesOf(archive: Uint8Array): readonly ZipEntry[] {
  const entries: ZipEntry[] = []
  let { at, count } = findCentralDirectory(archive)
  // Some archivers let the 16-bit count wrap around, so the directory can hold more entries than it declares.
  for (; count > 0 || uint32(archive, at) === ENTRY_SIGNATURE; count--) {
    if (uint32(archive, at) !== ENTRY_SIGNATURE) throw new RangeError('no entry')
    const [nameBytes, extraBytes, commentBytes] = [28, 30, 32].map((field) => uint16(archive, at + field))
    const name = archive.subarray(at + ENTRY_BYTES, at + ENTRY_BYTES + nameBytes!)
    const extra = archive.subarray(at + ENTRY_BYTES + nameBytes!).subarray(0, extraBytes)
    const path = decodeName(unicodeName(name, extra)).replaceAll('\\', '/')
    entries.push(entryAt(archive, at, path, extra))
    at += ENTRY_BYTES + nameBytes! + extraBytes! + commentBytes!
  }
  return entries
}

/** Returns the offset of the central directory and its number of entries. */
function findCentralDirectory(archive: Uint8Array): { at: number; count: number } {
  const first = Math.max(0, archive.length - EOCD_BYTES - MAX_COMMENT_BYTES)
  for (let end = archive.length - EOCD_BYTES; end >= first; end--) {
    if (uint32(archive, end) !== EOCD_SIGNATURE) continue
    const zip64 = end - 20
    if (zip64 >= 0 && uint32(archive, zip64) === ZIP64_LOCATOR_SIGNATURE) {
      const offset = uint64(archive, zip64 + 8)
      return {
        at: uint64(archive, offset + 48),
        count: uint64(archive, offset + 32),
      }
    }
    return { at: uint32(archive, end + 16), count: uint16(archive, end + 10) }
  }
  throw new ZipProblem('this is not a zip archive')
}

function entryAt(archive: Uint8Array, at: number, path: string, extra: Uint8Array): ZipEntry {
  const isEncrypted = (uint16(archive, at + 8) & 1) === 1
  const isLink = uint32(archive, at + 38) >>> 28 === UNIX_LINK
  const method = uint16(archive, at + 10)
  const checksum = uint32(archive, at + 16)
  // The ZIP64 field contains only the values that overflowed, in this order.
  const zip64 = zip64Values(extra)
  const [bytes, compressedBytes, start] = [24, 20, 42].map((field) => {
    const value = uint32(archive, at + field)
    return value === ZIP64_MARKER ? (zip64.shift() ?? value) : value
  })
  return {
    path,
    bytes: bytes!,
    read() {
      if (isEncrypted) throw new ZipProblem('it is encrypted')
      if (isLink) throw new ZipProblem('it is a symbolic link')
      if (method !== 0 && method !== 8)
        throw new ZipProblem(`it is packed by method ${method}, not by deflate`)
      try {
        const data = start! + 30 + uint16(archive, start! + 26) + uint16(archive, start! + 28)
        const compressed = archive.subarray(data, data + compressedBytes!)
        const unpacked = method === 0 ? compressed : inflate(compressed, bytes!)
        if (unpacked.length === bytes && crc32(unpacked) === checksum) return unpacked
      } catch {
        // The data does not match its directory entry. Fall through and report it as damaged.
      }
      throw new ZipProblem('it is damaged in the zip archive')
    },
  }
}

/** Returns the data of the extra field with this id, which is empty if there is no such field. */
function extraField(extra: Uint8Array, id: number): Uint8Array {
  for (let at = 0; at + 4 <= extra.length; at += 4 + uint16(extra, at + 2))
    if (uint16(extra, at) === id) return extra.subarray(at + 4, at + 4 + uint16(extra, at + 2))
  return new Uint8Array(0)
}

function zip64Values(extra: Uint8Array): number[] {
  const field = extraField(extra, 1)
  return Array.from({ length: Math.floor(field.length / 8) }, (_, i) => uint64(field, i * 8))
}

/** Prefers the Unicode Path field, unless its checksum shows that the entry has since been renamed. */
function unicodeName(name: Uint8Array, extra: Uint8Array): Uint8Array {
  const field = extraField(extra, 0x7075)
  return field.length > 5 && field[0] === 1 && uint32(field, 1) === crc32(name) ? field.subarray(5) : name
}

/**
 * The UTF-8 flag is ignored, because some archivers don't set it. The others use their system's code page without
 * naming it, so such a name's bytes are escaped, as in `M%81ller`. That keeps different names apart.
 */
function decodeName(name: Uint8Array): string {
  const escapeByte = (byte: number): string =>
    byte < 128 ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase()}`
  return attempt(() => decodeText(name), null) ?? Array.from(name, escapeByte).join('')
}

/** Whether a name had bytes that aren't UTF-8, so that its spelling is unknown. */
export function hasEscapedBytes(name: string): boolean {
  return /%[89A-F][\dA-F]/.test(name)
}

// These throw `RangeError` beyond the end of the bytes.
const uint16 = (bytes: Uint8Array, at: number): number => viewOf(bytes).getUint16(at, true)
const uint32 = (bytes: Uint8Array, at: number): number => viewOf(bytes).getUint32(at, true)
const uint64 = (bytes: Uint8Array, at: number): number => Number(viewOf(bytes).getBigUint64(at, true))
