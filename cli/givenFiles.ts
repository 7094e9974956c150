/** Reads and writes the files named on the command line, with readable error messages. */

import { accessSync, constants, existsSync, readSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { decodeText, EncodingProblem } from '../src/core/base/formats/decodeText.ts'
import { readAtMost } from '../src/host/files/readAtMost.ts'
import { followLinks, makeFolder, writeAtomically } from '../src/host/files/writeAtomically.ts'
import type { Io } from './commands/command.ts'
import { UsageProblem } from './errors.ts'

const MAX_BYTES = 512 * 1024 ** 2
const TOO_LARGE = 'it is larger than 512 MB, which is too large to read'
/** Messages for read failures, keyed by system error code. */
const READ_ERRORS: { readonly [code: string]: string } = {
  ENOENT: 'there is no such file',
  EISDIR: 'it is a folder',
  EACCES: 'you lack permission to read it',
  ERR_STRING_TOO_LONG: TOO_LARGE,
  ERR_FS_FILE_TOO_LARGE: TOO_LARGE,
  ERR_BUFFER_TOO_LARGE: TOO_LARGE,
  Z_BUF_ERROR: 'it is compressed and truncated',
  Z_DATA_ERROR: 'it is compressed and damaged',
}
/** Messages for write failures, keyed by system error code. */
const WRITE_ERRORS: { readonly [code: string]: string } = {
  EISDIR: 'it is a folder',
  EACCES: 'you lack permission to write there',
  EROFS: 'the disk is read-only',
  EPERM: 'you lack permission to write there',
  ENOSPC: 'the disk is full',
  EDQUOT: 'you have used up your quota on that disk',
  EFBIG: 'it would exceed the maximum file size',
  ENOTDIR: 'a part of its path is a file',
  EEXIST: 'a part of its path is a file',
}

export function readFile(file: string): ReturnType<Io['readFile']> {
  try {
    const bytes = readAtMost(file, MAX_BYTES)
    return bytes === null ? { problem: `${file}: ${TOO_LARGE}` } : { text: textOf(bytes) }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    return {
      problem: explainReadError(file, error),
      isUnreadable: code !== 'ENOENT' && code !== 'ENOTDIR',
      isFolder: code === 'EISDIR',
    }
  }
}

/**
 * Reads all of standard input. Node.js makes pipes nonblocking, so this function sleeps and retries whenever
 * no data is available yet.
 */
function inputBytes(): Buffer {
  const chunks: Buffer[] = []
  const buffer = Buffer.alloc(65_536)
  for (let total = 0; total <= MAX_BYTES;) {
    try {
      const length = readSync(0, buffer)
      if (length === 0) return Buffer.concat(chunks)
      chunks.push(Buffer.from(buffer.subarray(0, length)))
      total += length
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException
      // Windows reports the end of a pipe as an error.
      if (code === 'EOF') return Buffer.concat(chunks)
      if (code !== 'EAGAIN') throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5)
    }
  }
  throw new UsageProblem(`standard input: ${TOO_LARGE}`)
}

export function readInput(): string {
  const bytes = inputBytes()
  try {
    return textOf(bytes)
  } catch (error) {
    throw new UsageProblem(explainReadError('standard input', error))
  }
}

function explainReadError(source: string, error: unknown): string {
  if (error instanceof EncodingProblem)
    return `${source}:${error.line}: this is not text in UTF-8; save the file as UTF-8, or a spreadsheet as "CSV UTF-8"`
  return `${source}: ${READ_ERRORS[(error as NodeJS.ErrnoException).code ?? ''] ?? 'it cannot be read'}`
}

/** Decodes a file's bytes, decompressing them first if they are gzipped. */
function textOf(bytes: Buffer): string {
  const isGzipped = bytes[0] === 0x1f && bytes[1] === 0x8b
  return decodeText(isGzipped ? gunzipSync(bytes, { maxOutputLength: MAX_BYTES }) : bytes)
}

export function writeFile(file: string, text: string | Uint8Array): void {
  withWriteErrors(file, () => {
    makeFolder(dirname(file))
    if (isDevice(file)) writeFileSync(file, text)
    else writeAtomically(file, text)
  })
}

export function removeFile(file: string): void {
  withWriteErrors(file, () => {
    if (!isDevice(file)) rmSync(followLinks(file), { force: true })
  })
}

export function requireWritable(file: string): void {
  withWriteErrors(file, () => {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats?.isDirectory()) throw Object.assign(new Error(), { code: 'EISDIR' })
    let folder = dirname(resolve(file))
    while (!existsSync(folder)) folder = dirname(folder)
    if (!statSync(folder).isDirectory()) throw Object.assign(new Error(), { code: 'ENOTDIR' })
    accessSync(isDevice(file) ? file : folder, constants.W_OK)
  })
}

function withWriteErrors(file: string, work: () => void): void {
  try {
    work()
  } catch (error) {
    throw new UsageProblem(
      `${file} cannot be written: ${describeWriteError(error)}`,
      'choose another location',
    )
  }
}

/**
 * Returns true for paths under `/dev/`, such as `/dev/stdout`, and for existing paths that are not regular
 * files.
 */
function isDevice(file: string): boolean {
  return file.startsWith('/dev/') || statSync(file, { throwIfNoEntry: false })?.isFile() === false
}

export function describeWriteError(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException
  return WRITE_ERRORS[code ?? ''] ?? `the system reports ${code}`
}
