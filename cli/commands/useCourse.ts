/** Opens the course for an interactive screen and, on exit, prints any work that could not be saved. */
import type { Course } from '../course/course.ts'
import { EXIT, type Io } from './command.ts'

/**
 * Runs `show` and returns its exit code. If `show` succeeded but some work could not be saved, returns
 * `EXIT.usage` instead.
 */
export async function useCourse(io: Io, show: (course: Course) => Promise<number>): Promise<number> {
  const { openCourse } = await import('../course/openCourse.ts')
  const course = openCourse(io.workspace)
  const code = await show(course)
  if (course.unsaved.length === 0) return code
  io.err(`${course.unsaved.join('\n')}\n`)
  return code === EXIT.good ? EXIT.usage : code
}
