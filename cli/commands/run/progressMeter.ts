/** Shows the progress of a long search: on one line that a terminal keeps rewriting, and elsewhere on an occasional one. */
import { t } from '../../../src/core/base/text/language.ts'
import { lineText, plain } from '../../../src/core/base/views/view.ts'
import { cutLine, safeLine } from '../../../src/core/draw/wrap.ts'
import type { Progress } from '../../../src/core/scenario/session.ts'
import { progressText } from '../../lines/searchProgress.ts'
import type { Io } from '../command.ts'

const SHOW_EVERY_MS = 500
const LOG_EVERY_MS = 30_000
/** A search that ends sooner needs no note. */
const NOTE_AFTER_MS = 2000
const CLEAR_LINE = '\r\u001b[K'

export class ProgressMeter {
  private readonly began = performance.now()
  private shownAt = this.began
  private hasNoted = false

  constructor(
    private readonly io: Io,
    private readonly stopHint = t('Ctrl-C stops'),
  ) {}

  show(progress: Progress): void {
    const { io, began } = this
    const now = performance.now()
    if (progress.kind === 'explore' && progress.growing && !this.hasNoted && now - began >= NOTE_AFTER_MS) {
      this.hasNoted = true
      this.clear()
      const field = safeLine(progress.growing)
      io.err(`${t('{field} keeps growing, so this search may never end; give it a limit', { field })}\n`)
    }
    if (now - this.shownAt < (io.interactive ? SHOW_EVERY_MS : LOG_EVERY_MS)) return
    this.shownAt = now
    const text = progressText(progress, now - began, this.stopHint)
    if (io.interactive) io.err(CLEAR_LINE + lineText(cutLine(plain(text), io.columns - 1)), 'verbatim')
    else io.err(`${text}\n`, 'verbatim')
  }

  clear(): void {
    if (this.io.interactive && this.shownAt > this.began) this.io.err(CLEAR_LINE, 'verbatim')
  }
}
