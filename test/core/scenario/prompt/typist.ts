/** Types lines at a prompt, and keeps the commands that a notebook would save for them. */
import { newSession } from '../../../../cli/course/kernels/newSession.ts'
import { viewText } from '../../../../src/core/draw/text.ts'
import { ScenarioProblem } from '../../../../src/core/scenario/problem.ts'
import { answerLine } from '../../../../src/core/scenario/prompt/answerLine.ts'
import { listNextLines } from '../../../../src/core/scenario/prompt/offers.ts'

export class Typist {
  readonly session = newSession()
  readonly saved: string[] = []
  /** By default, nothing is wrapped. */
  width = 200

  constructor(cluster: string | null) {
    if (cluster !== null) this.type(`cluster ${cluster}`)
  }

  /** Returns the answer to the last line. */
  type(...lines: string[]): string {
    const answers = lines.map((line) => {
      const result = answerLine(this.session, line)
      this.saved.push(...(result.commands ?? [line]))
      const view = result.answer ?? result.view
      return view === null ? (result.note ?? '') : viewText(view, { width: this.width })
    })
    return answers.at(-1)!
  }

  /** Returns what a notebook saves for the line. */
  save(line: string): string[] {
    const from = this.saved.length
    this.type(line)
    return this.saved.slice(from)
  }

  /** Types a line that must fail. */
  fail(line: string): { message: string; offers: string[] } {
    try {
      this.type(line)
    } catch (problem) {
      if (!(problem instanceof ScenarioProblem)) throw problem
      return { message: problem.message, offers: problem.offers.map((offer) => offer.line) }
    }
    throw new Error(`"${line}" did not fail`)
  }

  get offers(): string[] {
    return listNextLines(this.session).map(({ line }) => line)
  }

  /** Returns the state that the saved lines lead to. */
  replay() {
    const session = newSession()
    for (const command of this.saved) session.execute(command)
    return session.world
  }
}
