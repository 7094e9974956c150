/** SubmittedFiles: what students have handed in, from a folder or a zip archive. Nothing is unpacked to the disk. */
import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '../base/decodeText.ts'
import { readZip, type ZipEntry, ZipProblem } from './readZip.ts'
import { ResultCache } from './resultCache.ts'

export interface SubmittedFile {
  /** `Jane Doe/start.ts`, from the folder that is graded. */
  readonly path: string
  /** Null for a file that was not wanted, and for one that cannot be read. */
  readonly text: string | null
  /** Why a wanted file cannot be read; null if it can. */
  readonly problem: string | null
}

export interface SubmittedFiles {
  readonly files: readonly SubmittedFile[]
  /** The folders that are git checkouts. The empty path is the whole folder. */
  readonly checkouts: readonly string[]
}

/** Code, also where a browser or a mail program has added `.txt`. */
const CODE = /\.[cm]?[jt]s(?:\.txt)?$/i
/** The list of names that Gradescope adds. */
const NAMES = /(?:^|\/)submission_metadata\.yml$/i
const MAX_BYTES = 1024 * 1024
const MAX_LIST_BYTES = 64 * 1024 * 1024
/** A zip archive that a student has handed in. */
const MAX_ARCHIVE_BYTES = 32 * 1024 * 1024
const LEFT_OUT = ['node_modules', '__MACOSX']
/** What `grade` writes, where its results go into the folder of the answers. */
const RESULTS = /^(?:kept|students\/[^/]+\.html)$/

/**
 * Reads a folder or a zip archive. Of other files than those that match `wanted`, it gives only the path. Throws `ZipProblem`
 * and errors of the system.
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
      // One student's folder must not keep the others from their grades.
      files.push({ path: name, text: null, problem: why })
      return
    }
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const inner = name === '' ? entry.name : `${name}/${entry.name}`
      const place = join(folder, entry.name)
      if (isLeftOut(entry.name) || (hasResults && RESULTS.test(inner))) continue
      if (entry.isDirectory()) visit(place, inner)
      // A symbolic link could lead to a file of the instructor.
      else if (entry.isFile())
        files.push(...readEntry(inner, statSync(place).size, () => readFileSync(place), wanted, true))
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
    .filter(({ path }) => !path.split('/').some(isLeftOut))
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

/** Hidden files, and what students do not write. `..` is among them, so that no path leads out of the archive. */
function isLeftOut(name: string): boolean {
  return name === '' || name.startsWith('.') || LEFT_OUT.includes(name)
}

/** One file; or the files in a zip archive, which counts as a folder. */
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
    if (!wanted.test(path) && !NAMES.test(path)) return [{ path, text: null, problem: null }]
    if (bytes > (path.endsWith('.yml') ? MAX_LIST_BYTES : MAX_BYTES)) return problem('it is larger than 1 MB')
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
