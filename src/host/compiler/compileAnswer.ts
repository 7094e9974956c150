/** Compiles an answer from its files on disk. */
import { readFileSync, realpathSync, statSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { attempt } from '../../core/base/errors.ts'
import { decodeLeniently } from '../../core/base/formats/decodeText.ts'
import { MAX_SOURCE_BYTES } from '../sandbox/limits.ts'
import type { AnswerFolder } from './answerFolder.ts'
import { compileFolder } from './compile.ts'
import { type CompileResult, type Diagnostic, type Rejected, reject } from './diagnostic.ts'
import { importCandidates } from './importCandidates.ts'
import type { ModuleKind } from './instrument.ts'
import { hasForeignExtension, otherLanguage } from './otherLanguage.ts'

/** Texts to compile instead of the files on disk, keyed by absolute path. */
export type ChangedFiles = { readonly [path: string]: string }

/**
 * Compiles a file and the files it imports from its own folder. The only other allowed import is
 * `splitbrain`.
 */
export function compileAnswer(
  file: string,
  changed: ChangedFiles = {},
  kind?: ModuleKind,
): Promise<CompileResult> {
  return compileFile(file, (folder) => compileFolder(folder, false, kind), changed)
}

/** Like `compileAnswer`, but the code can also report the lines that it runs. See `Realm.record`. */
export function compileWithProbes(file: string): Promise<CompileResult> {
  return compileFile(file, (folder) => compileFolder(folder, true))
}

/** Passes the file's folder to `compile`, unless the file is missing or can't be code. */
export async function compileFile<Result>(
  file: string,
  compile: (folder: AnswerFolder) => Promise<Result>,
  changed: ChangedFiles = {},
): Promise<Result | Rejected> {
  const entry = resolve(file)
  const problem = findFileProblem(entry)
  return problem === null ? compile(diskFolder(entry, changed)) : reject(problem)
}

/** `entry` is an absolute path. */
export function diskFolder(entry: string, changed: ChangedFiles = {}): AnswerFolder {
  const folder = dirname(entry)
  return {
    path: folder,
    entry,
    find(importer, specifier) {
      const path = resolve(dirname(importer), specifier)
      if (!path.startsWith(folder + sep)) return 'outside'
      const file = importCandidates(path).find((one) => statSync(one, { throwIfNoEntry: false })?.isFile())
      if (file === undefined) return 'missing'
      // A symbolic link could point outside the folder.
      return realpathSync(file).startsWith(realpathSync(folder) + sep) ? { path: file } : 'outside'
    },
    read: (path) => readFile(path).then((bytes) => changed[path] ?? decodeLeniently(bytes)),
    nameOf: (path) => relative(folder, resolve(folder, path)),
  }
}

/** Returns the text of a file in the folder of `entry`, or undefined if it is unreadable. */
export function readAnswerFile(entry: string, name: string): string | undefined {
  return attempt(() => decodeLeniently(readFileSync(join(dirname(entry), name))), undefined)
}

function findFileProblem(file: string): Diagnostic | null {
  const place = null
  const stats = statSync(file, { throwIfNoEntry: false })
  if (stats === undefined)
    return {
      message: `there is no file ${file}`,
      place,
      next: 'give the path of your answer, or reset the exercise to get its start file back',
    }
  if (stats.isDirectory())
    return {
      message: `${file} is a folder`,
      place,
      next: `give the file in it, such as ${join(file, 'start.ts')}`,
    }
  if (!stats.isFile())
    return { message: `${file} is not a file`, place, next: 'give the path of a TypeScript file' }
  if (hasForeignExtension(file)) return { ...otherLanguage(file), place }
  if (stats.size > MAX_SOURCE_BYTES)
    return {
      message: `${basename(file)} has ${stats.size} bytes, more than the ${MAX_SOURCE_BYTES} that a file may have`,
      place,
      next: 'move a part of it into a file beside it',
    }
  return null
}
