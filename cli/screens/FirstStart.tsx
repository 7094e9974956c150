/**
 * The welcome screen, which is shown before the course map until the learner has opened a lesson or exercise.
 */

import { useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { currentCourse, lessonNumber } from '../../src/lessons/format/course/currentCourse.ts'
import { chosenPath, type Path, pathsOf } from '../../src/lessons/format/course/paths.ts'
import { Frame, Lines } from '../components/Frame.tsx'
import type { Course } from '../course/course.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useNotice } from '../hooks/notice.ts'
import { useRoom } from '../hooks/room.ts'
import { firstStartLines, hasPanes } from '../lines/map/firstStart.ts'
import { relabelBindings } from '../terminal/keys.ts'
import type { LanguageSwitch } from './languageSwitch.ts'
import { crashCourseScreen } from './places.ts'

/** The position of the offer to crash the leader, above the first path. */
const CRASH = -1

interface FirstStartProps {
  readonly course: Course
  readonly language?: LanguageSwitch | undefined
}

export function FirstStart({ course, language }: FirstStartProps) {
  const [notice] = useNotice(language?.notice)
  const { width, height } = useRoom()
  const { visit, back, leave, browse } = useNavigation()
  const { lessons, progress } = course
  const current = chosenPath(progress.path, lessons)
  const all = pathsOf(lessons)
  // A newcomer chooses among the course's first two paths and the last, which is the whole course.
  const offered = distinct([...all.slice(0, 2), ...all.slice(-1), current])
  const others = all.filter(({ id }) => !offered.some((one) => one.id === id))
  const [showsAll, setShowsAll] = useState(others.length === 0)
  const paths = showsAll ? [...offered, ...others] : offered
  // A class takes the whole course unless told otherwise, but a visitor starts by breaking something.
  const isVisitor = progress.path === undefined && currentCourse().id === null
  const [at, setAt] = useState(isVisitor ? CRASH : paths.findIndex(({ id }) => id === current.id))
  const path = paths[at]
  const first = path?.digest === undefined ? path?.lessons[0] : undefined

  const crash = (): void => {
    const [lesson] = lessons
    const button = lesson
      ? t('begin with {lesson}', { lesson: `${lessonNumber(lesson)} ${lesson.title}` })
      : t('back')
    const next = (): void => {
      back()
      if (lesson === undefined) return
      // The welcome page closes too, so that the lesson goes back to the map.
      back()
      visit({ kind: 'lesson', id: lesson.id })
    }
    const loading = import('./opening/Opening.tsx').then(({ Opening }) => {
      // On the way back, Enter begins the first path.
      if (at === CRASH) setAt(0)
      return <Opening button={button} next={next} />
    })
    browse(loading)
  }
  const select = (index: number): void => {
    if (index >= offered.length + others.length) return
    if (index >= offered.length) setShowsAll(true)
    setAt(index)
  }
  useKeys(
    'firstStart',
    {
      begin() {
        if (path === undefined) return crash()
        if (paths.length > 1) course.record((before) => ({ ...before, path: path.id }))
        back()
        if (path.digest !== undefined) browse(crashCourseScreen(course, path))
        else if (first !== undefined) visit({ kind: 'lesson', id: first.id })
      },
      crash,
      up: () => setAt(Math.max(CRASH, at - 1)),
      down: () => select(at + 1),
      morePaths: () => select(offered.length),
      back,
      quit: leave,
      language: () => language?.next(null),
    },
    { says: showsAll ? { morePaths: '' } : {} },
  )

  const begin =
    first === undefined || width < 60
      ? t('begin')
      : t('begin with {lesson}', { lesson: `${lessonNumber(first)} ${first.title}` })
  return (
    <Frame
      where={['Splitbrain']}
      status={t('Learn distributed systems by breaking them')}
      below={hasPanes(width, height) ? '' : (path?.goal ?? '')}
      keys={relabelBindings('firstStart', {
        begin: path === undefined ? t('crash n1') : begin,
        language: language?.label ?? '',
      })}
      notice={notice}
    >
      <Lines
        lines={firstStartLines({ paths, hidden: showsAll ? 0 : others.length, at, progress }, width, height)}
      />
    </Frame>
  )
}

function distinct(paths: readonly Path[]): Path[] {
  return [...new Map(paths.map((path) => [path.id, path])).values()]
}
