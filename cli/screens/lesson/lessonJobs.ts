/** The jobs that a lesson queues for its kernel. Each belongs to the cell with the id `cell`. */
import { chainTo, type Lesson, type RunCell } from '../../../src/lessons/format/lesson.ts'
import type { Outcome } from '../../../src/lessons/run/kernel/kernel.ts'
import type { KernelRequest } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import type { Exchange } from '../../../src/lessons/run/savedResults.ts'

export type Job = CellJob | NewLineJob | RerunLineJob | RequestJob

type LineRequest = Extract<KernelRequest, { kind: 'line' }>

/** Runs a cell and its dependencies. */
interface CellJob {
  readonly kind: 'cell'
  readonly cell: string
  readonly request: KernelRequest
}

/** Runs a line that the learner has just entered at the cell's prompt. */
export interface NewLineJob {
  readonly kind: 'newLine'
  readonly cell: string
  readonly request: LineRequest
  readonly onResult: (exchange: Exchange) => void
}

/** Reruns a line that the cell has kept from earlier. */
export interface RerunLineJob {
  readonly kind: 'rerunLine'
  readonly cell: string
  readonly request: LineRequest
  /** The line's index among the cell's lines. */
  readonly index: number
}

/** Sends a request that leaves every cell and the kernel's run as they are. */
interface RequestJob {
  readonly kind: 'request'
  readonly cell: string
  readonly request: KernelRequest
  readonly onOutcome: (outcome: Outcome) => void
}

export function cellJob(cell: string): Job {
  return { kind: 'cell', cell, request: { kind: 'cell', id: cell } }
}

export function newLineJob(cell: string, line: string, onResult: NewLineJob['onResult']): Job {
  return { kind: 'newLine', cell, request: { kind: 'line', line, audience: 'screen' }, onResult }
}

export function rerunLineJob(cell: string, line: string, index: number): Job {
  return { kind: 'rerunLine', cell, request: { kind: 'line', line, audience: 'screen' }, index }
}

/** Continues the session that the job before it has left, if that ran the cells above. */
export function nextCellJob(lesson: Lesson, cell: RunCell): Job {
  const batch = { ids: [cell.id], drawn: chainTo(lesson, cell).map(({ id }) => id) }
  return { kind: 'cell', cell: cell.id, request: { kind: 'next', batch } }
}
