/** Reads student submissions from a folder or zip archive, without extracting anything to disk. */

import { decodeLeniently } from '../../../core/base/formats/decodeText.ts'
import { CODE } from './fileNames.ts'
import { METADATA } from './gradescopeNames.ts'
import { type ListedFile, listFiles, whyUnreadable } from './listFiles.ts'
import { packPrograms } from './packedProgram.ts'
import { splitSubmissions } from './submissions.ts'
import type { SubmittedFile, SubmittedFiles } from './submittedFile.ts'

const MB = 1024 * 1024
const MAX_FILE_MB = 1
const MAX_METADATA_MB = 64
/** The limits on the total size and number of files read from one submission. */
const MAX_SUBMISSION_MB = 32
const MAX_SUBMISSION_FILES = 5000

/**
 * Reads a folder or zip archive. Files that do not match `wanted` are listed without their contents.
 * `exercises` are the ids that may name a folder of submissions. Throws `ZipProblem` or a file system error.
 */
export function readSubmittedFiles(
  path: string,
  wanted = CODE,
  exercises: readonly string[] = [],
): SubmittedFiles {
  const { files: all, checkouts, omitted } = listFiles(path)
  const listed = wanted === CODE ? packPrograms(all) : all
  const [metadata] = listed
    .filter((file) => METADATA.test(file.path))
    .sort((a, b) => a.path.split('/').length - b.path.split('/').length)
  // Find out who owns each file before reading any, so that an oversized submission costs no memory.
  const unread = listed.map((file) => ({
    ...(file === metadata
      ? readFile(file, MAX_METADATA_MB)
      : { path: file.path, text: wanted.test(file.path) ? '' : null, problem: file.problem ?? null }),
    listed: file,
  }))
  const refused = new Map<ListedFile, string>()
  const owned = new Set<ListedFile>()
  for (const { files } of splitSubmissions({ files: unread, checkouts }, exercises, '').submissions) {
    const own = files.filter(({ text }) => text !== null).map((file) => file.listed)
    const why = whyTooLarge(own)
    for (const file of own) owned.add(file)
    if (why !== null) for (const file of own) refused.set(file, why)
  }
  const files = unread.map(({ listed: file, ...known }): SubmittedFile => {
    const problem = known.problem ?? refused.get(file)
    if (problem !== undefined) return { path: file.path, text: null, problem }
    // Dot files, such as those in `.git`, aren't graded and escape the size limit, so they aren't read.
    if (!owned.has(file) && file.path.includes('/.')) return { ...known, text: null }
    return file === metadata || known.text === null ? known : readFile(file, MAX_FILE_MB)
  })
  return { files, checkouts, omitted }
}

function whyTooLarge(files: readonly ListedFile[]): string | null {
  if (files.length > MAX_SUBMISSION_FILES) return 'the submission contains more than 5,000 files'
  const total = files.reduce((sum, { bytes }) => sum + (bytes > MAX_FILE_MB * MB ? 0 : bytes), 0)
  return total > MAX_SUBMISSION_MB * MB ? `the submission is larger than ${MAX_SUBMISSION_MB} MB` : null
}

function readFile({ path, bytes, read, problem }: ListedFile, maxMb: number): SubmittedFile {
  if (problem !== undefined) return { path, text: null, problem }
  if (bytes > maxMb * MB) return { path, text: null, problem: `it is larger than ${maxMb} MB` }
  try {
    return { path, text: decodeLeniently(read()), problem: null }
  } catch (error) {
    return { path, text: null, problem: whyUnreadable(error) }
  }
}
