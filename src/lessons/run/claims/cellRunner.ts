/** Runs individual lesson cells concurrently on a pool of kernel threads. */

import type { View } from '../../../core/base/views/view.ts'
import { GAVE_UP } from '../../../core/draw/verdict.ts'
import type { Lesson, RunCell } from '../../format/lesson.ts'
import type { Kernel, Outcome } from '../kernel/kernel.ts'
import type { KernelRequest } from '../kernel/kernelMessages.ts'
import type { CellOutcome } from './proveClaim.ts'

export class CellRunner {
  private readonly kernels: Kernel[] = []
  private readonly free: Kernel[] = []
  private readonly waiting: ((kernel: Kernel) => void)[] = []

  constructor(
    private readonly newKernel: (lesson: Lesson) => Kernel,
    private readonly threads: number,
  ) {}

  /** Runs a cell, preceded by the cells that it depends on. */
  async run(lesson: Lesson, cell: RunCell): Promise<CellOutcome> {
    const kernel = await this.kernelFor(lesson)
    try {
      kernel.revise(lesson, [])
      const alone = await outcomeOf(kernel, { kind: 'cell', id: cell.id }, cell)
      // If the cell fails, run the whole lesson, because the cell may load a run that was saved by another
      // cell.
      return alone.status === 'failed' && lesson.parts.length > 1
        ? await outcomeOf(kernel, { kind: 'all' }, cell)
        : alone
    } finally {
      const next = this.waiting.shift()
      if (next === undefined) this.free.push(kernel)
      else next(kernel)
    }
  }

  close(): void {
    for (const kernel of this.kernels) kernel.close()
  }

  private async kernelFor(lesson: Lesson): Promise<Kernel> {
    const free = this.free.pop()
    if (free !== undefined) return free
    if (this.kernels.length >= this.threads) return new Promise((resolve) => this.waiting.push(resolve))
    const kernel = this.newKernel(lesson)
    this.kernels.push(kernel)
    return kernel
  }
}

async function outcomeOf(kernel: Kernel, ask: KernelRequest, cell: RunCell): Promise<CellOutcome> {
  const ended = await new Promise<Outcome>((done) => kernel.ask(ask, { done }))
  if (ended.kind === 'problem') throw ended.problem
  if (ended.kind === 'ended')
    return { status: 'failed', matches: null, verdicts: [], problem: ended.says, limit: null }
  const state = kernel.notebook.cells.find((one) => one.cell.id === cell.id)!
  const { status, matches, isOutdated, verdicts, absent, output } = state
  const problem = state.problem?.replace(/\n *\^ /, ': ') ?? null
  return {
    status,
    matches,
    ...(isOutdated && { isOutdated }),
    verdicts,
    ...(absent && { absent }),
    problem,
    limit: output === null ? null : limitOf(output),
  }
}

/** Returns the limit hit by the first search that gave up, or null if none did. */
function limitOf(view: View): string | null {
  if (view.kind === 'stack') return view.views.map(limitOf).find((limit) => limit !== null) ?? null
  return view.kind === 'verdict' && view.verdict === 'gaveUp' ? view.headline.replace(GAVE_UP, '') : null
}
