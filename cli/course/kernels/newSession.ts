/** Creates sessions, notebooks and kernels with access to all protocols of the course. */

import { alternatives, protocols } from '../../../src/core/protocols/index.ts'
import { commands } from '../../../src/core/scenario/commands/index.ts'
import { Session, type SessionInput } from '../../../src/core/scenario/session.ts'
import { kitFile } from '../../../src/host/files/kitFile.ts'
import type { EditedProtocol } from '../../../src/host/protocolLoader/compiledModule.ts'
import type { QueueAddress } from '../../../src/host/queue/queueAddress.ts'
import { GUEST_LIMITS } from '../../../src/host/sandbox/limits.ts'
import { SourceViewer } from '../../../src/lessons/code/codeViews.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { LiveCode } from '../../../src/lessons/run/kernel/kernel.ts'
import { Kernel } from '../../../src/lessons/run/kernel/kernel.ts'
import { type LessonRunner, lessonRunner, runLesson } from '../../../src/lessons/run/kernel/runLesson.ts'
import { LessonRun } from '../../../src/lessons/run/lessonRun.ts'
import { LiveProtocols } from '../protocols/liveProtocols.ts'

/** The protocols, faulty variants and commands available in a session. */
export const SESSION_INPUT = { protocols, alternatives, commands, code: new SourceViewer() }

/** An empty placeholder lesson for prompts that don't belong to a lesson. */
export const NO_LESSON: Lesson = {
  id: 'prompt',
  number: '00',
  title: 'A cluster of your own',
  unit: '',
  minutes: 0,
  needs: [],
  exercises: [],
  sources: [],
  file: '',
  parts: [],
}

export function newSession(): Session {
  return new Session(SESSION_INPUT)
}

export function newLessonRun(lesson: Lesson): LessonRun {
  return new LessonRun(lesson, SESSION_INPUT)
}

/** Runs all cells of a lesson. */
export function runAllCells(lesson: Lesson): Promise<LessonRun> {
  return runLesson(lesson, SESSION_INPUT, kitFile('kernel.js'))
}

/** Creates a runner, which runs a lesson's cells a few at a time. */
export function newLessonRunner(lesson: Lesson): LessonRunner {
  return lessonRunner(lesson, SESSION_INPUT, kitFile('kernel.js'))
}

/** Creates a kernel, which runs a lesson's cells on a worker thread, with the protocols that `code` finds on disk. */
export function newKernel(
  lesson: Lesson,
  queue: QueueAddress | null = null,
  code: LiveCode = new LiveProtocols(lesson.notebook?.path ?? null),
): Kernel {
  const kernel = new Kernel(lesson, SESSION_INPUT, kitFile('kernel.js'), queue)
  kernel.code = code
  return kernel
}

/** Creates a kernel for the learner's version of a protocol. `input` must already contain that version. */
export function newEditedKernel(lesson: Lesson, input: SessionInput, edited: EditedProtocol): Kernel {
  return new Kernel(lesson, input, kitFile('kernel.js'), null, GUEST_LIMITS, edited)
}
