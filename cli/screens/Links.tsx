/** The links screen, which lists a lesson's related lessons and sources. */

import { useMemo, useState } from 'react'
import { t } from '../../src/core/base/text/language.ts'
import { lessonNumber } from '../../src/lessons/format/course/currentCourse.ts'
import type { Lesson } from '../../src/lessons/format/lesson.ts'
import { type Link, linksOf } from '../../src/lessons/format/links.ts'
import { Frame } from '../components/Frame.tsx'
import { Page } from '../components/Page.tsx'
import type { Course } from '../course/course.ts'
import { useCopy } from '../hooks/clipboard.ts'
import { useKeys } from '../hooks/keys.tsx'
import { useNavigation } from '../hooks/navigation.ts'
import { useNotice } from '../hooks/notice.ts'
import { useRoom } from '../hooks/room.ts'
import { useTop } from '../hooks/scroll.ts'
import { linkRows } from '../lines/lesson/linkRows.ts'
import { markSelected } from '../lines/panes.ts'
import { relabelBindings } from '../terminal/keys.ts'

export function Links({ lesson, course }: { readonly lesson: Lesson; readonly course: Course }) {
  const { height, textWidth } = useRoom()
  const { visit, back } = useNavigation()
  const copy = useCopy()
  const links = useMemo(() => linksOf(lesson, course.lessons), [lesson, course])
  const [notice, notify] = useNotice(links.length === 0 ? t('This lesson has no links.') : null)
  const [at, setAt] = useState(0)
  const link = links[at]
  const go = (to: number) => (): void => setAt(Math.max(0, Math.min(links.length - 1, to)))
  const copyLink = (): void => {
    if (link !== undefined)
      notify(copy(textOf(link), link.kind === 'source' ? t('the source') : t('the name')))
  }

  useKeys('links', {
    follow: () => (link?.kind === 'lesson' ? visit({ kind: 'lesson', id: link.lesson.id }) : copyLink()),
    up: go(at - 1),
    down: go(at + 1),
    pageUp: go(at - 10),
    pageDown: go(at + 10),
    copy: copyLink,
    back,
  })

  const rows = linkRows(links, at, textWidth)
  const top = useTop(
    rows.findLastIndex((row) => row.link === at),
    rows.length,
    height,
  )
  const lines = rows.map((row) => (row.link === at ? markSelected(row.line, textWidth) : row.line))
  const follow = link?.kind === 'lesson' ? t('open {name}', { name: textOf(link) }) : t('copy the source')
  return (
    <Frame
      where={[`${lessonNumber(lesson)} ${lesson.title}`, t('links')]}
      keys={relabelBindings('links', { follow })}
      notice={notice}
    >
      <Page lines={lines} top={top} height={height} />
    </Frame>
  )
}

function textOf(link: Link): string {
  return link.kind === 'source' ? link.text : `${lessonNumber(link.lesson)} ${link.lesson.title}`
}
