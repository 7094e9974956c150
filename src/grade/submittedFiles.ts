/** Reads student submissions from a folder or zip archive, without extracting anything to disk. */
import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '../base/decodeText.ts'
import { readZip, type ZipEntry, ZipProblem } from './readZip.ts'
import { ResultCache } from './resultCache.ts'

export interface SubmittedFile {
  /** The path relative to the folder being graded, such as `Jane Doe/start.ts`. */
  readonly path: string
  /** The contents, or null if the file was not requested or could not be read. */
  readonly text: string | null
  /** The reason a requested file could not be read, or null. */
  readonly problem: string | null
}

export interface SubmittedFiles {
  readonly files: readonly SubmittedFile[]
  /** The folders that are git checkouts. The empty path denotes the root. */
  readonly checkouts: readonly string[]
}

/** Matches source files, including those to which a browser or mail client has appended `.txt`. */
const CODE = /\.[cm]?[jt]s(?:\.txt)?$/i
/** Matches the Gradescope metadata file, which lists the students. */
const METADATA = /(?:^|\/)submission_metadata\.yml$/i
const MAX_BYTES = 1024 * 1024
const MAX_METADATA_BYTES = 64 * 1024 * 1024
/** The size limit for a zip archive submitted by a student. */
const MAX_ARCHIVE_BYTES = 32 * 1024 * 1024
const IGNORED = ['node_modules', '__MACOSX']
/** Matches the output of `grade`, in case it was written into the submissions folder. */
const RESULTS = /^(?:kept|students\/[^/]+\.html)$/

/**
 * Reads a folder or zip archive. Files that do not match `wanted` are listed without their contents. Throws
 * `ZipProblem` or a file system error.
 */
export function readSubmittedFiles(path: string, wanted = CODE): SubmittedFiles {
  if (!statSync(path).isDirectory())
    return { files: unpack(readFileSync(path), '', wanted, true), checkouts: [] }
  const files: SubmittedFile[] = []
  const checkouts: string[] = []
  const hasResults = ResultCache.isIn(path)
  const visit = (folder: string, name: string): void => {
    if (name !== '' && ResultCache.isIn(folder)) return
    if (existsSync(join(folder, '.git'))) checkouts.push(name)
    let entries: Dirent[]
    try {
      entries = readdirSync(folder, { withFileTypes: true })
    } catch (error) {
      const why = unreadable(error)
      if (name === '' || why === null) throw error
      // One unreadable folder must not prevent the other students from being graded.
      files.push({ path: name, text: null, problem: why })
      return
    }
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const inner = name === '' ? entry.name : `${name}/${entry.name}`
      const fullPath = join(folder, entry.name)
      if (isIgnored(entry.name) || (hasResults && RESULTS.test(inner))) continue
      if (entry.isDirectory()) visit(fullPath, inner)
      // Skip symbolic links, which could point to the instructor's own files.
      else if (entry.isFile())
        files.push(...readEntry(inner, statSync(fullPath).size, () => readFileSync(fullPath), wanted, true))
    }
  }
  visit(path, '')
  return { files, checkouts }
}

function unpack(
  archive: Buffer,
  folder: string,
  wanted: RegExp,
  opensArchives: boolean,
): readonly SubmittedFile[] {
  return readZip(archive)
    .filter(({ path }) => !path.split('/').some(isIgnored))
    .flatMap((entry: ZipEntry) =>
      readEntry(
        folder === '' ? entry.path : `${folder}/${entry.path}`,
        entry.bytes,
        entry.read,
        wanted,
        opensArchives,
      ),
    )
}

/** Returns true for hidden and generated files. This also excludes `..`, which prevents path traversal. */
function isIgnored(name: string): boolean {
  return name === '' || name.startsWith('.') || IGNORED.includes(name)
}

/** Reads one file. If `opensArchives` is set, a zip archive is expanded as if it were a folder. */
function readEntry(
  path: string,
  bytes: number,
  read: () => Buffer,
  wanted: RegExp,
  opensArchives: boolean,
): readonly SubmittedFile[] {
  const problem = (why: string): readonly SubmittedFile[] => [{ path, text: null, problem: why }]
  try {
    if (/\.zip$/i.test(path) && opensArchives)
      return bytes > MAX_ARCHIVE_BYTES
        ? problem('it is larger than 32 MB')
        : unpack(read(), path, wanted, false)
    if (!wanted.test(path) && !METADATA.test(path)) return [{ path, text: null, problem: null }]
    if (bytes > (path.endsWith('.yml') ? MAX_METADATA_BYTES : MAX_BYTES))
      return problem('it is larger than 1 MB')
    return [{ path, text: decodeText(read()), problem: null }]
  } catch (error) {
    if (error instanceof ZipProblem) return problem(error.message)
    const why = unreadable(error)
    if (why !== null) return problem(why)
    throw error
  }
}

function unreadable(error: unknown): string | null {
  const { code } = error as NodeJS.ErrnoException
  return code === 'EACCES' || code === 'EPERM' ? 'you may not read it' : null
}
