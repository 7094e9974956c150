/** Plays a scenario of a built-in lesson, and draws a picture of it. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { newSession } from '../../../cli/course/kernels/newSession.ts'
import type { View } from '../../../src/core/base/views/view.ts'
import { packageRoot } from '../../../src/host/files/packageRoot.ts'
import { cellsOf, chainTo, isRun } from '../../../src/lessons/format/lesson.ts'
import { readLessonSource } from '../../../src/lessons/format/lessonSource.ts'
import { parseLesson } from '../../../src/lessons/format/parseLesson.ts'

/**
 * `cell` is a lesson's number and a cell's id, such as `20 own`. `how` is either a `show` command, which runs
 * after the cell, or `show=KIND`, which is added to the cell's search.
 */
export function lessonPicture(cell: string, how: string): View {
  const [number, id] = cell.split(' ')
  const folder = join(packageRoot(), 'lessons')
  const file = readdirSync(folder).find((name) => name.startsWith(`${number}-`))!
  const lesson = parseLesson(file, readLessonSource(folder, file))
  const found = cellsOf(lesson)
    .filter(isRun)
    .find((one) => one.id === id)!
  const lines = chainTo(lesson, found).flatMap(({ source }) => source.split('\n'))
  const session = newSession()
  for (const line of lines) if (!/^(?:show|explore|fuzz|check|judge)\b/.test(line)) session.execute(line)
  if (how.startsWith('show ')) return session.execute(how).view!
  const { view } = session.execute(`${lines.findLast((line) => line.startsWith('explore '))} ${how}`)
  return view?.kind === 'stack' ? view.views.at(-1)! : view!
}
