/** Tells a learner who quits the course what was saved, and what comes next. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain, toned } from '../../../src/core/base/views/view.ts'
import { displayPath } from '../../../src/host/files/displayPath.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { studyPlan } from '../../../src/learner/review/studyPlan.ts'
import { chosenPath } from '../../../src/lessons/format/course/paths.ts'
import type { OpenedCourse } from '../../course/openCourse.ts'
import { isSameItem, mapItems } from '../../lines/map/mapItems.ts'
import { nameOf } from '../../lines/map/mapLines.ts'
import { firstUnfinished, isDone, itemAfter, lastItem } from '../../lines/map/mapProgress.ts'
import { commandFor } from '../exercise/nextCommand.ts'

/** Returns nothing if the learner hasn't begun, or if some work couldn't be saved. */
export function partingLines(course: OpenedCourse, workspace: string): Line[] {
  const { lessons, exercises, incidents } = course.progress
  if (course.unsaved.length > 0 || Object.keys({ ...lessons, ...exercises, ...incidents }).length === 0)
    return []
  const saved = plain(
    t('Your progress and answers are saved in {folder}', { folder: displayPath(workspace) }),
  )
  const next = nextStep(course)
  if (next === undefined) return [saved]
  return [saved, plain(t('Next: {name}', { name: next.name })), toned('strong', `  ${next.command}`)]
}

function nextStep(course: OpenedCourse): { readonly name: string; readonly command: string } | undefined {
  const { progress } = course
  const path = chosenPath(progress.path, course.lessons)
  if (path.digest !== undefined) {
    const section = studyPlan(path, progress, course.reviews().reviews, new Date()).find((one) => !one.isDone)
    return section && { name: `${section.lesson.title} · ${section.title}`, command: programName() }
  }
  const items = mapItems(course)
  const last = items.find((item) => isSameItem(item, lastItem(course)))
  const item = last === undefined ? firstUnfinished(items) : isDone(last) ? itemAfter(items, last) : last
  return item && { name: nameOf(item), command: commandFor(item) }
}
