/** Measures how long a figure's control takes to show its verdict in the terminal. The times are wall times. */
import { newKernel } from '../../cli/course/kernels/newSession.ts'
import { readLessons } from '../../cli/course/readLessons.ts'
import { describeFigure } from '../../cli/lines/figure/describeFigure.ts'
import { panelAsWritten } from '../../cli/lines/figure/figureLines.ts'
import { figureScreenLines } from '../../cli/lines/figure/figureScreenLines.ts'
import { settingsOf } from '../../src/lessons/format/figure/controls.ts'
import { cellsOf } from '../../src/lessons/format/lesson.ts'
import type { Outcome } from '../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../src/lessons/run/kernel/kernelMessages.ts'
import { type Figures, quantile } from './measure.ts'

export const figureControlRows: { readonly [name: string]: () => Promise<Figures> } = {
  async 'terminal: the controls of figures'() {
    const [asWritten, changed]: [number[], number[]] = [[], []]
    for (const lesson of readLessons().lessons) {
      const kernel = newKernel(lesson)
      const ask = (request: KernelRequest) => new Promise<Outcome>((done) => kernel.ask(request, { done }))
      for (const figure of cellsOf(lesson).flatMap((cell) => describeFigure(lesson, cell) ?? [])) {
        if (figure.controls.length === 0) continue
        const { id } = figure.cell
        const started = performance.now()
        await ask({ kind: 'cell', id })
        asWritten.push(performance.now() - started)
        for (const setting of settingsOf(figure.controls)) {
          const began = performance.now()
          const outcome = await ask({ kind: 'figure', id, setting })
          if (outcome.kind !== 'done') throw new Error(`${lesson.id}: ${id} failed with ${setting.join(' ')}`)
          const run = outcome.figure!
          const panel = { ...panelAsWritten(figure), setting, selected: 0 }
          figureScreenLines(figure, { run, index: run.rest, panel, place: 'player' }, 78, 20)
          changed.push(performance.now() - began)
        }
      }
      kernel.close()
    }
    return {
      'settings of all controls': changed.length,
      'from a change to its verdict, uncached, p50 ms [<= 1000]': quantile(changed, 0.5),
      'from a change to its verdict, uncached, p95 ms': quantile(changed, 0.95),
      'running the cell as written, p50 ms': quantile(asWritten, 0.5),
    }
  },
}
