/** The entry point of the bundle `appCells`: it edits and runs a `ts app` block, and hands its figure over to the reader. */
import type { ReplayPath } from '../../core/base/app/appResult.ts'
import { messageOf } from '../../core/base/errors.ts'
import { describeBlock } from '../../teaching/figure/app/describeBlock.ts'
import type { Editor } from '../editor/createEditor.ts'
import { Kernel, Stopped } from '../kernel/kernel.ts'
import type { LessonRecord } from '../lesson/lessonRecord.ts'
import { offerUndo } from '../lesson/offerUndo.ts'
import { WORDS } from '../lesson/words.ts'
import { el } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import type { AppJobs } from './appWorker.ts'
import type { BlockControls } from './blockControls.ts'
import { HandPlay } from './handPlay.ts'

/** The blocks of a page share one worker, because the compiler and the SQL parser take much memory. */
const kernel = new Kernel<AppJobs>(null, null, 'appWorker')

export class LiveBlock {
  private editor: { readonly view: Editor; readonly box: HTMLElement } | null = null
  private hand: HandPlay | null = null
  /** The text whose results the figure shows. */
  private shownSource: string
  private undoButton: HTMLElement | null = null
  private isRunning = false
  private isMoving = false

  constructor(
    private readonly controls: BlockControls,
    private readonly record: LessonRecord,
  ) {
    this.shownSource = controls.data.source
    record.onWork(() => this.catchUp())
  }

  async runOrStop(): Promise<void> {
    if (this.isRunning) return kernel.stop()
    const { data, status, figure } = this.controls
    const source = this.source
    this.setRunning(true)
    status.textContent = WORDS.running
    try {
      const result = await kernel.ask(
        'check',
        { id: data.id, source },
        { compiles: true, onProgress: (progress) => status.replaceChildren(WORDS.searching(progress)) },
      )
      this.closeHand()
      this.shownSource = source
      figure.show(describeBlock(result))
      figure.element.classList.toggle('is-stale', source !== this.source)
      this.editor?.view.markLines(result.problemLine === null ? [] : [result.problemLine])
      if (result.problem === null) await this.record.finish(data.id)
      status.textContent = result.problem === null ? WORDS.ran(result.ms) : WORDS.failed(result.problemLine)
    } catch (error) {
      if (!(error instanceof Stopped)) throw error
      status.textContent = WORDS.stopped
    } finally {
      this.setRunning(false)
    }
  }

  async takeOverOrReturn(): Promise<void> {
    if (this.hand !== null) return this.closeHand()
    const { figure, code, footerStatus } = this.controls
    const { position } = figure
    if (position === null) return
    figure.rest()
    footerStatus.textContent = WORDS.loading
    const hand: HandPlay = new HandPlay(
      position.name,
      code,
      (trail) => void this.move(hand, position.index, trail),
    )
    await this.move(hand, position.index, position.trail)
  }

  editOrReset(): Promise<void> {
    return this.editor === null ? this.edit(true) : this.reset()
  }

  async edit(takesFocus: boolean): Promise<void> {
    const { createEditor } = await loadBundle<typeof import('../editor/createEditor.ts')>('editor')
    if (this.editor !== null) return
    const { data, code, editButton, runButton } = this.controls
    const own = this.record.editOf(data.id)
    const box = el('div', 'cell-editor')
    code.after(box)
    code.hidden = true
    const view = createEditor(box, {
      text: own?.text ?? data.source,
      label: WORDS.cellLabel(data.id),
      onChange: (text) => {
        this.markStale()
        void this.store(text)
      },
      onRun: () => runButton.click(),
    })
    this.editor = { view, box }
    editButton.textContent = WORDS.reset
    if (own !== undefined) this.markStale()
    if (takesFocus) view.focus()
  }

  private get source(): string {
    return this.editor?.view.text() ?? this.controls.data.source
  }

  /** The first move replaces the figure with `hand`. */
  private async move(hand: HandPlay, index: number, trail: ReplayPath): Promise<void> {
    if (this.isMoving) return
    const { data, figure, element, footerStatus, takeOverButton } = this.controls
    const { hand: before, shownSource: source } = this
    this.isMoving = true
    try {
      const playback = await kernel.ask('play', { id: data.id, source, index, trail }, { compiles: true })
      footerStatus.textContent = ''
      // Meanwhile, the reader may have gone back to the figure, or run another text.
      if (this.hand !== before || this.shownSource !== source) return
      if (before === null) figure.element.after(hand.element)
      this.hand = hand
      element.classList.add('is-taken-over')
      takeOverButton.textContent = WORDS.backToFigure
      hand.show(playback)
    } catch (error) {
      footerStatus.textContent = error instanceof Stopped ? WORDS.stopped : messageOf(error)
    } finally {
      this.isMoving = false
    }
  }

  private closeHand(): void {
    const { element, figure, takeOverButton } = this.controls
    this.hand?.element.remove()
    this.hand = null
    element.classList.remove('is-taken-over')
    takeOverButton.textContent = WORDS.takeOver
    figure.rest()
  }

  /** Shows the stored edit, if that isn't the one on the page. */
  private catchUp(): void {
    const { data } = this.controls
    const text = this.record.editOf(data.id)?.text ?? data.source
    if (text === this.source) return
    if (this.editor === null) return void this.edit(false)
    this.editor.view.setText(text)
    this.markStale()
  }

  private async reset(): Promise<void> {
    const { data, code, editButton, figure, status } = this.controls
    const own = this.record.editOf(data.id)
    if (this.isRunning) kernel.stop()
    this.editor!.view.destroy()
    this.editor!.box.remove()
    this.editor = null
    code.hidden = false
    this.closeHand()
    this.shownSource = data.source
    figure.show(data.block)
    figure.element.classList.remove('is-stale')
    editButton.textContent = WORDS.edit
    if (own !== undefined)
      this.undoButton = offerUndo(editButton, () => this.record.edit(own).then(() => this.catchUp()))
    await this.store(data.source)
    status.textContent = ''
  }

  private markStale(): void {
    this.undoButton?.remove()
    this.controls.figure.element.classList.add('is-stale')
    if (!this.isRunning) this.controls.status.textContent = WORDS.stale
  }

  private store(text: string): Promise<void> {
    const { id, source } = this.controls.data
    return this.record.edit({ id, language: 'ts', source, text })
  }

  private setRunning(isRunning: boolean): void {
    const { runButton, status } = this.controls
    this.isRunning = isRunning
    runButton.textContent = isRunning ? WORDS.stop : WORDS.run
    runButton.classList.toggle('is-running', isRunning)
    // Keeps a screen reader from announcing each progress report.
    status.ariaBusy = String(isRunning)
  }
}
