/** Reads and changes a notebook's file, which an editor or another instance may be changing too. */
import { isUtf8 } from 'node:buffer'
import { accessSync, chmodSync, chownSync, constants, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { attempt, catchError } from '../../../core/base/errors.ts'
import { decodeText, EncodingProblem } from '../../../core/base/formats/decodeText.ts'
import { say, t } from '../../../core/base/text/language.ts'
import { displayPath } from '../../../host/files/displayPath.ts'
import { exists, unlessMissing } from '../../../host/files/exists.ts'
import { explainFileErrors, WorkspaceProblem } from '../../../host/files/fileErrors.ts'
import { readAtMost } from '../../../host/files/readAtMost.ts'
import { withLock } from '../../../host/files/withLock.ts'
import { followLinks, makeFolder, writeAtomically } from '../../../host/files/writeAtomically.ts'
import { LessonProblem } from '../../../lessons/format/parseLesson.ts'
import { type NotebookDocument, parseNotebook } from '../../../lessons/notebook/parseNotebook.ts'

/** Says why a notebook can't be read or changed, in the learner's language. */
export class NotebookProblem extends Error {
  override readonly name = 'NotebookProblem'
}

/** Throws `NotebookProblem`. */
export function readDocument(path: string): NotebookDocument {
  return explainNotebookErrors(path, () => {
    const text = catchError(EncodingProblem, () => decodeText(bytesOf(path)))
    if (typeof text === 'string') return parseNotebook(path, text)
    const reason = t("this text isn't in UTF-8, but in an encoding such as GBK. Save the file as UTF-8")
    throw new LessonProblem(basename(path), text.line, reason)
  })
}

/**
 * Replaces the file atomically with the `source` that `change` returns. Unlike `updateFile`, it passes on the exact
 * text, with its byte order mark and line endings, and never creates the file. Throws `NotebookProblem`.
 */
export function changeMarkdown<T extends { readonly source: string }>(
  path: string,
  change: (source: string) => T,
): T {
  const tryOnce = (isHeld: () => boolean): T | null => {
    const bytes = bytesOf(path)
    if (!isUtf8(bytes) || bytes.includes(0))
      throw new NotebookProblem(
        t("{file} is read-only here, because it isn't in UTF-8", { file: displayPath(path) }),
      )
    accessSync(path, constants.W_OK)
    const { mode, uid, gid } = statSync(path)
    const changed = change(bytes.toString())
    // An editor takes no lock, so it may have saved while the new text was being synced.
    if (!writeAtomically(path, changed.source, () => isHeld() && bytesOf(path).equals(bytes))) return null
    attempt(() => chownSync(path, uid, gid), null)
    attempt(() => chmodSync(path, mode), null)
    return changed
  }
  return explainNotebookErrors(path, () => {
    bytesOf(path)
    // The new text is written beside the file first, so the folder has to be writable too.
    accessSync(dirname(followLinks(path)), constants.W_OK)
    for (;;) {
      const changed = withLock(lockOf(path), tryOnce)
      if (changed !== null) return changed
    }
  })
}

/** Creates a notebook that has only its title. Returns false if the file exists. Throws `NotebookProblem`. */
export function createMarkdown(path: string, title: string): boolean {
  return createFile(path, `# ${title}\n`)
}

/** Like `createMarkdown`, with any text. */
export function createFile(path: string, text: string): boolean {
  return explainNotebookErrors(path, () => {
    makeFolder(dirname(path))
    return withLock(lockOf(path), () => !exists(path) && writeAtomically(path, text))
  })
}

/** Converts the errors of the file system and of the parser to a `NotebookProblem`. */
export function explainNotebookErrors<T>(path: string, work: () => T): T {
  try {
    return explainFileErrors(path, work)
  } catch (error) {
    if (error instanceof WorkspaceProblem) throw new NotebookProblem(say(error.reason))
    throw error instanceof LessonProblem ? new NotebookProblem(error.message) : error
  }
}

/** The notebook may be in any folder, where `NAME.md.lock` could be the user's own file. */
function lockOf(path: string): string {
  return join(dirname(followLinks(path)), '.splitbrain.lock')
}

/** The longest notebook that the parser accepts fits in this, even in UTF-16. */
const MAX_MEGABYTES = 60

function bytesOf(path: string): Buffer {
  const file = displayPath(path)
  const bytes = unlessMissing(() => readAtMost(path, MAX_MEGABYTES * 1024 ** 2) ?? 'tooLarge')
  if (bytes === null) throw new NotebookProblem(t('{file} no longer exists', { file }))
  if (bytes === 'tooLarge')
    throw new NotebookProblem(
      t('{file} is larger than {size} MB, which is too large for a notebook', { file, size: MAX_MEGABYTES }),
    )
  return bytes
}
