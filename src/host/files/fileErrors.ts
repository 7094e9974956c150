/** Converts file system errors to a `WorkspaceProblem` that names the path and suggests a fix. */

import { catchError } from '../../core/base/errors.ts'
import { capitalize } from '../../core/base/text/text.ts'
import { displayPath } from './displayPath.ts'

/**
 * Thrown if the workspace is unusable. The message is a single sentence that includes the path, and `next`
 * suggests a fix.
 */
export class WorkspaceProblem extends Error {
  override readonly name = 'WorkspaceProblem'
  constructor(
    readonly place: string,
    message: string,
    readonly next: string,
    /** The message without its introductory prefix, for embedding in other sentences. */
    readonly reason: string = message,
  ) {
    super(message)
  }
}

/**
 * Runs `work` and converts any file system error to a `WorkspaceProblem`. `place` is the path to report if
 * the error doesn't include one.
 */
export function explainFileErrors<T>(place: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof WorkspaceProblem) throw error
    const { code, path, dest } = error as NodeJS.ErrnoException & { readonly dest?: string }
    if (code === undefined) throw error
    const where = (dest ?? path ?? place).replace(LOCK, '')
    const reason = `${displayPath(where)} ${REASONS[code] ?? `cannot be used: the system reports ${code}`}`
    throw new WorkspaceProblem(where, `the workspace cannot be used: ${reason}`, NEXT[code] ?? CHOOSE, reason)
  }
}

/** The suffix of a file's lock, or the name of a folder's, which is stripped from reported paths. */
const LOCK = /(?:[\\/]\.splitbrain)?\.lock(?:\.removing)*$/

const REASONS: { readonly [code: string]: string } = {
  EACCES: 'is not writable',
  EPERM: 'is not writable',
  EROFS: 'is on a read-only disk',
  ENOSPC: 'is on a full disk',
  EDQUOT: 'is on a disk where you have exceeded your quota',
  ENOTDIR: 'is inside something that is not a folder',
  EEXIST: 'already exists and is not a folder',
  EISDIR: 'is a folder where a file should be',
  ENOENT: 'cannot be created there',
  ENAMETOOLONG: 'has too long a name',
  ELOOP: 'is a circular symbolic link',
}

const FREE = 'free some space on the disk; your files are not lost'
const CHOOSE = 'choose another folder with --workspace FOLDER or SPLITBRAIN_WORKSPACE'

const NEXT: { readonly [code: string]: string } = { ENOSPC: FREE, EDQUOT: FREE }

/**
 * Runs `save`. If the workspace is unusable, returns the warning that `what`, such as "notebook", exists
 * only in memory. Otherwise returns null.
 */
export function trySave(what: string, save: () => void): string | null {
  const problem = catchError(WorkspaceProblem, save)
  if (!(problem instanceof WorkspaceProblem)) return null
  return `Your ${what} is not saved: ${problem.reason}. ${capitalize(problem.next)}.`
}

/** Builds the error for a file that must not be modified because a newer version of the program wrote it. */
export function newerFile(file: string): WorkspaceProblem {
  const reason = `a newer version of splitbrain has written ${displayPath(file)}`
  return new WorkspaceProblem(
    file,
    `the workspace cannot be used: ${reason}`,
    'use that version, or choose another folder with --workspace FOLDER',
    reason,
  )
}
