/** Plays a lesson's scenario, with its figure and its warnings. */
import { linesView, type View } from '../../../core/base/views/view.ts'
import { LineProblem } from '../../../core/scenario/play.ts'
import { describeCommands } from '../../../core/scenario/prompt/describeCommands.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { algorithmFor } from '../../format/algorithm/lessonAlgorithms.ts'
import { initialSetting } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { Lesson, ScenarioCell } from '../../format/lesson.ts'
import type { CellPlay } from '../buildState.ts'
import { withWarningViews } from '../cellWarnings.ts'
import { figureOf } from './figureOf.ts'
import { hasOnlyIncidentalVerdicts } from './openedTrial.ts'
import { type PlayedCell, type PlayedCommand, playCell } from './playCell.ts'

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
  const summary = lesson.isNotebook && summarize(session, all)
  return {
    played: withWarningViews(played, lesson, asWritten),
    figure: withWarningViews(figure, lesson, asWritten),
    ...(summary && { summary }),
  }
}

/** A cell that only looks at the run prints its output, and needs no figure of steps that it hasn't taken. */
function summarize(session: Session, { before, commands }: PlayedCell): View | null {
  const isLook = ({ words, result }: PlayedCommand): boolean =>
    ['LOOK', 'why', 'settings'].includes(words[0]!) ||
    (words[0] === 'find' && result.counterexample === undefined) ||
    words[1] === 'quick'
  if (commands.length > 0 && commands.every(isLook))
    return { kind: 'stack', views: commands.map(({ result }) => result.view!) }
  const rows = describeCommands(session, before.steps, commands)
  return rows && linesView(...rows)
}
