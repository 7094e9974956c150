/** Creates sessions, notebooks and kernels with access to all protocols of the course. */

import { kitFile } from '../../src/exercise/check/warmVitest.ts'
import type { Lesson } from '../../src/lesson/lesson.ts'
import { Kernel } from '../../src/notebook/kernel/kernel.ts'
import { runLesson } from '../../src/notebook/kernel/runLesson.ts'
import { Notebook } from '../../src/notebook/notebook.ts'
import { alternatives, protocols } from '../../src/protocols/index.ts'
import type { QueueAddress } from '../../src/queue/queueAddress.ts'
import { commands } from '../../src/scenario/commands/index.ts'
import { Session } from '../../src/scenario/session.ts'

/** The protocols, faulty variants and commands available in a session. */
export const SESSION_INPUT = { protocols, alternatives, commands }

export function newSession(): Session {
  return new Session(SESSION_INPUT)
}

export function newNotebook(lesson: Lesson): Notebook {
  return new Notebook(lesson, SESSION_INPUT)
}

/** Runs all cells of a lesson. */
export function runAllCells(lesson: Lesson): Promise<Notebook> {
  return runLesson(lesson, SESSION_INPUT, kitFile('kernel.js'))
}

/** Creates a kernel, which runs a lesson's notebook on a worker thread. */
export function newKernel(lesson: Lesson, queue: QueueAddress | null = null): Kernel {
  return new Kernel(lesson, SESSION_INPUT, kitFile('kernel.js'), queue)
}
