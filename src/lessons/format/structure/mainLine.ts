/** Separates a lesson's main line from its collapsible sections and its takeaways. */

import type { Cell, Lesson, Part } from '../lesson.ts'
import { withoutEvidence } from './evidence.ts'
import { isBlank, isHeading, outlineOf, type Segment } from './outline.ts'

/** Returns the parts that every learner works through. */
export function mainLineOf(parts: readonly Part[]): readonly Part[] {
  return contentOf(parts).flatMap(({ segment, isTakeaway }) =>
    segment.folds > 0 || isTakeaway ? [] : segment,
  )
}

/** Finds a heading by its current, former or English name. */
export function findHeading({ parts }: Lesson, name: string): (Segment & { role: 'heading' }) | undefined {
  return outlineOf(parts)
    .filter((segment) => segment.role === 'heading')
    .find((segment) => isHeading(segment, segment.depth, name))
}

/**
 * Returns what follows a heading, up to the next one or the end of its fold, without any inner folds. The empty
 * name selects the lesson's introduction, and an unknown one nothing.
 */
export function sectionParts(lesson: Lesson, name: string): readonly Part[] {
  const heading = findHeading(lesson, name)
  if (heading === undefined && name !== '') return []
  const outline = outlineOf(lesson.parts)
  const level = heading?.folds ?? 0
  const rest = outline.slice(heading ? outline.indexOf(heading) + 1 : 0).filter(({ folds }) => folds <= level)
  const end = rest.findIndex(({ role, folds }) => role === 'heading' || folds < level)
  return rest.slice(0, end < 0 ? undefined : end).filter(({ role }) => role === 'text' || role === 'cell')
}

/** Returns the contents of the section `## Takeaways`, without its heading. Empty if there is none. */
export function takeawaysOf(lesson: Lesson): readonly Segment[] {
  return contentOf(withoutEvidence(lesson).parts).flatMap(({ segment, isTakeaway }) =>
    isTakeaway && !isHeading(segment, 2) ? segment : [],
  )
}

/** Returns the interview questions among the takeaways, which are shown below the lesson's ending. */
export function closingQuestions(lesson: Lesson): readonly Cell[] {
  return takeawaysOf(lesson).flatMap((one) =>
    one.kind === 'cell' && one.cell.kind === 'question' && one.folds === 0 ? one.cell : [],
  )
}

export function isTakeawaysHeading(segment: Segment): boolean {
  return isHeading(segment, 2, 'Takeaways')
}

/** Returns the segments other than blank lines and the tags of folds. */
function contentOf(parts: readonly Part[]): { readonly segment: Segment; readonly isTakeaway: boolean }[] {
  let isTakeaway = false
  return outlineOf(parts).flatMap((segment) => {
    if (isHeading(segment, 2)) isTakeaway = isTakeawaysHeading(segment)
    return isBlank(segment) || segment.role === 'fold' || segment.role === 'foldEnd'
      ? []
      : { segment, isTakeaway }
  })
}
