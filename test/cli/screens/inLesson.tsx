/** Opens the lesson screen on an in-memory course. */

import type { Size } from '../../../cli/lines/frame.ts'
import { CourseMap } from '../../../cli/screens/CourseMap.tsx'
import { placesOf } from '../../../cli/screens/places.ts'
import { type FakeCourse, fakeCourse } from '../fakes.ts'
import { Mounted } from './mounted.tsx'

/** A terminal tall enough to show all of a small lesson. */
const TALL: Size = { columns: 80, rows: 70 }

/** Opens the first lesson of a course, with the map behind it. */
export async function inLesson(course: FakeCourse = fakeCourse(), size: Size = TALL): Promise<Mounted> {
  const screen = await Mounted.open(<CourseMap course={course} start={null} />, size, placesOf(course))
  await screen.stack.open({ kind: 'lesson', id: course.lessons[0]!.id })
  await screen.sees(/\[.+\] .*\? /)
  return screen
}
