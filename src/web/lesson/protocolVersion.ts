/** Edits a built-in protocol, and compares the lesson's cells on that version with the original. */

import { messageOf } from '../../core/base/errors.ts'
import { sourceLineOf } from '../../core/base/sourceLine.ts'
import type { EditedProtocol, Sources } from '../../host/protocolLoader/compiledModule.ts'
import type { Lesson } from '../../lessons/format/lesson.ts'
import { type CellChange, CHANGE_KINDS, cellsUsing, changeOf } from '../../lessons/run/cellChanges.ts'
import type { Editor } from '../editor/createEditor.ts'
import { Kernel, Stopped } from '../kernel/kernel.ts'
import type { CellResult, Experiment } from '../kernel/messages.ts'
import { needsOf } from '../kernel/needsOf.ts'
import { button, el } from '../page/element.ts'
import { loadBundle } from '../page/loadBundle.ts'
import type { LessonRecord } from './lessonRecord.ts'
import { offerUndo } from './offerUndo.ts'
import { openDialog } from './openDialog.ts'
import { openPlayer } from './openPlayer.ts'
import { outputOf } from './outputOf.ts'
import { WORDS } from './words.ts'

export class ProtocolVersion {
  private readonly original: Kernel
  private readonly own: Kernel
  private readonly originalResults = new Map<string, CellResult>()
  /** The files of this release. */
  private originals: Sources = {}
  /** The files that the reader edits. Once any is edited, a later release replaces none of them. */
  private files: Sources = {}
  private undoButton: HTMLElement | null = null
  private editor: Editor | null = null
  private isRunning = false
  private readonly picker = el('select', { ariaLabel: WORDS.file })
  private readonly code = el('div', { className: 'version-code' })
  private readonly status = el('p', { className: 'standing', role: 'status' }, WORDS.loading)
  private readonly results = el('div', { className: 'changes' })

  constructor(
    private readonly protocol: string,
    private readonly lesson: Lesson,
    private readonly record: LessonRecord,
  ) {
    this.original = new Kernel(lesson)
    this.own = new Kernel(lesson)
  }

  /** `from` is the cell on which the reader opened the protocol. It runs first. */
  async open(from: string): Promise<void> {
    const body = openDialog(WORDS.versionTitle(this.protocol), () => {
      this.stop()
      this.editor?.destroy()
      this.editor = null
    })
    body.append(this.status)
    await this.reporting(async () => {
      const [originals, experiments, { createEditor }] = await Promise.all([
        this.original.ask('files', this.protocol, { quotes: true }),
        this.original.ask('experiments', this.protocol, { quotes: true }),
        loadBundle<typeof import('../editor/createEditor.ts')>('editor'),
      ])
      this.originals = originals
      const isEdited = Object.keys(this.record.work.edits[this.protocol] ?? {}).length > 0
      const files = isEdited ? { ...originals, ...this.copy } : originals
      this.files = files
      this.record.onWork(() => this.editor?.setText(this.textOf(this.picker.value)))
      // In the editor, Escape lets Tab move the focus, so it must not also close the dialog.
      this.code.addEventListener('keydown', (event) => event.key === 'Escape' && event.preventDefault())
      const rerun = button(WORDS.rerun, () => this.rerunOrStop(from, rerun), 'button primary')
      // Each file gets a new editor, so that undoing can't bring back the text of another file.
      this.picker.onchange = () => {
        const file = this.picker.value
        this.editor?.destroy()
        this.editor = createEditor(this.code, {
          text: this.textOf(file),
          label: file,
          onChange: (text) => this.store(file, text),
          onRun: () => rerun.click(),
        })
      }
      const restore = (): void => {
        const file = this.picker.value
        const own = this.edits[file]
        if (own === undefined) return
        this.editor!.setText(files[file]!)
        this.store(file, files[file]!)
        const undo = (): void => {
          this.store(file, own)
          this.select(file)
        }
        this.undoButton = offerUndo(restoreButton, undo, 'button')
      }
      const restoreButton = button(WORDS.restore, restore)
      const tools = el('div', { className: 'choices' }, this.picker, restoreButton, rerun)
      const ideas = experiments.map((one) =>
        el(
          'li',
          {},
          button(one.name, () => this.reveal(one), 'tool'),
          WORDS.soThat(one.bug),
        ),
      )
      const guide = el('div', { className: 'experiments' }, WORDS.experiments, el('ul', {}, ...ideas))
      body.classList.add('version')
      body.replaceChildren(
        el('div', {}, guide, tools, this.code),
        el('div', {}, el('p', { className: 'facts' }, WORDS.versionIntro), this.status, this.results),
      )
      this.picker.append(...Object.keys(files).map((value) => el('option', { value })))
      this.nameFiles()
      this.select(Object.keys(this.edits)[0] ?? Object.keys(files)[0]!)
      if (experiments[0] !== undefined && Object.keys(this.edits).length === 0) this.reveal(experiments[0])
      this.status.textContent = ''
    })
  }

  private reveal({ file, line }: Experiment): void {
    if (file !== this.picker.value) this.select(file)
    // An edit further up may have moved the line.
    const text = this.originals[file]!.split('\n')[line - 1]!
    const now = this.textOf(file).split('\n')
    const at = now[line - 1] === text ? line : now.indexOf(text) + 1 || line
    this.editor!.markLines([at])
    this.editor!.focus(at)
  }

  /** Ignores a stored file that the protocol no longer has. */
  private get edits(): Sources {
    const stored = Object.entries(this.record.work.edits[this.protocol] ?? {})
    return Object.fromEntries(stored.filter(([file]) => Object.hasOwn(this.files, file)))
  }

  private get copy(): Sources {
    return this.record.work.copies?.[this.protocol] ?? {}
  }

  private textOf(file: string): string {
    return this.edits[file] ?? this.files[file]!
  }

  private select(file: string): void {
    this.picker.value = file
    this.picker.dispatchEvent(new Event('change'))
  }

  private nameFiles(): void {
    const { edits } = this
    for (const option of this.picker.options)
      option.text = Object.hasOwn(edits, option.value) ? WORDS.editedFile(option.value) : option.value
  }

  private store(file: string, text: string): void {
    const { protocol, files, record } = this
    this.undoButton?.remove()
    if (Object.keys(this.edits).length === 0)
      void record.save(({ copies }) => ({ copies: { ...copies, [protocol]: files } }))
    void record.edit({ protocol, file, text: text === files[file] ? null : text })
    this.nameFiles()
  }

  private stop(): void {
    this.original.stop()
    this.own.stop()
  }

  private async rerunOrStop(from: string, control: HTMLElement): Promise<void> {
    if (this.isRunning) return this.stop()
    this.isRunning = true
    control.textContent = WORDS.stop
    this.status.ariaBusy = 'true'
    await this.reporting(() => this.rerun(from))
    this.isRunning = false
    control.textContent = WORDS.rerun
    this.status.ariaBusy = 'false'
  }

  private async rerun(from: string): Promise<void> {
    const { lesson, protocol, status } = this
    this.results.replaceChildren()
    status.textContent = WORDS.compiling
    const differing = Object.keys(this.files).filter((file) => this.textOf(file) !== this.originals[file])
    const edits = Object.fromEntries(differing.map((file) => [file, this.textOf(file)]))
    const outdated = differing.filter((file) => this.copy[file] !== this.originals[file])
    const edited = await this.own.ask(
      'edit',
      { name: protocol, edits, outdated },
      { compiles: true, quotes: true },
    )
    const ids = cellsUsing(lesson, protocol).map(({ id }) => id)
    const start = Math.max(0, ids.indexOf(from))
    const groups = new Map(CHANGE_KINDS.map((kind) => [kind, el('div')]))
    this.results.append(...groups.values())
    for (const [i, id] of [...ids.slice(start), ...ids.slice(0, start)].entries()) {
      const request = { id, changed: [] }
      const place = WORDS.comparing(i + 1, ids.length)
      status.textContent = place
      const [was, is] = await Promise.all([
        this.originalResults.get(id) ?? this.original.ask('cell', request, needsOf(lesson, request)),
        this.own.ask('cell', request, {
          onProgress: (progress) => status.replaceChildren(`${place}. ${WORDS.searching(progress)}`),
        }),
      ])
      this.originalResults.set(id, was)
      const change = changeOf(was, is)
      groups.get(change.kind)!.append(this.row(id, change, is, edited))
    }
    const countOf = (kind: CellChange['kind']): number => groups.get(kind)!.children.length
    status.textContent = WORDS.compared(countOf('verdict'), countOf('error'), countOf('output'), ids.length)
  }

  private row(id: string, change: CellChange, result: CellResult, edited: EditedProtocol): HTMLElement {
    const differences = el('span', {}, change.differences.join('; ') || WORDS.same)
    const row = el('details', { className: `change is-${change.kind}` })
    row.append(el('summary', {}, el('code', {}, id), ' ', differences))
    const { token, checks } = result.figure
    const properties = checks.flatMap(({ kind, name }) => (kind === 'broken' ? [name] : []))
    const play = (): Promise<void> =>
      this.reporting(() => openPlayer(id, { token: token!, properties }, edited))
    row.ontoggle = () => {
      row.ontoggle = null
      row.append(...outputOf(result.output, result.problem, id))
      if (token !== null) row.append(button(WORDS.openPlayer, play, 'tool'))
    }
    return row
  }

  /** Shows a failure in the status line, and moves the cursor to the line that it names. */
  private async reporting(work: () => Promise<void>): Promise<void> {
    this.status.classList.remove('is-failed')
    try {
      await work()
    } catch (error) {
      this.status.textContent = error instanceof Stopped ? WORDS.stopped : messageOf(error)
      this.status.classList.toggle('is-failed', !(error instanceof Stopped))
      const place = sourceLineOf(error)
      if (place === null || !Object.hasOwn(this.files, place.file)) return
      if (place.file !== this.picker.value) this.select(place.file)
      this.editor?.focus(place.line)
    }
  }
}
