/** Reruns a cell under the settings of its controls. Neither changes a notebook. */
import type { FigureRun } from '../../../core/base/figure.ts'
import { storyOf } from '../../../core/run/trace/token.ts'
import { type SearchObserver, Session, type SessionInput } from '../../../core/scenario/session.ts'
import type { Choice } from '../../../core/world/choice.ts'
import { commandsAt } from '../../format/figure/applySetting.ts'
import { initialSetting, type Setting, settingKey, settingsOf } from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import { cellsOf, chainTo, type Lesson, type ScenarioCell } from '../../format/lesson.ts'
import { figureOf } from './figureOf.ts'
import { playCell } from './playCell.ts'

/** The figures of a cell, by the `settingKey` of each setting. */
export interface FigureVariants {
  readonly [setting: string]: FigureRun
}

/** The counterexample that each cell finds as written, which the examples of its other settings follow. */
const schedules = new WeakMap<ScenarioCell, readonly Choice[] | null>()

export function recordFigure(
  lesson: Lesson,
  cell: ScenarioCell,
  setting: Setting,
  input: SessionInput,
  observer: SearchObserver | null = null,
): FigureRun {
  const session = new Session(input)
  session.onlooker = observer
  for (const earlier of cellsBefore(lesson, cell)) playCell(session, earlier.commands)
  const commands = commandsAt(cell, setting)
  const played = playCell(session, commands)
  const { controls } = figureSpecOf(cell)
  const changed = controls.filter(({ initial }, i) => (setting[i] ?? initial) !== initial)
  if (changed.length === 0) return figureOf(cell, session, played)
  const schedule = (): readonly Choice[] | null => {
    // Under other budgets, the schedule could contain faults that the verdict doesn't cover.
    if (changed.some(({ name }) => !name.startsWith('rule.'))) return null
    if (!schedules.has(cell))
      schedules.set(cell, scheduleOf(recordFigure(lesson, cell, initialSetting(controls), input, observer)))
    return schedules.get(cell)!
  }
  return figureOf(cell, session, played, { schedule })
}

/** Records every setting of a cell's controls. */
export function recordVariants(
  lesson: Lesson,
  cell: ScenarioCell,
  input: SessionInput,
  observer: SearchObserver | null = null,
): FigureVariants {
  return Object.fromEntries(
    settingsOf(figureSpecOf(cell).controls).map((setting) => [
      settingKey(setting),
      recordFigure(lesson, cell, setting, input, observer),
    ]),
  )
}

export function cellsWithControls(lesson: Lesson): ScenarioCell[] {
  return cellsOf(lesson)
    .filter((cell) => cell.kind === 'scenario')
    .filter((cell) => figureSpecOf(cell).controls.length > 0)
}

/** Returns the cells that this one continues, after any that have saved a run for it. */
function cellsBefore(lesson: Lesson, cell: ScenarioCell): ScenarioCell[] {
  const chain = chainTo(lesson, cell)
  const scenarios = cellsOf(lesson).filter((one) => one.kind === 'scenario')
  const savers = chain.some(({ source }) => /^\s*(?:load|compare)\b/m.test(source))
    ? scenarios.slice(0, scenarios.indexOf(cell)).filter(({ source }) => /^\s*save\b/m.test(source))
    : []
  const needed = [...savers.flatMap((saver) => chainTo(lesson, saver)), ...chain]
  return scenarios.filter((one) => one.id !== cell.id && needed.includes(one))
}

function scheduleOf({ token, verdicts: [verdict] }: FigureRun): readonly Choice[] | null {
  return token !== null && verdict?.steps ? storyOf(token).trace.slice(-verdict.steps) : null
}
