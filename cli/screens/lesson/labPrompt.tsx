/** Opens a prompt on a lab's servers, in the state in which the lab leaves them. */
import { t } from '../../../src/core/base/text/language.ts'
import type { LabCell } from '../../../src/lessons/format/lesson.ts'
import type { Course } from '../../course/course.ts'
import { LabKernel } from '../../course/kernels/labKernel.ts'
import { newLabRunner } from '../../course/kernels/newLabRunner.ts'
import { NO_LESSON, newKernel } from '../../course/kernels/newSession.ts'
import type { Navigation } from '../../hooks/navigation.ts'
import { Repl } from '../Repl.tsx'
import { ReplModel } from '../replModel.ts'

/** The servers stop when the learner leaves the prompt. */
export function showLabPrompt(
  { show }: Pick<Navigation, 'show'>,
  course: Course,
  cell: LabCell,
  isTrusted: boolean,
): void {
  const kernel = new LabKernel(newKernel(NO_LESSON), newLabRunner(isTrusted))
  const repl = new ReplModel(kernel, course)
  repl.prepare(cell.commands.map(({ text }) => text))
  show(<Repl title={t('Lab {id}', { id: cell.id })} repl={repl} saveStory={course.saveStory} />, () =>
    kernel.close(),
  )
}
