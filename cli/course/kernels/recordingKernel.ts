/** Makes the work at a prompt last: the lines that succeed go into a notebook, and saved runs into files. */

import { catchError } from '../../../src/core/base/errors.ts'
import { t } from '../../../src/core/base/text/language.ts'
import { linesView } from '../../../src/core/base/views/view.ts'
import { REPLACES_RUN } from '../../../src/core/scenario/lines/script.ts'
import { ScenarioProblem } from '../../../src/core/scenario/problem.ts'
import { findCommand } from '../../../src/core/scenario/selectCommand.ts'
import { NOTHING } from '../../../src/core/scenario/session.ts'
import { NotebookWriter } from '../../../src/learner/workspace/notebooks/notebookWriter.ts'
import { createNotebook } from '../../../src/learner/workspace/notebooks/shelf.ts'
import { type SessionEntry, withEntry } from '../../../src/lessons/notebook/falseStarts.ts'
import { type TypedBlock, typedBlock } from '../../../src/lessons/notebook/promptCells.ts'
import type { KernelClient, Outcome, RequestCallbacks } from '../../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { dateWords, notSavedWords, returnWords } from '../../lines/notebookWords.ts'
import type { NotebookStorage } from '../notebookStorage.ts'
import { LastingSaves } from './lastingSaves.ts'

type Done = Extract<Outcome, { kind: 'done' }>

export class RecordingKernel implements KernelClient {
  readonly notebook: KernelClient['notebook']
  readonly saves: LastingSaves
  #entries: readonly SessionEntry[] = []
  #wasStopped = false
  /** Whether the last line was a bare `history`, which is often typed only in the hope of seeing earlier lines. */
  #startsHistory = false

  /** `writer` is null if lines aren't recorded. */
  constructor(
    private readonly inner: KernelClient,
    readonly storage: NotebookStorage,
    readonly writer: NotebookWriter | null,
  ) {
    this.notebook = inner.notebook
    this.saves = new LastingSaves(storage)
  }

  /** The lines that have succeeded, without the false starts, whether or not there is a writer. */
  get blocks(): TypedBlock[] {
    return this.#entries.flatMap(({ blocks }) => blocks)
  }

  get busy(): boolean {
    return this.inner.busy
  }

  ask(request: KernelRequest, callbacks: RequestCallbacks): void {
    if (request.kind !== 'line') return this.inner.ask(request, callbacks)
    // A notebook that contains the trace needs no other file.
    const line = catchError(ScenarioProblem, () => this.saves.expand(request.line, this.notebook.session))
    if (line instanceof ScenarioProblem) return callbacks.done({ kind: 'problem', problem: line })
    this.#wasStopped = false
    const from = this.notebook.session.run?.moments.length ?? 0
    const done = (outcome: Outcome): void => {
      if (outcome.kind !== 'done') return callbacks.done(outcome)
      const result = outcome.result ?? NOTHING
      // Like any `load`, that of a stored run prints no timeline.
      const shown = line === request.line ? outcome : { ...outcome, result: { ...result, view: null } }
      // A search that had to be stopped would never end when the notebook runs.
      const isCutShort = this.#wasStopped && result.verdicts.some(({ kind }) => kind === 'gaveUp')
      if (!isCutShort) this.#record(line, shown, from)
      callbacks.done(this.#storeSavedRun(line, shown))
    }
    this.inner.ask({ kind: 'line', line, audience: 'screen' }, { ...callbacks, done })
  }

  revise(...args: Parameters<KernelClient['revise']>): void {
    this.inner.revise(...args)
  }

  restart(): void {
    this.inner.restart()
  }

  stop(timeoutMs?: number): boolean {
    this.#wasStopped = true
    return this.inner.stop(timeoutMs)
  }

  /** Leaves the notebook's name, and any lines that it lacks, to be printed on exit. */
  close(): void {
    const { inner, writer, storage } = this
    inner.close()
    if (writer === null) return
    writer.add([])
    if (writer.path !== null) {
      writer.markAsRun(storage.workspace)
      storage.saved.add(returnWords(storage.workspace, writer.path))
    }
    if (writer.problem !== null) storage.unsaved.push(notSavedWords(writer.problem), writer.unwrittenText)
  }

  #record(line: string, { result }: Done, from: number): void {
    const typed = this.#startsHistory && /^\s*history\b/.test(line) ? ['history', line] : [line]
    this.#startsHistory = line.trim() === 'history'
    if (this.#startsHistory) return
    const { run } = this.notebook.session
    const lines = result?.commands ?? typed
    // TypeScript's `open` stands for the lines of a trial.
    const language = result?.command !== undefined || REPLACES_RUN.test(lines[0] ?? '') ? 'scenario' : 'ts'
    const blocks = lines.flatMap(
      (one, i) => typedBlock(one, i === lines.length - 1 && Boolean(result?.view), language) ?? [],
    )
    this.#entries = withEntry(this.#entries, { blocks, from, to: run?.moments.length ?? 0 })
    this.writer?.add(blocks)
  }

  #storeSavedRun(line: string, outcome: Done): Done {
    const { commands, saved } = this.notebook.session
    const [first = '', name = ''] = line.trim().split(/\s+/)
    const run = saved.get(name)
    if (run === undefined || outcome.result === null || !findCommand(commands, first)?.savesRun)
      return outcome
    return { ...outcome, result: { ...outcome.result, view: linesView(this.saves.store(name, run)) } }
  }
}

/** Returns the writer of a new session's notebook, or null if the learner has turned those off. */
export function sessionWriter(storage: NotebookStorage, now = new Date()): NotebookWriter | null {
  if (process.env['SPLITBRAIN_SESSIONS'] === 'off') return null
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString()
  const title = t('Prompt, {date}, {time}', { date: dateWords(now), time: local.slice(11, 16) })
  return new NotebookWriter(() => createNotebook(storage.workspace, title, `prompt-${local.slice(0, 10)}`))
}
