/** Selects the text of a section in the learner's crash course, and ends it with the command for the next one. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, plain } from '../../../src/core/base/views/view.ts'
import { renderMarkdown } from '../../../src/core/draw/markdown/markdown.ts'
import { programName } from '../../../src/host/files/programName.ts'
import { studyPlan } from '../../../src/learner/review/studyPlan.ts'
import { ProgressFile } from '../../../src/learner/workspace/progressFile.ts'
import { ReviewFile } from '../../../src/learner/workspace/reviewFile.ts'
import { currentLessons } from '../../../src/lessons/format/course/course.ts'
import { chosenPath } from '../../../src/lessons/format/course/paths.ts'
import { proseOf } from '../../../src/lessons/format/digest/topicSections.ts'
import type { Lesson } from '../../../src/lessons/format/lesson.ts'
import { type Piece, piecesOf } from '../../lines/lesson/pieces.ts'
import { PLAN_END, planEndLines, planStart, withPlanEnd } from '../../lines/lesson/planSection.ts'
import type { SectionStart } from '../../lines/lesson/sectionStart.ts'
import type { Io } from '../command.ts'

/** Returns null if the section isn't in the learner's plan. */
export function plannedText(
  io: Io,
  lesson: Lesson,
  start: SectionStart,
): { readonly pieces: Piece[]; readonly ending: Line[] } | null {
  const { progress } = new ProgressFile(io.workspace)
  const path = chosenPath(progress.path, currentLessons())
  if (path.digest === undefined) return null
  const plan = studyPlan(path, progress, new ReviewFile(io.workspace).reviews, new Date())
  const topic = plan.filter((one) => one.lesson.id === lesson.id)
  const section = topic.find(({ heading }) => heading === start.title)
  if (section === undefined) return null

  const all = withPlanEnd(piecesOf(lesson), planStart(start))
  const ids = all.map(({ id }) => id)
  const read = topic.flatMap(({ parts }) =>
    parts.flatMap((part) => (part.kind === 'cell' ? part.cell.id : [])),
  )
  const pieces = all
    .slice(ids.indexOf(planStart(start)), ids.indexOf(PLAN_END))
    .filter(({ kind, fold }) => kind !== 'fold' && fold === start.piece.fold)
    // Text has no links, so an answer doesn't mention a figure that the plan skips.
    .map((piece) =>
      piece.kind === 'cell' && piece.cell.kind === 'question' && !read.includes(piece.cell.see ?? '')
        ? { ...piece, cell: { ...piece.cell, see: null } }
        : piece,
    )

  const rest = plan.slice(plan.indexOf(section) + 1)
  const next = rest.find(({ heading }) => heading !== null)
  const ending = [
    plain(''),
    ...planEndLines(next ? `${next.lesson.title} · ${next.title}` : null, io.columns).slice(io.aloud ? 1 : 0),
    ...(rest[0]?.heading === null ? renderMarkdown(proseOf(rest[0]), io.columns) : []),
    plain(
      t('Next: {program} {command}', {
        program: programName(),
        command: next ? `learn ${next.lesson.id} --plain --section "${next.heading}"` : 'review --interview',
      }),
    ),
  ]
  return { pieces, ending }
}
