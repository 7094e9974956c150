/** Runs a lesson's labs when the learner asks. Their results are not saved and don't count as progress. */

import { t } from '../../../src/core/base/text/language.ts'
import { LineProblem } from '../../../src/core/scenario/play.ts'
import type { LabCell, Lesson } from '../../../src/lessons/format/lesson.ts'
import { labMatch } from '../../../src/lessons/run/labOutput.ts'
import type { LabRunner } from '../../../src/systems/lab/index.ts'
import { newLabRunner } from '../../course/kernels/newLabRunner.ts'
import type { LiveLab } from '../../lines/lesson/cellParts.ts'

export class LiveLabs {
  /** Whether the learner has agreed, during this visit, to run an outside course's labs. */
  isTrusted = false
  /** A description of the running line, or null when idle. */
  activity: string | null = null
  /** The results by source text, so that an edit to the lesson discards them. */
  readonly #results = new Map<string, LiveLab>()
  #runner: LabRunner | null = null

  constructor(private readonly changed: () => void) {}

  resultOf({ source }: LabCell): LiveLab | undefined {
    return this.#results.get(source)
  }

  async run(lesson: Lesson, cell: LabCell): Promise<void> {
    const runner = newLabRunner(this.isTrusted)
    this.#runner = runner
    this.#results.set(cell.source, { status: 'running' })
    try {
      const { views, version } = await runner.play(cell.commands, (text) => {
        this.activity = t('Esc stops · {text}', { text })
        this.changed()
      })
      const status = labMatch(lesson, cell, views).kind === 'different' ? 'different' : 'same'
      this.#results.set(cell.source, { status, version, output: { kind: 'stack', views } })
    } catch (error) {
      if (!(error instanceof LineProblem)) throw error
      this.#results.set(cell.source, { status: 'failed', problem: `${error.text}: ${error.problem.message}` })
    } finally {
      await runner.close()
      this.#runner = null
      this.activity = null
      this.changed()
    }
  }

  /** Stops the running lab. Returns false if there is none. */
  stop(): boolean {
    void this.#runner?.close()
    return this.#runner !== null
  }
}
