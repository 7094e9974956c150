/** Runs and edits one cell of a lesson's page, and hands its figure over to the live player. */

import { figureAlgorithm } from '../../lessons/format/algorithm/figureAlgorithm.ts'
import { commandsAt } from '../../lessons/format/figure/applySetting.ts'
import { cellsOf, isRun, type Lesson, type RunCell } from '../../lessons/format/lesson.ts'
import { editFigures, followsEdit, withoutDirectives } from '../../lessons/run/editedFigures.ts'
import type { ChangedCell } from '../../lessons/run/savedResults.ts'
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
import { offerUndo } from './offerUndo.ts'
import { raiseCommands } from './raiseCommands.ts'
import { WORDS } from './words.ts'

export class LiveCell {
  private readonly cell: RunCell
  private editor: { readonly view: Editor; readonly box: HTMLElement } | null = null
  private player: { readonly view: MountedPlayer; readonly box: HTMLElement } | null = null
  private undoButton: HTMLElement | null = null
  private isRunning = false

  constructor(
    private readonly controls: CellControls,
    private readonly lesson: Lesson,
    private readonly kernel: Kernel,
    private readonly record: LessonRecord,
  ) {
    this.cell = runCellOf(lesson, controls.run.id)
    const { onRun } = controls.figure
    controls.figure.onRun = () => {
      onRun()
      // Until the reader types, the editor follows the figure's controls.
      if (this.own === undefined) this.editor?.view.setText(this.shownText)
    }
    record.onWork(() => this.catchUp())
  }

  async runOrStop(): Promise<void> {
    if (this.isRunning) return this.kernel.stop()
    const { figure, status } = this.controls
    const { own } = this
    const { id } = this.cell
    const { changed } = this.record.work
    const chosen = figure.setting
    const request = { id, changed, setting: own === undefined ? chosen : undefined }
    this.showCommands()
    const result = await this.run(request)
    if (result === undefined) return
    // The reader has changed a control meanwhile, and already sees the run for it.
    if (figure.setting !== chosen) return status.replaceChildren()
    const edited = editFigures(this.lesson, { changed, scratch: [] })
    const cell = runCellOf(edited, id)
    const title = `${this.lesson.title}: ${id}`
    const card = figureAlgorithm(this.lesson, cell)
    const shown = describeRun(cell, result.figure, { title, setting: request.setting, card })
    const isEmpty = shown.steps.length + shown.verdicts.length === 0 && shown.panels.views === ''
    this.closePlayer()
    figure.show(followsEdit(edited, cell) ? { ...shown, caption: WORDS.ownRun } : shown)
    figure.body.classList.remove('is-stale')
    if (result.problem === null) await this.record.finish(id)
    if (this.own?.text !== own?.text) return this.showEdit()
    const line = this.editor && findLine(this.editor.view.text(), cell.source, result.failedLine)
    this.editor?.view.markLines(line === null ? [] : [line])
    const success = isEmpty ? WORDS.noOutput : WORDS.ran(result.ms)
    const outcome = result.problem === null ? success : WORDS.failed(line)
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
    const { id, kind, source } = this.cell
    const { editButton } = this.controls
    const box = el('div', { className: 'cell-editor' })
    editButton.parentElement!.before(box)
    raiseCommands(this.controls)
    const view = createEditor(box, {
      text: this.shownText,
      label: WORDS.cellLabel(id),
      language: kind === 'ts' ? 'typescript' : 'plain',
      onChange: (text) => {
        void this.store(text === this.authoredText ? source : text)
        this.showEdit()
      },
      onRun: () => this.controls.runButton.click(),
    })
    this.editor = { view, box }
    editButton.textContent = WORDS.reset
    if (this.own !== undefined) this.showEdit()
    if (!takesFocus) return
    this.showCommands()
    view.focus()
  }

  private get own(): ChangedCell | undefined {
    return this.record.editOf(this.cell.id)
  }

  private get shownText(): string {
    const { own } = this
    return own === undefined ? this.authoredText : withoutDirectives(own.text, own.source)
  }

  /** The author's commands under the current setting of the controls. */
  private get authoredText(): string {
    const { cell } = this
    const { setting } = this.controls.figure
    const lines = cell.source.split('\n')
    if (setting !== undefined && cell.kind === 'scenario')
      for (const { text, line } of commandsAt(cell, setting)) lines[line - cell.line - 1] = text
    return withoutDirectives(lines.join('\n'))
  }

  private showCommands(): void {
    raiseCommands(this.controls)
    this.controls.runButton.parentElement!.scrollIntoView({ block: 'nearest', behavior: 'instant' })
  }

  /** Marks the result as stale if the cell has an edit, and otherwise shows the author's figure. */
  private showEdit(): void {
    const { figure, status } = this.controls
    const isEdited = this.own !== undefined
    figure.element.classList.toggle('is-edited', isEdited)
    figure.body.classList.toggle('is-stale', isEdited)
    if (isEdited) {
      this.undoButton?.remove()
      if (!this.isRunning) status.textContent = WORDS.stale
    } else {
      this.closePlayer()
      figure.showRecorded()
    }
  }

  /** Shows the stored edit, if that isn't the one on the page. */
  private catchUp(): void {
    const { editor, own } = this
    if (editor === null) return own && void this.edit(false)
    if (editor.view.text() === (own?.text ?? this.authoredText)) return
    editor.view.setText(this.shownText)
    this.showEdit()
  }

  private async reset(): Promise<void> {
    const { own } = this
    const { editButton } = this.controls
    if (this.isRunning) this.kernel.stop()
    this.editor!.view.destroy()
    this.editor!.box.remove()
    this.editor = null
    editButton.textContent = WORDS.edit
    const stored = this.store(this.cell.source)
    this.showEdit()
    if (own !== undefined)
      this.undoButton = offerUndo(editButton, () => this.record.edit(own).then(() => this.catchUp()))
    await stored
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

/** Converts a line number of the `source` that ran to one of the editor's `text`, which lacks the figure's directives. */
function findLine(text: string, source: string, line: number | undefined): number | null {
  if (line === undefined) return null
  const ran = source.split('\n')
  const isSame = (one: string): boolean => one.trim() === ran[line - 1]?.trim()
  const numbers = text.split('\n').flatMap((one, i) => (isSame(one) ? i + 1 : []))
  return numbers[ran.slice(0, line - 1).filter(isSame).length] ?? null
}

function runCellOf(lesson: Lesson, id: string): RunCell {
  return cellsOf(lesson)
    .filter(isRun)
    .find((cell) => cell.id === id)!
}
