/** Records the runs that a live page shows for its `ts app` blocks. */
import { kitFile } from '../../../src/host/files/kitFile.ts'
import { isAppCell } from '../../../src/lessons/format/lesson.ts'
import { withPlaybacks } from '../../../src/lessons/run/app/withPlaybacks.ts'
import type { CellState } from '../../../src/lessons/run/cellState.ts'
import { Kernel } from '../../../src/lessons/run/kernel/kernel.ts'
import { askKernel } from '../../../src/lessons/run/kernel/runLesson.ts'
import type { ExportInput } from '../../../src/teaching/export/index.ts'
import { SESSION_INPUT } from '../kernels/newSession.ts'

export async function withAppRuns(input: ExportInput): Promise<ExportInput> {
  const { lesson } = input
  if (!input.cells.some(({ cell }) => isAppCell(cell))) return input
  const kernel = new Kernel(lesson, SESSION_INPUT, kitFile('kernel.js'))
  try {
    const states: CellState[] = []
    for (const state of input.cells) {
      const { cell, status, checks } = state
      // A result that was restored from an earlier day has only its output.
      const isRestored = isAppCell(cell) && status === 'done' && checks === undefined
      if (isRestored) await askKernel(kernel, lesson, { kind: 'cell', id: cell.id })
      states.push(isRestored ? kernel.notebook.cells.find((one) => one.cell.id === cell.id)! : state)
    }
    const cells = await withPlaybacks(
      states,
      async (request) => (await askKernel(kernel, lesson, request)).playback ?? null,
    )
    return { ...input, cells }
  } finally {
    kernel.close()
  }
}
