/** Shows the progress of a long search on one line of a terminal, which it keeps rewriting. */
import { t } from '../../../src/core/base/language.ts'
import { lineText, plain } from '../../../src/core/base/view.ts'
import { cutLine } from '../../../src/core/draw/wrap.ts'
import type { Progress } from '../../../src/core/scenario/session.ts'
import { progressText } from '../../lines/searchProgress.ts'
import type { Io } from '../command.ts'

const SHOW_EVERY_MS = 500
const CLEAR_LINE = '\r\u001b[K'

export class ProgressMeter {
  private readonly began = performance.now()
  private shownAt = this.began

  constructor(private readonly io: Io) {}

  show(progress: Progress): void {
    const { io, began } = this
    if (!io.interactive || performance.now() - this.shownAt < SHOW_EVERY_MS) return
    this.shownAt = performance.now()
    const text = progressText(progress, this.shownAt - began, t('Ctrl-C stops'))
    io.err(CLEAR_LINE + lineText(cutLine(plain(text), io.columns - 1)), 'verbatim')
  }

  clear(): void {
    if (this.shownAt > this.began) this.io.err(CLEAR_LINE, 'verbatim')
  }
}
