/** Runs many lessons for an export, on one kernel per core. */
import { availableParallelism, totalmem } from 'node:os'
import process from 'node:process'
import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import type { SessionInput } from '../../../core/scenario/session.ts'
import { spareMemoryMb } from '../../../host/sandbox/memoryLimits.ts'
import { cellsOf, type Lesson } from '../../format/lesson.ts'
import { Kernel } from './kernel.ts'
import type { KernelRequest, LessonResults } from './kernelMessages.ts'
import { askKernel } from './runLesson.ts'

/** The memory to leave for each kernel, whose largest searches need several hundred megabytes. */
const KERNEL_MB = 1_024

/**
 * Whether running a lesson locks down its thread for the TypeScript sandbox. That disables V8's fast paths for
 * regular expressions and iterators, which slows all later work on the thread.
 */
export function locksThread(lesson: Lesson): boolean {
  return cellsOf(lesson).some(({ kind }) => kind === 'ts')
}

/**
 * Requests start in the order in which they were made. A locked thread is replaced before a request that doesn't
 * need the sandbox, so run the lessons that need it together.
 */
export class LessonPool {
  private readonly kernels: readonly Kernel[]
  private readonly idle: Kernel[]
  private readonly waiting: ((kernel: Kernel) => void)[] = []
  private readonly locked = new Set<Kernel>()
  private isClosed = false

  constructor(lessons: readonly Lesson[], input: SessionInput, entry: PlatformUrl) {
    const memoryMb = Math.min(
      spareMemoryMb(),
      totalmem() / 2 ** 20,
      (process.constrainedMemory() || Infinity) / 2 ** 20,
    )
    const size = Math.max(1, Math.min(availableParallelism(), Math.floor(memoryMb / KERNEL_MB)))
    this.kernels = lessons.slice(0, size).map((lesson) => new Kernel(lesson, input, entry))
    this.idle = [...this.kernels]
  }

  async run(lesson: Lesson): Promise<LessonResults> {
    return (await this.ask(lesson, { kind: 'export', lesson })).results!
  }

  /** A request that is still pending keeps its turn. It may depend only on earlier ones. */
  async ask(lesson: Lesson, request: KernelRequest | Promise<KernelRequest>): ReturnType<typeof askKernel> {
    const turn = this.idle.pop() ?? new Promise<Kernel>((resolve) => this.waiting.push(resolve))
    const [kernel, ready] = await Promise.all([turn, request])
    if (this.isClosed) throw new Error('the pool is closed')
    if (ready.kind === 'export' && locksThread(lesson)) this.locked.add(kernel)
    else if (this.locked.delete(kernel)) kernel.restart()
    // A kernel that fails isn't used again, because the caller gives up.
    const answer = await askKernel(kernel, lesson, ready)
    const next = this.waiting.shift()
    if (next === undefined) this.idle.push(kernel)
    else next(kernel)
    return answer
  }

  close(): void {
    this.isClosed = true
    for (const kernel of this.kernels) kernel.close()
  }
}
