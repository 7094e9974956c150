/** Reads, writes and expires the files in the cache folder. The cache is optional, so nothing here throws. */
'use strict'

const fs = require('node:fs')
const { dirname, join } = require('node:path')
const { threadId } = require('node:worker_threads')
const { crc32 } = require('node:zlib')

const DAY_MS = 24 * 3_600_000
/** Every write deletes those of our files that haven't been used for this long. */
const UNUSED_MS = 30 * DAY_MS
/** Matches our entries and their drafts, because `NODE_COMPILE_CACHE` may name a folder that has other files. */
const OUR_FILE = /^(?:program|kernel|protocols)-v\d+\.\d+\.\d+-[\w.-]+-[\da-f]{8}(?:\.\d+){0,2}$/
/** A file ends with a CRC of the rest, because V8 doesn't verify cached code, and crashes if it is damaged. */
const CRC_BYTES = 4

/**
 * Returns the entry for whatever is compiled from `place`. It holds one version at a time, which `key` identifies,
 * so a new build or an edit replaces the old version.
 * @param {string} folder
 * @param {'program' | 'kernel' | 'protocols'} kind
 * @param {string} place
 * @param {string} key
 */
module.exports = function cacheEntry(folder, kind, place, key) {
  const checksum = crc32(place).toString(16).padStart(8, '0')
  const file = join(folder, `${kind}-${process.version}-${process.arch}-${checksum}`)
  const header = Buffer.from(JSON.stringify([place, key]))
  return {
    read: () => read(file, header),
    /** @param {() => Buffer} contents is called only if the folder is writable */
    write: (contents) => write(file, header, contents),
  }
}

/**
 * Returns null if the file is missing or damaged, or has another header.
 * @param {string} file
 * @param {Buffer} header
 */
function read(file, header) {
  try {
    const stored = fs.readFileSync(file)
    const bytes = stored.subarray(0, -CRC_BYTES)
    if (!bytes.subarray(0, header.length).equals(header)) return null
    if (!checksumOf(bytes).equals(stored.subarray(-CRC_BYTES))) return null
    ignoreFailure(() => markAsUsed(file))
    return bytes.subarray(header.length)
  } catch {
    return null
  }
}

/**
 * Replaces the file atomically, so concurrent commands read one version or the other.
 * @param {string} file
 * @param {Buffer} header
 * @param {() => Buffer} contents
 */
function write(file, header, contents) {
  const folder = dirname(file)
  const draft = `${file}.${process.pid}.${threadId}`
  try {
    fs.mkdirSync(folder, { recursive: true })
    fs.accessSync(folder, fs.constants.W_OK)
    ignoreFailure(() => deleteUnused(folder))
    const bytes = Buffer.concat([header, contents()])
    fs.writeFileSync(draft, Buffer.concat([bytes, checksumOf(bytes)]), { mode: 0o600 })
    fs.renameSync(draft, file)
  } catch {
    ignoreFailure(() => fs.unlinkSync(draft))
  }
}

/**
 * Records the use in the modification time, because many file systems don't maintain access times.
 * @param {string} file
 */
function markAsUsed(file) {
  const now = new Date()
  if (now.getTime() - fs.statSync(file).mtimeMs > DAY_MS) fs.utimesSync(file, now, now)
}

/** @param {string} folder */
function deleteUnused(folder) {
  for (const name of fs.readdirSync(folder).filter((one) => OUR_FILE.test(one)))
    ignoreFailure(() => {
      const stats = fs.lstatSync(join(folder, name))
      if (stats.isFile() && Date.now() - stats.mtimeMs > UNUSED_MS) fs.unlinkSync(join(folder, name))
    })
}

/** @param {() => void} work */
function ignoreFailure(work) {
  try {
    work()
  } catch {
    // The folder is read-only, or another command has deleted the file.
  }
}

/** @param {Buffer} bytes */
function checksumOf(bytes) {
  return Buffer.from(Uint32Array.of(crc32(bytes)).buffer)
}
