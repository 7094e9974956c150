/** Saves a reading position, and finds it again in a lesson that may have changed since. */

import type { LessonProgress } from '../../../src/learner/workspace/progress.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import {
  anchorOf,
  currentHeading,
  linkedHeading,
  plainHeading,
} from '../../../src/lessons/format/structure/headings.ts'
import type { SavedCell } from '../../../src/lessons/run/savedResults.ts'
import { currentId } from '../../../src/migrations/cells/fixedId.ts'
import { migratePlace } from '../../../src/migrations/cells/migratePlace.ts'
import { releaseOf } from '../../../src/migrations/cells/migrateProgress.ts'
import { piecesOf, type Section, sectionOf, sectionsOf } from '../../lines/lesson/pieces.ts'

type Place = NonNullable<LessonProgress['at']>

/** Prose and folds have only a number, which changes when an author adds a block above them. */
const NUMBERED = /#(?:prose|fold)-/

export function withSection(lesson: Lesson, { block, offset, focus }: Place): Place {
  return { block, offset, focus, section: anchorOf(sectionOf(block, sectionsOf(piecesOf(lesson))) ?? '') }
}

/**
 * Returns the saved position with the current ids. If its block is no longer below its heading, the page opens at
 * that heading, and if it is now below the focused cell, at that cell.
 */
export function savedPlace(
  lesson: Lesson,
  progress: LessonProgress,
  older: readonly SavedCell[],
): Place | null {
  if (progress.at === null) return null
  const stored = lesson.isBuiltIn ? migratePlace(lesson.id, progress.at) : progress.at
  const current = (id: string): string => currentId(lesson, id, releaseOf(progress, id))
  const pieces = piecesOf(lesson, older)
  const renamed = { ...stored, block: current(stored.block), focus: stored.focus && current(stored.focus) }
  const place = belowHeading(renamed, findSections(lesson, sectionsOf(pieces), stored.section))
  const { block, focus } = place
  if (focus === null) return place
  const ids = pieces.map(({ id }) => id)
  const isMisplaced = ids.includes(focus) && (!ids.includes(block) || ids.indexOf(block) > ids.indexOf(focus))
  return isMisplaced ? { block: focus, offset: 0, focus } : place
}

/** The evidence may reuse a heading of the lesson, so there can be several. */
function findSections(lesson: Lesson, sections: readonly Section[], anchor: unknown): Section[] {
  const heading = currentHeading(lesson, linkedHeading(lesson, `#${anchor}`) ?? '')
  return heading === null ? [] : sections.filter(({ title }) => title === plainHeading(heading))
}

function belowHeading(place: Place, sections: readonly Section[]): Place {
  const pieces = sections.flatMap((section) => section.pieces)
  if (!NUMBERED.test(place.block) || pieces.length === 0 || pieces.some(({ id }) => id === place.block))
    return place
  return { block: pieces[0]!.id, offset: 0, focus: NUMBERED.test(place.focus ?? '') ? null : place.focus }
}
