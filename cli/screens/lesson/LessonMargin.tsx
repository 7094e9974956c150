/**
 * The sidebar that wide terminals show next to a lesson. It contains the lesson's card, or else its outline and
 * relevant glossary terms.
 */
import { Box } from 'ink'
import { useMemo } from 'react'
import { lineText } from '../../../src/core/base/views/view.ts'
import { glossaryOf, type Term } from '../../../src/lessons/format/glossary.ts'
import { TermNames } from '../../../src/lessons/search/termNames.ts'
import { Lines } from '../../components/Frame.tsx'
import type { Course } from '../../course/course.ts'
import { lessonMargin } from '../../lines/lesson/lessonMargin.ts'
import { sectionsOf } from '../../lines/lesson/pieces.ts'
import type { LessonModel } from './lessonModel.ts'
import type { LessonPage } from './lessonPage.ts'
import { marginCard } from './marginCard.ts'

interface LessonMarginProps {
  readonly lesson: LessonModel
  readonly course: Course
  readonly page: LessonPage
  readonly width: number
  readonly height: number
}

export function LessonMargin({ lesson, course, page, width, height }: LessonMarginProps) {
  const { id } = lesson.lesson
  const names = useMemo(() => new TermNames(knownTerms(id, course), false), [id, course])
  const { counted } = lesson
  const { section, pieces, current } = page
  const cell = current === null ? undefined : counted[page.countedAt(counted)]
  const text = page.rows.map(({ line }) => lineText(line)).join('\n')
  const done = counted.filter((id) => lesson.isDone(id)).join(' ')
  // Memoized so that typing at the prompt does not re-render the sidebar.
  const lines = useMemo(
    () =>
      lessonMargin(
        {
          sections: sectionsOf(pieces),
          here: section,
          counted,
          current: cell,
          done: done.split(' '),
          text,
          names,
          lesson: id,
        },
        width - 2,
        height,
      ),
    [done, pieces, section, counted, cell, text, names, id, width, height],
  )
  return (
    <Box flexDirection="column" width={width} height={height} paddingLeft={2}>
      <Lines lines={marginCard(lesson, page, width - 2) ?? lines} />
    </Box>
  )
}

/** Returns the terms introduced in this lesson or earlier ones, most recent first. */
function knownTerms(id: string, { lessons }: Course): readonly Term[] {
  const ids = lessons.map((lesson) => lesson.id)
  const at = (term: Term): number => ids.indexOf(term.lessons[0]!)
  return glossaryOf(lessons)
    .filter((term) => at(term) <= ids.indexOf(id))
    .toSorted((a, b) => at(b) - at(a))
}
