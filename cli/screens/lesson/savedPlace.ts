/** Finds a saved reading position in a lesson that may have changed since the position was saved. */

import { currentId } from '../../../src/compat/cells/fixedId.ts'
import { releaseOf } from '../../../src/compat/cells/migrateProgress.ts'
import { movedBlock } from '../../../src/compat/cells/movedBlocks.ts'
import type { LessonProgress } from '../../../src/learner/workspace/progress.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import { isBuiltInLesson } from '../../course/readLessons.ts'
import { piecesOf } from '../../lines/lesson/pieces.ts'

/**
 * Returns the saved position, updated to use the current cell ids. Prose blocks are identified only by
 * position, so the block that was at the top of the page may have disappeared or moved below the focused
 * cell. In that case, the page opens at the focused cell instead.
 */
export function savedPlace(
  lesson: Lesson,
  progress: LessonProgress,
  older: readonly SavedCell[],
): LessonProgress['at'] {
  const { at } = progress
  if (at === null) return null
  const current = (id: string): string =>
    currentId(
      lesson,
      isBuiltInLesson(lesson) ? movedBlock(lesson.id, id, at.layout) : id,
      releaseOf(progress, id),
    )
  const block = current(at.block)
  if (at.focus === null) return { ...at, block }
  const focus = current(at.focus)
  const ids = piecesOf(lesson, older).map(({ id }) => id)
  const isMisplaced = ids.includes(focus) && (!ids.includes(block) || ids.indexOf(block) > ids.indexOf(focus))
  return isMisplaced ? { block: focus, offset: 0, focus } : { ...at, block, focus }
}
