/** Reruns a lesson's cells on the learner's version of a protocol, and compares them with the original. */

import { join } from 'node:path'
import { type SourceLine, sourceLineOf } from '../../../src/core/base/sourceLine.ts'
import { t } from '../../../src/core/base/text/language.ts'
import type { SessionInput } from '../../../src/core/scenario/session.ts'
import { WorkspaceProblem } from '../../../src/host/files/fileErrors.ts'
import type { EditedProtocol, Sources } from '../../../src/host/protocolLoader/compiledModule.ts'
import { ProtocolCopy } from '../../../src/learner/workspace/protocolCopy.ts'
import { codeIndex, type NamedCode } from '../../../src/lessons/code/codeIndex.ts'
import { SourceViewer } from '../../../src/lessons/code/codeViews.ts'
import { compileEdits, withEdits } from '../../../src/lessons/code/editedProtocol.ts'
import { lessonNumber } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Lesson, ScenarioCell } from '../../../src/lessons/format/lesson.ts'
import {
  type CellRun,
  CHANGE_KINDS,
  cellsUsing,
  changeOf,
  runCells,
} from '../../../src/lessons/run/cellChanges.ts'
import { withoutNarration } from '../../../src/lessons/run/editedFigures.ts'
import type { Kernel } from '../../../src/lessons/run/kernel/kernel.ts'
import { newEditedKernel, newKernel, SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { type SaveWatcher, watchFiles } from '../../course/watchSaves.ts'
import { Store } from '../../hooks/store.ts'
import type { ComparedCell, VersionReport } from '../../lines/versionReport.ts'

/** A version of the protocol that has loaded, and the results of its cells so far. */
interface Version {
  readonly edited: EditedProtocol
  /** The files that the learner has changed, as opposed to those that an upgrade has. */
  readonly editedFiles: readonly string[]
  readonly input: SessionInput
  readonly results: Map<string, CellRun>
  readonly kernel: Kernel | null
}

export class VersionModel extends Store {
  readonly copy: ProtocolCopy
  /** The file that defines the protocol. */
  readonly mainFile: string
  readonly #cells: readonly ScenarioCell[]
  readonly #original = new Map<string, CellRun>()
  readonly #baseline: Kernel
  readonly #compared = new WeakMap<CellRun, ComparedCell>()
  #version: Version
  /** The reason why the saved files don't load. The last version that did load stays in effect. */
  #problem: Error | null = null
  #watcher: SaveWatcher | null = null

  constructor(
    readonly protocol: string,
    readonly lesson: Lesson,
    workspace: string,
  ) {
    super()
    const { files } = SESSION_INPUT.code.library.of({ program: protocol, rules: [] })
    this.mainFile = Object.keys(files)[0]!
    this.copy = new ProtocolCopy(workspace, protocol, files)
    this.#cells = cellsUsing(lesson, protocol)
    this.#baseline = newKernel(withoutNarration(lesson))
    this.#version = this.#start({})
  }

  /** Starts comparing the saved files. With `watches`, it does so again after every save. */
  begin(watches: boolean): void {
    void this.#runOn(this.#baseline, this.#original)
    if (watches)
      this.#watcher = watchFiles(
        this.copy.folder,
        () => this.copy.files(),
        () => this.reload(),
      )
    this.reload()
  }

  reload(): void {
    this.#watcher?.seen()
    try {
      const edits = this.copy.edits()
      const before = this.#version
      if (JSON.stringify(edits) !== JSON.stringify(before.edited.edits)) {
        this.#version = this.#start(edits)
        before.kernel?.close()
      }
      this.#problem = null
    } catch (error) {
      if (!(error instanceof RangeError || error instanceof WorkspaceProblem)) throw error
      this.#problem = error
    }
    this.changed()
  }

  close(): void {
    this.#watcher?.stop()
    this.#baseline.close()
    this.#version.kernel?.close()
  }

  /** The protocols and source of the version that is in effect. */
  get input(): SessionInput {
    return this.#version.input
  }

  /** Creates a kernel that runs the version in effect. */
  kernelFor(lesson: Lesson): Kernel {
    return newEditedKernel(lesson, this.input, this.#version.edited)
  }

  /** Lists the handlers, rules and functions of the version in effect. */
  get index(): readonly NamedCode[] {
    const { code, protocols } = this.input
    const origin = { program: this.protocol, rules: [] }
    const { library } = code instanceof SourceViewer ? code : SESSION_INPUT.code
    return codeIndex(library.of(origin), protocols.find(({ name }) => name === this.protocol)!, origin)
  }

  /** The line that keeps the saved files from loading, if there is one. */
  get problemLine(): SourceLine | null {
    return sourceLineOf(this.#problem)
  }

  pathOf(file: string): string {
    return join(this.copy.folder, file)
  }

  get report(): VersionReport {
    const { edited, editedFiles, results } = this.#version
    const cells = this.#cells.flatMap((cell) => {
      const [original, result] = [this.#original.get(cell.id), results.get(cell.id)]
      if (original === undefined || result === undefined) return []
      if (!this.#compared.has(result))
        this.#compared.set(result, { cell, original, result, ...changeOf(original, result) })
      return [this.#compared.get(result)!]
    })
    const { number, title } = this.lesson
    return {
      protocol: this.protocol,
      lesson: number === '00' ? title : t('lesson {number}', { number: lessonNumber(this.lesson) }),
      folder: this.copy.folder,
      editedFiles,
      unusedFiles: editedFiles.filter((file) => !Object.hasOwn(edited.modules, file)),
      problem: this.#problem?.message ?? null,
      total: this.#cells.length,
      cells: cells.toSorted((a, b) => CHANGE_KINDS.indexOf(a.kind) - CHANGE_KINDS.indexOf(b.kind)),
    }
  }

  #start(edits: Sources): Version {
    if (Object.keys(edits).length === 0) {
      const edited = compileEdits(this.protocol, {})
      return { edited, editedFiles: [], input: SESSION_INPUT, results: this.#original, kernel: null }
    }
    const edited = compileEdits(this.protocol, edits, this.copy.outdatedFiles())
    const input = withEdits(SESSION_INPUT, edited)
    const version = {
      edited,
      editedFiles: this.copy.editedFiles(),
      input,
      results: new Map(),
      kernel: newEditedKernel(withoutNarration(this.lesson), input, edited),
    }
    void this.#runOn(version.kernel, version.results)
    return version
  }

  async #runOn(kernel: Kernel, results: Map<string, CellRun>): Promise<void> {
    await runCells(kernel, this.#cells, ({ id }, result) => {
      results.set(id, result)
      this.changed()
    })
    kernel.close()
  }
}
