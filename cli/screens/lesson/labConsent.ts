/** A hook that starts a lab or a prompt on its servers, after asking for consent if the lesson comes from an outside course. */

import { phrase, t } from '../../../src/core/base/text/language.ts'
import { toned } from '../../../src/core/base/views/view.ts'
import type { LabCell } from '../../../src/lessons/format/lesson.ts'
import type { Course } from '../../course/course.ts'
import { isBuiltInLesson } from '../../course/readLessons.ts'
import type { Confirm } from '../../hooks/confirmation.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import { NO_LABS } from '../../lines/lesson/labCell.ts'
import type { DocumentModel } from './documentModel.ts'
import { showLabPrompt } from './labPrompt.tsx'
import type { LessonPage } from './lessonPage.ts'

const QUESTION = phrase("This course's labs can run any program with your rights. Do you trust it?")

export interface LabActions {
  run(cell: LabCell): void
  openPrompt(cell: LabCell): void
}

export function useLabConsent(
  model: DocumentModel,
  page: LessonPage,
  course: Course,
  confirm: Confirm,
): LabActions {
  const { labs, lesson } = model
  const navigation = useNavigation()
  const withConsent = (start: () => void): void => {
    if (lesson.isNotebook) return model.notify(toned('warn', t(NO_LABS)))
    if (labs.isTrusted || isBuiltInLesson(lesson)) return start()
    confirm({
      question: t(QUESTION),
      act() {
        labs.isTrusted = true
        start()
      },
    })
  }
  return {
    run: (cell) =>
      withConsent(() => {
        void labs.run(lesson, cell)
        page.showResult(cell.id)
      }),
    openPrompt: (cell) => withConsent(() => showLabPrompt(navigation, course, cell, labs.isTrusted)),
  }
}
