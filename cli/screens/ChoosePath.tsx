/** The screen on which the learner changes their path. */

import { useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { currentCourse } from '../../src/lessons/format/course/currentCourse.ts'
import { chosenPath, pathsOf, routeTo } from '../../src/lessons/format/course/paths.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import { Frame } from '../components/Frame.tsx'
import { Panes } from '../components/Panes.tsx'
import type { Course } from '../course/course.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useRoom } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { pathDetail, pathRows } from '../lines/map/pathLines.ts'
import { pane } from '../lines/panes.ts'
import { KEYS } from '../terminal/keys.ts'
import { crashCourseScreen } from './places.ts'

interface ChoosePathProps {
  readonly course: Course
  /** The lesson selected on the map. The route to it is offered as a path too. */
  readonly target: Lesson | undefined
}

export function ChoosePath({ course, target }: ChoosePathProps) {
  const { lessons, progress } = course
  const { width, paneHeight: height } = useRoom()
  const { back, browse } = useNavigation()
  const current = chosenPath(progress.path, lessons)
  const routes = target === undefined || target.needs.length === 0 ? [] : [routeTo(target, lessons)]
  const paths = [...new Map([...pathsOf(lessons), current, ...routes].map((one) => [one.id, one])).values()]
  const [at, setAt] = useState(paths.findIndex(({ id }) => id === current.id))
  const marked = paths[at]!

  useKeys('paths', {
    pick() {
      course.record((before) => ({ ...before, path: marked.id }))
      back()
      if (marked.digest !== undefined) browse(crashCourseScreen(course, marked))
    },
    up: () => setAt(Math.max(0, at - 1)),
    down: () => setAt(Math.min(paths.length - 1, at + 1)),
    back,
  })

  const listWidth = width < 76 ? width : Math.min(60, width - 34)
  const top = useTop(at, paths.length, height - 2)
  const rows = pathRows(paths, at, progress, listWidth - 2).slice(top)
  const list = pane(rows, {
    title: t('Choose a path'),
    note: t('No lesson is locked.'),
    width: listWidth,
    height,
    tone: 'you',
    padding: 0,
  })
  const rest = width - listWidth
  const detail =
    rest === 0
      ? []
      : pane(pathDetail(marked, progress, rest - 4, height - 2), { title: marked.title, width: rest, height })
  return (
    <Frame
      where={[t(currentCourse().title), t('Paths')]}
      status={t('now: {path}', { path: current.title })}
      keys={KEYS.paths}
      hasPanes
    >
      <Panes left={list} right={detail} />
    </Frame>
  )
}
