/** Runs the cells of a lesson, for printing, exporting or testing. */

import type { PlatformUrl } from '../../../core/base/platform/platformTypes.ts'
import type { Progress, SessionInput } from '../../../core/scenario/session.ts'
import { CourseFileProblem } from '../../../host/files/courseFiles.ts'
import { shortage } from '../../../host/sandbox/machineProblem.ts'
import type { Lesson } from '../../format/lesson.ts'
import { type CellBatch, LessonRun } from '../lessonRun.ts'
import { Kernel, type Outcome } from './kernel.ts'
import type { KernelRequest } from './kernelMessages.ts'

export interface LessonRunner {
  /** Holds the results of the cells that have run. */
  readonly notebook: LessonRun
  runAll(): Promise<void>
  /** `seen` gets the progress of a search, if the lesson runs on a kernel. */
  runNext(batch: CellBatch, seen?: (progress: Progress) => void): Promise<void>
  close(): void
}

/**
 * Runs a lesson on the current thread, unless it contains TypeScript. The TypeScript sandbox locks down its
 * thread, so such a lesson runs on a kernel thread loaded from the bundled module `entry`.
 */
export function lessonRunner(lesson: Lesson, input: SessionInput, entry: PlatformUrl): LessonRunner {
  const notebook = new LessonRun(lesson, input)
  if (!notebook.hasTypeScript)
    return {
      notebook,
      runAll: async () => notebook.runAll(),
      runNext: async (batch) => notebook.runNext(batch),
      close: () => {},
    }
  const kernel = new Kernel(lesson, input, entry)
  return {
    notebook: kernel.notebook,
    runAll: async () => void (await askKernel(kernel, lesson, { kind: 'all' })),
    runNext: async (batch, seen) => void (await askKernel(kernel, lesson, { kind: 'next', batch }, seen)),
    close: () => kernel.close(),
  }
}

/** Runs all cells of a lesson, on the thread that `lessonRunner` chooses. */
export async function runLesson(lesson: Lesson, input: SessionInput, entry: PlatformUrl): Promise<LessonRun> {
  const runner = lessonRunner(lesson, input, entry)
  try {
    await runner.runAll()
    return runner.notebook
  } finally {
    runner.close()
  }
}

/** Sends a request about `lesson`, and throws if it isn't completed. */
export async function askKernel(
  kernel: Kernel,
  lesson: Lesson,
  request: KernelRequest,
  seen: (progress: Progress) => void = () => {},
): Promise<Extract<Outcome, { kind: 'done' }>> {
  const outcome = await new Promise<Outcome>((done) => kernel.ask(request, { done, seen }))
  if (outcome.kind === 'ended') throw errorOf(lesson, outcome)
  if (outcome.kind === 'problem') throw outcome.problem
  return outcome
}

function errorOf({ file }: Lesson, { cause, says }: Extract<Outcome, { kind: 'ended' }>): Error {
  if (cause === 'limit' || cause === 'code')
    return new CourseFileProblem(file, says, 'correct that code and try again', false)
  return cause === 'memory' ? shortage(`${file} did not finish`) : new Error(`${file}: ${says}`)
}
