/** Runs many lessons for an export, on one kernel per core. */
import { availableParallelism, totalmem } from 'node:os'
import process from 'node:process'
import type { PlatformUrl } from '../../../core/base/platformTypes.ts'
import type { SessionInput } from '../../../core/scenario/session.ts'
import { spareMemoryMb } from '../../../host/sandbox/memoryLimits.ts'
import type { Lesson } from '../../format/lesson.ts'
import { Kernel } from './kernel.ts'
import type { LessonResults } from './kernelMessages.ts'
import { askKernel } from './runLesson.ts'

/** The memory to leave for each kernel, whose largest searches need several hundred megabytes. */
const KERNEL_MB = 1_024

/** Returns the results in the order of the lessons. `onDone` is called as each lesson finishes. */
export async function runInParallel(
  lessons: readonly Lesson[],
  input: SessionInput,
  entry: PlatformUrl,
  onDone: (lesson: Lesson) => void,
): Promise<LessonResults[]> {
  const memoryMb = Math.min(
    spareMemoryMb(),
    totalmem() / 2 ** 20,
    (process.constrainedMemory() || Infinity) / 2 ** 20,
  )
  const size = Math.max(1, Math.min(availableParallelism(), Math.floor(memoryMb / KERNEL_MB)))
  const kernels = lessons.slice(0, size).map((lesson) => new Kernel(lesson, input, entry))
  const results: LessonResults[] = []
  const waiting = lessons.entries()
  try {
    await Promise.all(
      kernels.map(async (kernel) => {
        for (const [i, lesson] of waiting) {
          results[i] = (await askKernel(kernel, lesson, { kind: 'export', lesson })).results!
          onDone(lesson)
        }
      }),
    )
    return results
  } finally {
    for (const kernel of kernels) kernel.close()
  }
}
