/** Keeps the answer in one tab's editor and the stored answer in step. */
import type { AnswerTexts } from '../../host/compiler/answerFolder.ts'
import type { CourseStorage } from './courseStorage.ts'
import { type Backup, backupOf, isSameAnswer, NO_ANSWER, withReplaced, withTyped } from './storedAnswer.ts'

export class OpenAnswer {
  /** The text in the editor. */
  files: AnswerTexts
  /** Whether this tab and another have both changed the answer. Typing then goes to a backup. */
  hasConflict = false
  private stored = NO_ANSWER
  /** The stored version that `files` is based on. */
  private base: AnswerTexts | null = null
  /** The version that was last sent to the storage. */
  private sent: AnswerTexts | null = null
  private tab = backupOf({}).id
  private isDirty = false
  private pending = 0
  private queue = Promise.resolve()
  private readonly listeners: (() => void)[] = []

  constructor(
    private readonly storage: CourseStorage,
    readonly folder: string,
    private readonly starter: AnswerTexts,
  ) {
    this.files = starter
    storage.onChange(() => void this.refresh())
  }

  get backups(): readonly Backup[] {
    return this.stored.backups
  }

  /** False until the learner has changed the starter. */
  get isStored(): boolean {
    return this.stored.files !== null
  }

  /** Whether closing the tab now could lose something. */
  get isAtRisk(): boolean {
    return this.isDirty || this.pending > 0 || this.storage.hasUnsaved
  }

  /** Calls `listener` after each change, and after each exchange with the storage. */
  onChange(listener: () => void): void {
    this.listeners.push(listener)
  }

  /** Records what the learner has typed. */
  type(files: AnswerTexts): void {
    this.files = files
    this.isDirty = true
    this.notify()
    const saved = this.enqueue(async () => {
      if (!this.isDirty) return
      this.isDirty = false
      const [base, typed] = [this.base, backupOf(this.files, this.tab)]
      this.sent = typed.files
      this.pending++
      this.stored = await this.storage.changeAnswer(this.folder, (stored) => withTyped(stored, base, typed))
      this.pending--
      this.hasConflict = !isSameAnswer(this.stored.files, typed.files)
      if (!this.hasConflict) this.base = this.stored.files
    })
    const draft = { folder: this.folder, bases: [this.base, this.sent], typed: backupOf(files, this.tab) }
    void this.storage.keepDraft(draft, saved)
  }

  /** Takes over what another tab or an import has stored, unless this tab has changes of its own. */
  refresh(): Promise<void> {
    return this.enqueue(async () => {
      this.stored = (await this.storage.answers()).get(this.folder) ?? this.stored
      // Typing that waited for the storage may have met a version that this tab couldn't read before.
      this.hasConflict ||= this.stored.backups.some(({ id }) => id === this.tab)
      if (!this.isDirty && !this.hasConflict) this.adopt()
    })
  }

  /** Replaces the answer, keeping the old one as a backup. Null chooses the stored one, which ends a conflict. */
  replace(files: AnswerTexts | null): Promise<void> {
    return this.enqueue(async () => {
      this.stored = await this.storage.changeAnswer(this.folder, (stored) =>
        files === null ? stored : withReplaced(stored, backupOf(files)),
      )
      this.tab = backupOf({}).id
      this.hasConflict = false
      this.adopt()
    })
  }

  /** Resolves once everything typed so far has reached the storage. */
  settled(): Promise<void> {
    return this.queue
  }

  private adopt(): void {
    this.base = this.stored.files
    // A starter that has gained a file since the answer was stored may import it.
    const files = { ...this.starter, ...this.stored.files }
    if (!isSameAnswer(this.files, files)) this.files = files
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    this.queue = this.queue.then(work).then(() => this.notify())
    return this.queue
  }

  private notify(): void {
    for (const listener of this.listeners) listener()
  }
}
