/** Writes or updates a handout folder, without ever discarding a file that someone added or edited there. */

import { existsSync, lstatSync, readdirSync, realpathSync, rmdirSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { startFiles } from '../../../src/exercises/format/answerFiles.ts'
import type { Exercise } from '../../../src/exercises/format/exercise.ts'
import { portablePath, privatePartOf } from '../../../src/exercises/format/handoutRecord.ts'
import { courseFileNames, readCourseFile } from '../../../src/host/files/courseFiles.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { fileHash } from '../../../src/host/files/fileHash.ts'
import {
  HANDOUT_FILE,
  type HandoutRecord,
  readHandoutRecord,
  writtenHashes,
} from '../../../src/host/files/handoutFile.ts'
import { UsageProblem } from '../../errors.ts'
import type { Io } from '../command.ts'
import { filesBelow, type HandoutFiles, PUBLIC_FOLDERS } from './selectFiles.ts'

/** Throws `UsageProblem` unless `target` is new, empty, or an earlier handout whose files are unedited. */
export function requireReplaceable(io: Io, target: string, course: string, files: HandoutFiles): void {
  io.requireWritable(join(target, HANDOUT_FILE))
  const [first] = relative(realPath(course), realPath(target)).split(sep)
  if (['', 'exercises', ...PUBLIC_FOLDERS].includes(first!))
    throw new UsageProblem(
      `${displayPath(target)} is part of the course itself`,
      "name a new folder for the students' copy, such as ../handout",
    )
  const earlier = readHandoutRecord(target)
  if (earlier === null && hasOtherFiles(target, files))
    throw new UsageProblem(
      `${displayPath(target)} has files in it, and is not an earlier handout`,
      'name a new or empty folder',
    )
  const edited = [...new Set([...files.keys(), ...writtenFiles(target)])].find((path) => {
    const stats = statSync(join(target, path), { throwIfNoEntry: false })
    if (!stats?.isFile()) return stats !== undefined
    const found = fileHash(readCourseFile(join(target, path)))
    return (
      !writtenHashes(earlier, path).includes(found) &&
      !(files.has(path) && found === fileHash(files.get(path)!))
    )
  })
  if (edited !== undefined)
    throw new UsageProblem(
      `${displayPath(join(target, edited))} was changed in the handout, and updating the handout would discard that`,
      `move your change to ${edited === 'README.md' ? 'pages/getting-started.md in ' : ''}the original course, then delete this file`,
    )
}

/** Returns false if the folder holds only what a run might have left that was stopped before it had a record. */
function hasOtherFiles(target: string, files: HandoutFiles): boolean {
  const withoutSuffix = (path: string): string => path.replace(/\.\d+\.new$/, '')
  const names = new Set([HANDOUT_FILE, ...[...files.keys()].map((path) => path.split('/')[0])])
  if (courseFileNames(target).some((name) => !names.has(withoutSuffix(name)))) return true
  return filesBelow(target).some((file) => {
    const path = portablePath(target, file)
    const final = withoutSuffix(path)
    if (final !== path) return final !== HANDOUT_FILE && !files.has(final)
    return !files.has(path) || fileHash(files.get(path)!) !== fileHash(readCourseFile(file))
  })
}

/** Returns the exercises whose starter code differs from that of the earlier handout in `target`. */
export function changedStarters(
  target: string,
  course: string,
  files: HandoutFiles,
  own: readonly Exercise[],
): readonly Exercise[] {
  const earlier = readHandoutRecord(target)?.files ?? {}
  return own.filter((exercise) => {
    const paths = startFiles(exercise).map(({ path }) => portablePath(course, path))
    return (
      paths.some((path) => path in earlier) &&
      paths.some((path) => earlier[path] !== fileHash(files.get(path)!))
    )
  })
}

/**
 * Writes the files and the record, and removes the files of an earlier handout that are no longer included. The
 * record first announces the new hashes, so that the next run recognizes its files if this one is interrupted.
 */
export function writeHandout(io: Io, target: string, files: HandoutFiles, own: readonly Exercise[]): void {
  const record: HandoutRecord = {
    schemaVersion: 1,
    withheld: Object.fromEntries(
      own.flatMap((exercise) => {
        const part = privatePartOf(exercise)
        return part === null ? [] : [[exercise.id, part]]
      }),
    ),
    files: Object.fromEntries([...files].map(([path, bytes]) => [path, fileHash(bytes)])),
  }
  const save = (contents: HandoutRecord): void =>
    io.writeFile(join(target, HANDOUT_FILE), `${JSON.stringify(contents, null, 2)}\n`)
  const earlier = readHandoutRecord(target)
  const pending = { ...earlier?.pending }
  for (const [path, hash] of Object.entries(record.files))
    pending[path] = [...new Set([...(pending[path] ?? []), hash])]
  save({ ...record, files: earlier?.files ?? {}, pending })
  for (const path of writtenFiles(target)) if (!files.has(path)) remove(join(target, path), target)
  for (const [path, bytes] of files) io.writeFile(join(target, path), bytes)
  save(record)
}

/** Resolves the links in a path that may not exist yet. */
function realPath(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(realPath(dirname(path)), basename(path))
}

function writtenFiles(target: string): readonly string[] {
  const record = readHandoutRecord(target)
  const paths = Object.keys({ ...record?.files, ...record?.pending })
  return paths.filter((path) => resolve(target, path).startsWith(target + sep))
}

/** Also removes the folders that become empty, because an empty exercise folder makes a course invalid. */
function remove(file: string, root: string): void {
  rmSync(file, { force: true })
  for (let at = dirname(file); at !== root; at = dirname(at))
    if (existsSync(at) && lstatSync(at).isDirectory() && readdirSync(at).length === 0) rmdirSync(at)
}
