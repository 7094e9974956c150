/** Runs a lesson's cells in any order, and continues the previous run where it can. */
import type { SearchObserver, SessionInput } from '../../core/scenario/session.ts'
import { cellsOf, chainTo, isAppCell, isRun, type Lesson } from '../../lessons/format/lesson.ts'
import { editFigures } from '../../lessons/run/editedFigures.ts'
import { recordFigure } from '../../lessons/run/figure/recordFigure.ts'
import { LessonRun } from '../../lessons/run/lessonRun.ts'
import type { TypeScriptRunner } from '../../lessons/run/runSteps.ts'
import type { TypeScriptPrompt } from '../../lessons/run/typescriptPrompt.ts'
import { recordingOf } from '../../teaching/figure/describeRun.ts'
import type { CellRequest, CellResult } from './messages.ts'

export class CellRunner {
  private notebook: LessonRun
  private changed = '[]'
  /** The cell at whose end the session stands. */
  private finished: string | null = null
  private prompt: TypeScriptPrompt | null = null
  /** The sandbox locks down the worker, so it is loaded only for a TypeScript cell. */
  private readonly typescript: TypeScriptRunner = {
    begin: () => this.prompt?.begin(),
    type: async (source, session) => {
      this.prompt ??= new (await import('../../lessons/run/typescriptPrompt.ts')).TypeScriptPrompt()
      return this.prompt.type(source, session)
    },
    check: ({ id }) => Promise.reject(new RangeError(`the block "${id}" runs in its own worker`)),
  }

  constructor(
    private readonly lesson: Lesson,
    private readonly input: SessionInput,
    private readonly observer: SearchObserver | null,
  ) {
    this.notebook = new LessonRun(lesson, input)
  }

  async run({ id, changed, setting }: CellRequest): Promise<Omit<CellResult, 'thrown' | 'run' | 'ms'>> {
    if (JSON.stringify(changed) !== this.changed) {
      this.changed = JSON.stringify(changed)
      this.notebook = new LessonRun(editFigures(this.lesson, { changed, scratch: [] }), this.input)
      this.finished = null
    }
    const { notebook, finished } = this
    notebook.watch(this.observer)
    const cells = cellsOf(notebook.lesson).filter(isRun)
    const at = cells.findIndex((cell) => cell.id === id)
    const cell = cells[at]!
    if (setting !== undefined && cell.kind === 'scenario') {
      const figure = recordFigure(notebook.lesson, cell, setting, this.input, this.observer)
      return { output: null, verdicts: [], problem: figure.problem, figure }
    }
    const chain = chainTo(notebook.lesson, cell)
    this.finished = null
    // A cell can refer to a run that any cell above it has saved.
    const savers = chain.some(({ source }) => /^\s*(?:load|compare)\b/m.test(source))
      ? cells.slice(0, at).filter((one) => !isAppCell(one) && /^\s*save\b/m.test(one.source))
      : []
    for (const saver of savers) await notebook.runWith(this.typescript, saver.id)
    const isScenario = chain.every(({ kind }) => kind === 'scenario')
    const previous = chain.at(-2)
    // In a notebook, a chain may include cells that the previous one didn't need.
    const followsFinished =
      previous?.id === finished && chainTo(notebook.lesson, previous).length === chain.length - 1
    const state = await notebook.runWith(
      this.typescript,
      id,
      isScenario && savers.length === 0 && followsFinished,
    )
    if (state.status === 'done') this.finished = id
    const { output, verdicts, problem, failedLine } = state
    return { output, verdicts, problem, failedLine, figure: recordingOf(state) }
  }
}
