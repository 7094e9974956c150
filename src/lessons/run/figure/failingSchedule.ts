/** Finds the counterexample that a correct rule prevents, so that a figure can show the same schedule succeed. */

import type { FigureRun } from '../../../core/base/views/figure.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { Session } from '../../../core/scenario/session.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { commandsAt } from '../../format/figure/applySetting.ts'
import { isInitial, type Setting } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import type { ScenarioCell } from '../../format/lesson.ts'
import { choiceKey, mayBeFaulty, type Twin, twinsOf } from './fork.ts'
import { playCell } from './playCell.ts'

/** The steps that lead from the end of a session's run to a violation, under the twin's setting. */
export interface Schedule {
  readonly twin: Twin
  readonly choices: readonly Choice[]
}

/** Breaks each correct rule, or switches each fix, in turn. The budgets stay, so the schedule is one that the verdict covers. */
export function failingSchedule(
  cell: ScenarioCell,
  setting: Setting,
  session: Session,
  asWritten: FigureRun | null,
): Schedule | null {
  const { controls } = figureSpecOf(cell)
  for (const twin of twinsOf(controls, setting, session.run)) {
    if (!mayBeFaulty(controls, setting, twin)) continue
    const known =
      asWritten && isInitial(controls, twin.setting) ? counterexampleFrom(session, asWritten) : null
    const choices = known ?? search(cell, twin.setting, session)
    if (choices !== null) return { twin, choices }
  }
  return null
}

/** Saves a search, if the recorded counterexample begins with the session's run. */
function counterexampleFrom({ current }: Session, { token, verdicts }: FigureRun): Choice[] | null {
  if (token === null || verdicts[0]?.kind !== 'broken') return null
  const { trace } = storyOf(token)
  const isPrefix = current.moments.every(
    ({ choice }, i) => i < trace.length && choiceKey(choice) === choiceKey(trace[i]!),
  )
  return isPrefix ? trace.slice(current.moments.length) : null
}

function search(cell: ScenarioCell, setting: Setting, parent: Session): readonly Choice[] | null {
  const session = new Session(parent)
  session.onlooker = parent.onlooker
  const { commands } = playCell(session, commandsAt(cell, setting))
  const found = commands.flatMap(({ result }) => result.found ?? []).find(({ kind }) => kind === 'broken')
  return found?.kind === 'broken' ? found.trace : null
}
