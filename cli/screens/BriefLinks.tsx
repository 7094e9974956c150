/** Lists the sections of lessons that a stage's brief recommends, and opens the chosen one. */
import { basename } from 'node:path'
import { t } from '../../src/core/base/text/language.ts'
import { lessonLink } from '../../src/core/draw/markdown/lessonLinks.ts'
import type { Exercise } from '../../src/exercises/format/exercise.ts'
import { linksIn } from '../../src/lessons/format/links.ts'
import { linkedHeading } from '../../src/lessons/format/structure/headings.ts'
import type { Course } from '../course/course.ts'
import { useNavigation } from '../hooks/navigation.ts'
import { Choose } from './Choose.tsx'

export function BriefLinks({ stage, course }: { readonly stage: Exercise; readonly course: Course }) {
  const { visit } = useNavigation()
  const links = linksIn(stage.task).flatMap(({ href, text }) => {
    const lesson = course.lessons.find(({ id }) => id === lessonLink(basename(href))?.id)
    return lesson === undefined ? [] : { id: lesson.id, section: linkedHeading(lesson, href), text }
  })
  return (
    <Choose
      where={[stage.title, t('lessons')]}
      says={
        links.length === 0
          ? t('None of the lessons for this stage is in this course.')
          : t('These sections help with this stage.')
      }
      items={links.map(({ text }) => text)}
      choose={(i) => visit({ kind: 'lesson', id: links[i]!.id, section: links[i]!.section })}
    />
  )
}
