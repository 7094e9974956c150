/** Writes and recognizes the cell of a run that was opened from a chart or a table. Its reader came for the measurement. */
import type { OfferedRun } from '../../../core/base/views/view.ts'
import type { ScenarioCell } from '../../format/lesson.ts'
import type { PlayedCommand } from './playCell.ts'

const TRIAL_COMMENT = /^# Trial$/m

export function openedSource({ label, commands }: OfferedRun): string {
  return `# Figure: ${label}\n# Trial\n${commands}`
}

/** Returns true if the only verdicts of such a cell are those that `simulate` adds unasked, and all of them held. */
export function hasOnlyIncidentalVerdicts(cell: ScenarioCell, commands: readonly PlayedCommand[]): boolean {
  return (
    TRIAL_COMMENT.test(cell.source) &&
    commands.every(({ words, result }) =>
      result.verdicts.every(({ kind }) => words[0] === 'simulate' && kind === 'held'),
    )
  )
}
