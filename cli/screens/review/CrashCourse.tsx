/** The screen of a crash course: its placement test, and then its sections, starting with those missed. */
import { useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { wrapSpans } from '../../../src/core/draw/wrap.ts'
import {
  isUntested,
  type PlannedSection,
  studyPlan,
  withSectionRead,
} from '../../../src/learner/review/studyPlan.ts'
import { currentCourse } from '../../../src/lessons/format/course/currentCourse.ts'
import type { Path } from '../../../src/lessons/format/course/paths.ts'
import { proseOf } from '../../../src/lessons/format/digest/topicSections.ts'
import { Frame } from '../../components/Frame.tsx'
import { Panes } from '../../components/Panes.tsx'
import { Reading } from '../../components/Reading.tsx'
import type { Course } from '../../course/course.ts'
import { startReview } from '../../course/startReview.ts'
import { useKeys } from '../../hooks/keys.tsx'
import { useNavigation } from '../../hooks/navigation.ts'
import { useProgress } from '../../hooks/progress.ts'
import { useRoom } from '../../hooks/room.ts'
import { useTop } from '../../hooks/scroll.ts'
import { planEndLines, planEnterLabel } from '../../lines/lesson/planSection.ts'
import { planRows, planStatus } from '../../lines/map/planLines.ts'
import { pane } from '../../lines/panes.ts'
import { relabelBindings } from '../../terminal/keys.ts'
import { CheatSheet } from '../CheatSheet.tsx'
import { Review } from './Review.tsx'

export function CrashCourse({ course, path }: { readonly course: Course; readonly path: Path }) {
  const plan = studyPlan(path, useProgress(course), course.reviews().reviews, new Date())
  const { width, paneHeight: height } = useRoom()
  const { back, browse, show, visit } = useNavigation()
  /** The section that the learner moved to, or null to follow the first unfinished one from `opened` on. */
  const [moved, move] = useState<number | null>(null)
  const [opened, setOpened] = useState(0)
  const needsTest = moved === null && isUntested(plan) && !plan.some(({ isDone }) => isDone)
  const at = needsTest
    ? -1
    : (moved ??
      Math.max(
        0,
        plan.findIndex(({ isDone }, i) => i >= opened && !isDone),
      ))
  const marked = plan[at]

  const ask = (mode: 'placement' | 'interview') => (): void => {
    move(null)
    setOpened(0)
    browse(startReview(course, mode).then((session) => <Review first={session} />))
  }
  const read = (section: PlannedSection): void => {
    const { lesson, title, heading } = section
    const index = plan.indexOf(section)
    const following = plan.find(({ isDone }, i) => i > index && !isDone)
    const next = following
      ? `${following.lesson.title} · ${following.title} · ${t('{n} min', { n: following.minutes })}`
      : null
    const goOn = (): void => {
      back()
      if (following) read(following)
    }
    move(null)
    setOpened(index)
    course.record((progress) => withSectionRead(progress, section))
    if (heading !== null)
      return void visit({ kind: 'lesson', id: lesson.id, section: heading, plan: { next, goOn } })
    show(
      <Reading
        title={`${lesson.title} · ${title}`}
        linesAt={(width) => [...renderMarkdown(proseOf(section), width), [], ...planEndLines(next, width)]}
        onward={{ label: planEnterLabel(next), act: goOn }}
      />,
    )
  }
  useKeys('crashCourse', {
    open: () => (marked === undefined ? ask('placement')() : read(marked)),
    up: () => move(Math.max(0, at - 1)),
    down: () => move(Math.min(plan.length - 1, at + 1)),
    test: ask('placement'),
    interview: ask('interview'),
    cheatSheet: () => show(<CheatSheet lessons={path.lessons} />),
    back,
  })

  const { rows, marked: row } = planRows(plan, at, width - 2)
  const omitted = wrapSpans(toned('dim', t(path.digest!.omits)), width - 4).map((line) => [
    ...plain(' '),
    ...line,
  ])
  const top = useTop(row, rows.length, height - 2 - omitted.length)
  const list = pane([...omitted, ...rows.slice(top)], {
    title: t('Your plan'),
    note: needsTest
      ? t('A short test decides the order.')
      : t('Enter leads through the plan. Esc brings you back here.'),
    width,
    height,
    tone: 'you',
    padding: 0,
  })
  const open = needsTest ? t('take the test: {n} questions', { n: path.lessons.length }) : t('read')
  return (
    <Frame
      where={[t(currentCourse().title), path.title]}
      status={planStatus(plan)}
      keys={relabelBindings('crashCourse', { open })}
      hasPanes
    >
      <Panes left={list} right={[]} />
    </Frame>
  )
}
