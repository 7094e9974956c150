/** Opens the course for an interactive screen and, on exit, prints any work that could not be saved. */

import { workspaceFolder } from '../../src/learner/workspace/workspace.ts'
import type { OpenedCourse } from '../course/openCourse.ts'
import type { Place } from '../hooks/navigation.ts'
import { EXIT, type Io, print } from './command.ts'

/**
 * Runs `show` and returns its exit code. If `show` succeeded but some work could not be saved, returns
 * `EXIT.usage` instead.
 */
export async function useCourse(io: Io, show: (course: OpenedCourse) => Promise<number>): Promise<number> {
  const { openCourse } = await import('../course/openCourse.ts')
  const course = openCourse(io.workspace)
  const code = await show(course)
  if (course.unsaved.length === 0) return code
  io.err(`${course.unsaved.join('\n')}\n`)
  return code === EXIT.good ? EXIT.usage : code
}

/** Shows the course, and says how to go on once the learner has quit. */
export async function takeCourse(io: Io, course: OpenedCourse, at?: Place): Promise<number> {
  const { showCourse } = await import('../screens/ui.tsx')
  const folder = workspaceFolder(io.workspace)
  const code = await showCourse(course, io, at && { at })
  // Ctrl-C is the usual way to quit a lesson.
  if (code !== EXIT.good && code !== EXIT.interrupted) return code
  const lines = (await import('./lesson/partingLines.ts')).partingLines(course, folder)
  if (lines.length > 0) print(io, lines)
  return code
}
