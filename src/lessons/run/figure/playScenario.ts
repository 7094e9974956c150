/** Plays a lesson's scenario, with its figure and its warnings. */
import { LineProblem } from '../../../core/scenario/play.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { algorithmFor } from '../../format/algorithm/lessonAlgorithms.ts'
import { initialSetting } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { Lesson, ScenarioCell } from '../../format/lesson.ts'
import type { CellPlay } from '../buildState.ts'
import { withWarningViews } from '../cellWarnings.ts'
import { figureOf } from './figureOf.ts'
import { hasOnlyIncidentalVerdicts } from './openedTrial.ts'
import { playCell } from './playCell.ts'

/** A cell that isn't drawn runs only for its verdicts, so it gets neither a figure nor warnings. */
export function playScenario(
  lesson: Lesson,
  session: Session,
  cell: ScenarioCell,
  isDrawn: boolean,
): CellPlay {
  const all = playCell(session, cell.commands, cell.occurs)
  if (all.played instanceof LineProblem || !isDrawn) return all
  const figure = figureOf(cell, algorithmFor(lesson, cell), session, all)
  const asWritten = { ...all, cell, setting: initialSetting(figureSpecOf(cell).controls) }
  const played = hasOnlyIncidentalVerdicts(cell, all.commands) ? { ...all.played, verdicts: [] } : all.played
  return {
    played: withWarningViews(played, lesson, asWritten),
    figure: withWarningViews(figure, lesson, asWritten),
  }
}
