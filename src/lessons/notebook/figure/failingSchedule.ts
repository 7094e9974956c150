/** Finds the counterexample that a correct rule prevents, so that a figure can show the same schedule succeed. */
import { type SearchObserver, Session, type SessionInput } from '../../../core/scenario/session.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { commandsAt } from '../../format/figure/applySetting.ts'
import type { Setting } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import { CORRECT } from '../../format/figure/parseControls.ts'
import type { ScenarioCell } from '../../format/lesson.ts'
import { playCell } from './playCell.ts'

/** Tries each rule's first faulty variant. The budgets stay, so the schedule is one that the verdict covers. */
export function failingSchedule(
  cell: ScenarioCell,
  setting: Setting,
  input: SessionInput,
  observer: SearchObserver | null,
): readonly Choice[] | null {
  for (const [i, { name, options }] of figureSpecOf(cell).controls.entries()) {
    if (!name.startsWith('rule.') || setting[i] !== CORRECT) continue
    const session = new Session(input)
    session.onlooker = observer
    const faulty = setting.with(i, options.find(({ value }) => value !== CORRECT)!.value)
    const { commands } = playCell(session, commandsAt(cell, faulty))
    const found = commands.flatMap(({ result }) => result.found ?? []).find(({ kind }) => kind === 'broken')
    if (found?.kind === 'broken') return found.trace
  }
  return null
}
