/** The entry point of the threads of `export --all`, which first run the lessons and then render their pages. */

import { deserialize } from 'node:v8'
import { setProgramName } from '../../../src/host/files/programName.ts'
import { inheritProtocols } from '../../../src/host/protocolLoader/inheritProtocols.ts'
import { dateOf } from '../../../src/lessons/format/course/currentCourse.ts'
import type { LessonResults } from '../../../src/lessons/run/kernel/kernelMessages.ts'
import { serveKernel } from '../../../src/lessons/run/kernel/serveKernel.ts'
import type { LessonPage } from '../../../src/teaching/export/index.ts'
import { selectCourse } from '../../course/chooseCourse.ts'
import { setLanguage } from '../../course/chooseLanguage.ts'
import { SESSION_INPUT } from '../../course/kernels/newSession.ts'
import { type PageContext, renderLesson } from './renderLesson.ts'

/** A job selects its course and language for the whole thread, so no lesson may run there afterward. */
export interface PageJob {
  /** As for `--course`. */
  readonly course: string | undefined
  readonly language: string
  readonly programName: string
  /** The serialized `PageContext`, which a thread parses once for each language. */
  readonly context: Uint8Array
  readonly file: string
  readonly results: LessonResults
}

let context: (PageContext & { readonly language: string }) | undefined

async function render(job: PageJob): Promise<LessonPage> {
  if (context?.language !== job.language) {
    selectCourse(job.course, null)
    setProgramName(job.programName)
    await setLanguage(job.language)
    const copy: PageContext = deserialize(job.context)
    context = { ...copy, course: { ...copy.course, dateOf }, language: job.language }
  }
  return renderLesson(context.course.lessons.find(({ file }) => file === job.file)!, job.results, context)
}

await inheritProtocols()
serveKernel(
  () => SESSION_INPUT,
  (job) => render(job as PageJob),
)
