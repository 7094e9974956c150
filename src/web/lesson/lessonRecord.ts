/** Remembers what a reader has done in a lesson. Answers are stored in the format of the terminal's progress. */

import { ownValue } from '../../core/base/ownValue.ts'
import {
  hasOpened,
  type LessonProgress,
  NOT_BEGUN,
  withLesson,
  withOpened,
} from '../../learner/workspace/progress.ts'
import type { ChangedCell } from '../../lessons/run/savedResults.ts'
import type { LiveLesson } from '../../teaching/export/index.ts'
import type { CourseStorage } from '../storage/courseStorage.ts'
import { type LessonEdit, type LessonWork, NO_WORK, withEdit } from '../storage/lessonWork.ts'

/** Each change applies to this tab's copy at once, and then to the stored one, which another tab may have changed. */
export class LessonRecord {
  progress = NOT_BEGUN
  work = NO_WORK
  /** Called once a change of `progress` has been stored. */
  onProgress = (): void => {}
  /** Counts this tab's changes, because a read that began before one of them lacks it. */
  private changes = 0
  private readonly listeners: (() => void)[] = []

  constructor(
    private readonly live: LiveLesson,
    /** Null in an embedded figure or puzzle and on a notebook's page, which start afresh every time. */
    private readonly storage: CourseStorage | null,
  ) {
    storage?.onChange(() => void this.catchUp(storage))
  }

  /** Calls `listener` after `work` has taken over what another tab has stored. */
  onWork(listener: () => void): void {
    this.listeners.push(listener)
  }

  private async catchUp(storage: CourseStorage): Promise<void> {
    // Edits that were made after a failed read exist only in this tab.
    if (storage.hasUnreadLessons) return
    const { changes } = this
    const stored = await storage.lesson(this.live.lesson.id)
    if (this.changes !== changes) return
    this.work = stored
    for (const listener of this.listeners) listener()
  }

  editOf(cell: string): ChangedCell | undefined {
    return this.work.changed.find(({ id }) => id === cell)
  }

  /** Returns whether a challenge's solution was shown before the reader had solved it. */
  isRevealed(challenge: string): boolean {
    return this.progress.revealed?.includes(challenge) === true
  }

  async load(): Promise<void> {
    if (this.storage === null) return
    const { id } = this.live.lesson
    const { lessons } = await this.storage.progress()
    this.progress = ownValue(lessons, id) ?? NOT_BEGUN
    this.work = await this.storage.lesson(id)
  }

  async finish(
    cell: string,
    more: (before: LessonProgress) => Partial<LessonProgress> = () => ({}),
  ): Promise<void> {
    const { required } = this.live
    await this.record((before) => {
      const done = [...new Set([...before.done, cell])]
      const finished = before.finished || (required.length > 0 && required.every((id) => done.includes(id)))
      return { ...withOpened(before, []), ...more(before), done, finished }
    })
  }

  /** Records that the reader has opened the optional part that contains a question. */
  async open(cell: string): Promise<void> {
    if (!hasOpened(this.progress, cell)) await this.record((before) => withOpened(before, [cell]))
  }

  private async record(change: (before: LessonProgress) => LessonProgress): Promise<void> {
    const { lesson } = this.live
    this.progress = change(this.progress)
    await this.storage?.record((all) => ({
      ...withLesson(all, lesson.id, change(ownValue(all.lessons, lesson.id) ?? NOT_BEGUN)),
      last: { kind: 'lesson', id: lesson.id },
    }))
    this.onProgress()
  }

  /** Like `save`, but the edit also survives if the page closes at once. */
  async edit(edit: LessonEdit): Promise<void> {
    this.changes++
    this.work = { ...this.work, ...withEdit(this.work, edit) }
    if (this.storage?.hasUnreadLessons === false)
      await this.storage.saveDraft({ lesson: this.live.lesson.id, edit })
  }

  async save(change: (work: LessonWork) => Partial<LessonWork>): Promise<void> {
    this.changes++
    this.work = { ...this.work, ...change(this.work) }
    // The change could replace an edit or a game that the page couldn't read and show. The storage has warned of this.
    if (this.storage === null || this.storage.hasUnreadLessons) return
    await this.storage.changeLesson(this.live.lesson.id, change)
  }
}
