/** Hands what was typed last to the next page. A closing page can't wait for IndexedDB, but localStorage writes at once. */
import { attempt } from '../../core/base/errors.ts'
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { LessonEdit } from './lessonWork.ts'
import type { Backup } from './storedAnswer.ts'

export type Draft = AnswerDraft | { readonly lesson: string; readonly edit: LessonEdit }

export interface AnswerDraft {
  readonly folder: string
  /** The versions that may be stored, depending on whether the page's last write finished. */
  readonly bases: readonly (AnswerTexts | null)[]
  readonly typed: Backup
}

/** Returns a key that sorts after the earlier ones. */
export function newDraftsKey(prefix: string): string {
  return `${prefix}${Date.now()} ${Math.random()}`
}

export function leaveDrafts(key: string, drafts: readonly Draft[]): void {
  if (drafts.length > 0) attempt(() => localStorage.setItem(key, JSON.stringify(drafts)), undefined)
  else attempt(() => localStorage.removeItem(key), undefined)
}

/** Removes the drafts that other pages have left, and returns them, oldest first. */
export function takeDrafts(prefix: string): Draft[] {
  const keys = attempt(() => Object.keys(localStorage), []).filter((key) => key.startsWith(prefix))
  return keys.sort().flatMap((key) => {
    const drafts = attempt((): unknown => JSON.parse(localStorage.getItem(key) ?? ''), [])
    localStorage.removeItem(key)
    return Array.isArray(drafts) ? drafts : []
  })
}
