/** The entry point of a kernel's thread for a learner's answer. */
import { registerThread } from '../../host/sandbox/watchedThread.ts'
import { serveKernel } from '../../lessons/run/kernel/serveKernel.ts'
import type { AnswerProgram } from './answerProgram.ts'
import { loadProgram } from './loadProgram.ts'

registerThread()
serveKernel<AnswerProgram>((program, threw) => loadProgram(program!, threw).input)
