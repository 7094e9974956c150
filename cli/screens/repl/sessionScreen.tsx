/** Opens the prompt from within the course, on a session of its own. */
import { t } from '../../../src/core/base/text/language.ts'
import type { Course } from '../../course/course.ts'
import { LabKernel } from '../../course/kernels/labKernel.ts'
import { newLabRunner } from '../../course/kernels/newLabRunner.ts'
import { NO_LESSON, newKernel } from '../../course/kernels/newSession.ts'
import { RecordingKernel, sessionWriter } from '../../course/kernels/recordingKernel.ts'
import type { NotebookStorage } from '../../course/notebookStorage.ts'
import type { Notify } from '../../hooks/notice.ts'
import type { OpenScreen } from '../../hooks/screenStack.ts'
import { Repl } from '../Repl.tsx'
import { ReplModel } from '../replModel.ts'

/** `notify` gets the name of the session's notebook when the prompt closes. */
export function sessionScreen(course: Course, storage: NotebookStorage, notify?: Notify): OpenScreen {
  const recorder = new RecordingKernel(
    course.spareKernel(NO_LESSON, newKernel),
    storage,
    sessionWriter(storage),
  )
  const kernel = new LabKernel(recorder, newLabRunner(false))
  return {
    screen: <Repl repl={new ReplModel(kernel, course)} recorder={recorder} saveStory={course.saveStory} />,
    closed() {
      kernel.close()
      const title = recorder.writer?.latest?.notebook.title
      if (title !== undefined) notify?.(t('Your session is in Notebooks, as "{title}".', { title }))
    },
  }
}
