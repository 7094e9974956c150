/** readSubmissions: what a class has handed in, from the folder or archive that the instructor names. */

import { ZipProblem } from '../../../src/grade/readZip.ts'
import { readSubmittedFiles, type SubmittedFiles } from '../../../src/grade/submittedFiles.ts'
import { UsageProblem } from '../../errors.ts'

/** Throws `UsageProblem` if it cannot be read. `wanted` says of which files the text is needed: code, if it is left out. */
export function readSubmissions(folder: string, wanted?: RegExp): SubmittedFiles {
  try {
    return readSubmittedFiles(folder, wanted)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (!(error instanceof ZipProblem) && code === undefined) throw error
    const reason =
      error instanceof ZipProblem
        ? error.message
        : code === 'ENOENT'
          ? 'there is no such folder or file'
          : `it cannot be read: the system says ${code}`
    throw new UsageProblem(`${folder}: ${reason}`, 'give a folder, or the zip archive of a learning platform')
  }
}
