/** Stores a learner's progress and answers in the browser, apart from those of other courses on the same host. */

import type { WorkFiles } from '../../learner/archive/workArchive.ts'
import {
  NO_PROGRESS,
  type Progress,
  progressText,
  readStoredProgress,
} from '../../learner/workspace/progress.ts'
import { migrateSavedLines } from '../../migrations/scenario/savedLines.ts'
import { Database, type StorageProblem } from './database.ts'
import { type Draft, leaveDrafts, newDraftsKey, takeDrafts } from './drafts.ts'
import { type LessonWork, NO_WORK, withEdit } from './lessonWork.ts'
import { isSameAnswer, NO_ANSWER, type StoredAnswer, withTyped } from './storedAnswer.ts'
import { STORAGE_WORDS } from './words.ts'

const PROGRESS = 'progress'
const ANSWER = 'answer/'
const LESSON = 'lesson/'
const FILES = 'files'

/** No method rejects. If the browser can't store something, it stays in memory and `onProblem` says so. */
export class CourseStorage {
  private readonly database: Database
  private readonly tabs: BroadcastChannel
  /** The latest draft of each text that may not be stored yet. */
  private readonly drafts = new Map<string, Draft>()
  /** The drafts that the database has, if only in its memory. */
  private readonly handedOver = new WeakSet<Draft>()
  /** Where `drafts` are copied at each keystroke, because a busy browser may end a page without `pagehide`. */
  private readonly typingKey: string

  /** `course` is the course's id, or null for the built-in one. `onProblem` gets a sentence, or null once saved. */
  constructor(course: string | null, onProblem: (sentence: string | null) => void) {
    const name = course === null ? 'splitbrain' : `splitbrain/${course}`
    let reported: StorageProblem | null = null
    const report = (problem: StorageProblem | null): void => {
      if (problem !== reported) onProblem(problem && STORAGE_WORDS[problem])
      reported = problem
      if (!this.hasUnsaved) this.forgetStored()
    }
    this.tabs = new BroadcastChannel(name)
    this.database = new Database(name, report, (key) => this.tabs.postMessage(key))
    const [closed, typing] = [`${name} drafts `, `${name} typing `]
    this.typingKey = newDraftsKey(typing)
    for (const draft of [closed, typing].flatMap(takeDrafts)) void this.saveDraft(draft)
    // An open tab takes a closed one's drafts at once, so that they can't replace what it types later.
    for (const event of ['storage', 'pageshow']) addEventListener(event, () => this.adopt(takeDrafts(closed)))
    addEventListener('pagehide', () => {
      leaveDrafts(newDraftsKey(closed), [...this.drafts.values()])
      leaveDrafts(this.typingKey, [])
    })
  }

  private async adopt(drafts: readonly Draft[]): Promise<void> {
    if (drafts.length === 0) return
    await Promise.all(drafts.map((draft) => this.saveDraft(draft)))
    // A channel doesn't deliver to the tab that sends.
    this.tabs.dispatchEvent(new Event('message'))
  }

  /** Remembers `draft` for the next page, until `saved` resolves and the storage has everything. */
  async keepDraft(draft: Draft, saved: Promise<unknown>): Promise<void> {
    const slot =
      'edit' in draft ? JSON.stringify([draft.lesson, { ...draft.edit, text: '' }]) : draft.typed.id
    this.drafts.set(slot, draft)
    leaveDrafts(this.typingKey, [...this.drafts.values()])
    await saved
    this.handedOver.add(draft)
    if (!this.hasUnsaved) this.forgetStored()
  }

  private forgetStored(): void {
    for (const [slot, draft] of this.drafts) if (this.handedOver.has(draft)) this.drafts.delete(slot)
    leaveDrafts(this.typingKey, [...this.drafts.values()])
  }

  saveDraft(draft: Draft): Promise<void> {
    if ('edit' in draft)
      return this.keepDraft(
        draft,
        this.changeLesson(draft.lesson, (work) => withEdit(work, draft.edit)),
      )
    const { folder, bases, typed } = draft
    const change = (stored: StoredAnswer): StoredAnswer =>
      withTyped(stored, bases.find((base) => base && isSameAnswer(stored.files, base)) ?? null, typed)
    return this.keepDraft(draft, this.changeAnswer(folder, change))
  }

  /** Whether something exists only in this tab's memory. */
  get hasUnsaved(): boolean {
    return this.database.hasUnsaved
  }

  /** Whether a failed read has hidden some of the stored work from this tab. */
  get hasUnread(): boolean {
    return this.database.hasUnread('')
  }

  /** Calls `listener` when another tab has stored something. */
  onChange(listener: () => void): void {
    this.tabs.addEventListener('message', listener)
  }

  async progress(): Promise<Progress> {
    return progressIn((await this.database.readAll(PROGRESS)).get(''))
  }

  /** Applies `change` to the latest progress of any tab. */
  async record(change: (progress: Progress) => Progress): Promise<void> {
    await this.database.update(PROGRESS, (stored) => progressText(change(progressIn(stored))))
  }

  /** Returns the answers by their folder in a workspace, such as `answers/raft-log` or `project`. */
  answers(): Promise<ReadonlyMap<string, StoredAnswer>> {
    return this.database.readAll(ANSWER) as Promise<ReadonlyMap<string, StoredAnswer>>
  }

  get hasUnreadAnswers(): boolean {
    return this.database.hasUnread(ANSWER)
  }

  changeAnswer(folder: string, change: (stored: StoredAnswer) => StoredAnswer): Promise<StoredAnswer> {
    return this.database.update(ANSWER + folder, (stored) =>
      change((stored as StoredAnswer | undefined) ?? NO_ANSWER),
    )
  }

  /** Returns what the learner has typed into each lesson, by its id. See `hasUnreadLessons`. */
  async lessons(): Promise<ReadonlyMap<string, LessonWork>> {
    const stored = await this.database.readAll(LESSON)
    return new Map([...stored].map(([id, work]) => [id, workIn(work)]))
  }

  async lesson(id: string): Promise<LessonWork> {
    return (await this.lessons()).get(id) ?? NO_WORK
  }

  get hasUnreadLessons(): boolean {
    return this.database.hasUnread(LESSON)
  }

  /** `change` returns the fields to replace. */
  changeLesson(id: string, change: (work: LessonWork) => Partial<LessonWork>): Promise<LessonWork> {
    return this.database.update(LESSON + id, (stored) => ({ ...workIn(stored), ...change(workIn(stored)) }))
  }

  /** Returns the imported files that no page shows, such as scenarios, by their path in a workspace. */
  async files(): Promise<WorkFiles> {
    return filesIn((await this.database.readAll(FILES)).get(''))
  }

  /** `change` edits a copy of the stored files. */
  changeFiles(change: (files: Map<string, Uint8Array>) => void): Promise<WorkFiles> {
    return this.database.update(FILES, (stored) => {
      const files = new Map(filesIn(stored))
      change(files)
      return files
    })
  }
}

function workIn(stored: unknown): LessonWork {
  return migrateSavedLines({ ...NO_WORK, ...(stored as Partial<LessonWork>) })
}

function filesIn(stored: unknown): WorkFiles {
  return (stored as WorkFiles | undefined) ?? new Map()
}

function progressIn(stored: unknown): Progress {
  return typeof stored === 'string' ? readStoredProgress(stored).progress : NO_PROGRESS
}
