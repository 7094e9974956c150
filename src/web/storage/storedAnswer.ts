/** Defines an answer as the browser stores it, and the changes to it, none of which discards any work. */
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'

export interface StoredAnswer {
  /** Null until the learner has changed the starter. */
  readonly files: AnswerTexts | null
  /** Increases with each change of `files`. */
  readonly revision: number
  /** The versions that were replaced or set aside, oldest first. */
  readonly backups: readonly Backup[]
}

export interface Backup {
  readonly id: string
  /** Milliseconds since 1970. */
  readonly at: number
  readonly files: AnswerTexts
}

export const NO_ANSWER: StoredAnswer = { files: null, revision: 0, backups: [] }

/**
 * Stores what a tab has typed into the version `base`. If the stored version is another one, because another tab
 * has changed it or this tab couldn't read it, it stays, and the typed version becomes the backup with the tab's id.
 */
export function withTyped(stored: StoredAnswer, base: AnswerTexts | null, typed: Backup): StoredAnswer {
  const backups = stored.backups.filter(({ id }) => id !== typed.id)
  if (stored.files === null || isSameAnswer(base, stored.files))
    return { files: typed.files, revision: stored.revision + 1, backups }
  return { ...stored, backups: isSameAnswer(stored.files, typed.files) ? backups : [...backups, typed] }
}

/** Replaces the answer with `next.files`. The old version becomes a backup with the id and time of `next`. */
export function withReplaced(stored: StoredAnswer, next: Backup): StoredAnswer {
  const { files, revision } = stored
  if (isSameAnswer(files, next.files)) return stored
  const backups = stored.backups.filter(
    (one) => ![files, next.files].some((it) => isSameAnswer(it, one.files)),
  )
  return {
    files: next.files,
    revision: revision + 1,
    backups: files ? [...backups, { ...next, files }] : backups,
  }
}

/** Adds the imported backups whose version isn't stored yet. */
export function withBackups(stored: StoredAnswer, imported: readonly Backup[]): StoredAnswer {
  const added = imported.filter(
    ({ files }) => ![stored, ...stored.backups].some((one) => isSameAnswer(one.files, files)),
  )
  return { ...stored, backups: [...stored.backups, ...added].sort((a, b) => a.at - b.at) }
}

export function isSameAnswer(a: AnswerTexts | null, b: AnswerTexts): boolean {
  const names = Object.keys(b)
  return a !== null && Object.keys(a).length === names.length && names.every((name) => a[name] === b[name])
}

export function backupOf(files: AnswerTexts, id = Math.random().toString(36).slice(2)): Backup {
  return { id, at: Date.now(), files }
}
