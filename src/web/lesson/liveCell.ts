/** Runs and edits one cell of a lesson's page, and hands its figure over to the live player. */

import { figureAlgorithm } from '../../lessons/format/algorithm/figureAlgorithm.ts'
import { commandsAt } from '../../lessons/format/figure/applySetting.ts'
import { cellsOf, isRun, type Lesson, type RunCell } from '../../lessons/format/lesson.ts'
import { applyEdits } from '../../lessons/run/applyEdits.ts'
import { describeRun } from '../../teaching/figure/describeRun.ts'
import type { Editor } from '../editor/createEditor.ts'
import { connectKernel } from '../kernel/connectKernel.ts'
import { type Kernel, Stopped } from '../kernel/kernel.ts'
import type { CellRequest, CellResult } from '../kernel/messages.ts'
import { needsOf } from '../kernel/needsOf.ts'
import { el } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import type { MountedPlayer } from '../player/mountPlayer.tsx'
import type { CellControls } from './cellControls.ts'
import type { LessonRecord } from './lessonRecord.ts'
import { WORDS } from './words.ts'

export class LiveCell {
  private readonly cell: RunCell
  private editor: { readonly view: Editor; readonly box: HTMLElement } | null = null
  private player: { readonly view: MountedPlayer; readonly box: HTMLElement } | null = null
  private isRunning = false

  constructor(
    private readonly controls: CellControls,
    private readonly lesson: Lesson,
    private readonly kernel: Kernel,
    private readonly record: LessonRecord,
  ) {
    this.cell = runCellOf(lesson, controls.run.id)
  }

  async runOrStop(): Promise<void> {
    if (this.isRunning) return this.kernel.stop()
    const { figure, status } = this.controls
    const { id } = this.cell
    const { changed } = this.record.work
    const chosen = figure.setting
    const request = { id, changed, setting: this.editor === null ? chosen : undefined }
    const result = await this.run(request)
    if (result === undefined) return
    // The reader has changed a control meanwhile, and already sees the run for it.
    if (figure.setting !== chosen) return status.replaceChildren()
    const cell = runCellOf(applyEdits(this.lesson, { changed, scratch: [] }), id)
    const title = `${this.lesson.title}: ${id}`
    const card = figureAlgorithm(this.lesson, cell)
    const shown = describeRun(cell, result.figure, { title, setting: request.setting, card })
    const isEmpty = shown.steps.length + shown.verdicts.length === 0 && shown.panels.views === ''
    this.closePlayer()
    figure.show(shown)
    figure.body.classList.remove('is-stale')
    if (result.problem === null) await this.record.finish(id)
    const outcome = result.problem !== null ? WORDS.failed : isEmpty ? WORDS.noOutput : WORDS.ran(result.ms)
    status.textContent = needsOf(this.lesson, request).followsEdit
      ? `${outcome}, ${WORDS.afterEdit}`
      : outcome
  }

  /** Replaces the picture with the live player, paused at the figure's step, or brings the picture back. */
  async takeOverOrReturn(): Promise<void> {
    if (this.player !== null) return this.closePlayer()
    const { figure, status, takeOverButton } = this.controls
    figure.pause()
    status.textContent = WORDS.loading
    const { mountPlayer } = await loadBundle<typeof import('../player/mountPlayer.tsx')>('player')
    const { start } = figure
    status.textContent = ''
    if (this.player !== null || start === null) return
    const box = el('div', 'fig-player')
    figure.body.after(box)
    const view = mountPlayer(box, { connect: connectKernel, start, autoplay: false, hasLinks: true })
    this.player = { view, box }
    figure.player = view
    figure.element.classList.add('is-taken-over')
    takeOverButton.textContent = WORDS.backToFigure
  }

  private closePlayer(): void {
    if (this.player === null) return
    const { figure, takeOverButton } = this.controls
    this.player.view.unmount()
    this.player.box.remove()
    this.player = null
    figure.player = null
    figure.element.classList.remove('is-taken-over')
    takeOverButton.textContent = WORDS.takeOver
    takeOverButton.scrollIntoView({ block: 'nearest' })
  }

  editOrReset(): Promise<void> {
    return this.editor === null ? this.edit(true) : this.reset()
  }

  async edit(takesFocus: boolean): Promise<void> {
    const { createEditor } = await loadBundle<typeof import('../editor/createEditor.ts')>('editor')
    if (this.editor !== null) return
    const { id, kind } = this.cell
    const { editButton, figure } = this.controls
    const own = this.record.work.changed.find((one) => one.id === id)
    const box = el('div', { className: 'cell-editor' })
    editButton.parentElement!.before(box)
    figure.commands.open = true
    const text = own?.text ?? this.shownText
    const view = createEditor(box, {
      text,
      label: WORDS.cellLabel(id),
      language: kind === 'ts' ? 'typescript' : 'plain',
      onChange: (text) => {
        this.markStale()
        void this.store(text)
      },
      onRun: () => this.controls.runButton.click(),
    })
    this.editor = { view, box }
    figure.element.classList.add('is-edited')
    editButton.textContent = WORDS.reset
    if (own !== undefined) this.markStale()
    if (takesFocus) view.focus()
    if (own === undefined && text !== this.cell.source) await this.store(text)
  }

  /** The cell's text under the current setting of its controls. */
  private get shownText(): string {
    const { cell } = this
    const { setting } = this.controls.figure
    if (setting === undefined || cell.kind !== 'scenario') return cell.source
    const lines = cell.source.split('\n')
    for (const { text, line } of commandsAt(cell, setting)) lines[line - cell.line - 1] = text
    return lines.join('\n')
  }

  private async reset(): Promise<void> {
    const { editButton, figure } = this.controls
    if (this.isRunning) this.kernel.stop()
    this.editor!.view.destroy()
    this.editor!.box.remove()
    this.editor = null
    await this.store(this.cell.source)
    this.closePlayer()
    figure.element.classList.remove('is-edited')
    figure.body.classList.remove('is-stale')
    figure.showRecorded()
    editButton.textContent = WORDS.edit
  }

  private markStale(): void {
    this.controls.figure.body.classList.add('is-stale')
    if (!this.isRunning) this.controls.status.textContent = WORDS.stale
  }

  private store(text: string): Promise<void> {
    const { id, kind: language, source } = this.cell
    return this.record.edit({ id, language, source, text })
  }

  /** Shows the run's progress and offers to stop it. Returns undefined if it was stopped. */
  private async run(request: CellRequest): Promise<CellResult | undefined> {
    const { runButton, status } = this.controls
    const setRunning = (isRunning: boolean): void => {
      this.isRunning = isRunning
      runButton.textContent = isRunning ? WORDS.stop : WORDS.run
      runButton.classList.toggle('is-running', isRunning)
      // Keeps a screen reader from announcing each progress report.
      status.ariaBusy = String(isRunning)
    }
    setRunning(true)
    status.textContent = WORDS.running
    try {
      return await this.kernel.ask('cell', request, {
        ...needsOf(this.lesson, request),
        onProgress: (progress) => status.replaceChildren(WORDS.searching(progress)),
      })
    } catch (error) {
      if (!(error instanceof Stopped)) throw error
      status.textContent = WORDS.stopped
      return undefined
    } finally {
      setRunning(false)
    }
  }
}

function runCellOf(lesson: Lesson, id: string): RunCell {
  return cellsOf(lesson)
    .filter(isRun)
    .find((cell) => cell.id === id)!
}
