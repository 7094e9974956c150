/** Plays a lesson's scenario, with its figure and its warnings. */
import { sentence } from '../../../core/base/text/localizableText.ts'
import { linesView, toned, type View } from '../../../core/base/views/view.ts'
import { LineProblem } from '../../../core/scenario/play.ts'
import { describeCommands } from '../../../core/scenario/prompt/describeCommands.ts'
import { MAX_ROWS } from '../../../core/scenario/prompt/eventRows.ts'
import type { Session } from '../../../core/scenario/session.ts'
import { algorithmFor } from '../../format/algorithm/lessonAlgorithms.ts'
import { initialSetting } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { Lesson, ScenarioCell } from '../../format/lesson.ts'
import type { CellPlay } from '../buildState.ts'
import { withWarningViews } from '../cellWarnings.ts'
import { type Retranslation, retranslateCell } from '../typed/translateCell.ts'
import { repeatsRun } from '../typed/typedLines.ts'
import { figureOf } from './figureOf.ts'
import { hasOnlyIncidentalVerdicts } from './openedTrial.ts'
import { type PlayedCell, playCell } from './playCell.ts'

const OUTDATED_COMMANDS = sentence`! Out of date, because a cell above has changed. r runs it, and a runs all.`

/** A cell that isn't drawn runs only for its verdicts, so it gets neither a figure nor warnings. */
export function playScenario(
  lesson: Lesson,
  session: Session,
  cell: ScenarioCell,
  isDrawn: boolean,
): CellPlay {
  const typed = lesson.isNotebook && isDrawn ? retranslateCell(session, cell.source) : null
  const all = playCell(session, cell.commands, cell.occurs)
  if (all.played instanceof LineProblem || !isDrawn) return all
  const figure = figureOf(cell, algorithmFor(lesson, cell), session, all)
  const asWritten = { ...all, cell, setting: initialSetting(figureSpecOf(cell).controls) }
  const played = hasOnlyIncidentalVerdicts(cell, all.commands) ? { ...all.played, verdicts: [] } : all.played
  const summary = typed && summarize(session, cell, all, typed)
  return {
    played: withWarningViews(played, lesson, asWritten),
    figure: withWarningViews(figure, lesson, asWritten),
    ...(summary && { summary }),
  }
}

function summarize(
  session: Session,
  cell: ScenarioCell,
  { before, commands }: PlayedCell,
  { isCurrent, answer }: Retranslation,
): View | null {
  if (answer !== null) return answer
  const rows = describeCommands(session, before.steps, commands)
  if (rows !== null && repeatsRun(cell.source))
    return linesView(
      toned('dim', sentence`Repeated your run on: ${cell.commands[0]!.text}`),
      ...rows.slice(1 - MAX_ROWS),
    )
  return rows && linesView(...(isCurrent ? [] : [toned('warn', OUTDATED_COMMANDS)]), ...rows)
}
