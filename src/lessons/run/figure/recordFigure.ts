/** Reruns a cell under the settings of its controls, in a session of its own. */

import type { FigureRun } from '../../../core/base/views/figure.ts'
import { type SearchObserver, Session, type SessionInput } from '../../../core/scenario/session.ts'
import { algorithmFor } from '../../format/algorithm/lessonAlgorithms.ts'
import { commandsAt } from '../../format/figure/applySetting.ts'
import {
  initialSetting,
  isInitial,
  type Setting,
  settingKey,
  settingsOf,
} from '../../format/figure/controls.ts'
import { figureSpecOf } from '../../format/figure/figureSpec.ts'
import { cellsOf, chainTo, type Lesson, type ScenarioCell } from '../../format/lesson.ts'
import { withWarningViews } from '../cellWarnings.ts'
import { figureOf } from './figureOf.ts'
import { playCell } from './playCell.ts'

/** The figures of a cell, by the `settingKey` of each setting. */
export interface FigureVariants {
  readonly [setting: string]: FigureRun
}

/** Another setting is compared with the figure `asWritten`, which is recorded first unless the caller has it. */
export function recordFigure(
  lesson: Lesson,
  cell: ScenarioCell,
  setting: Setting,
  input: SessionInput,
  observer: SearchObserver | null = null,
  asWritten?: FigureRun,
): FigureRun {
  const recorded = cell.recording?.variants[settingKey(setting)] ?? cell.recording?.state.figure
  if (recorded !== undefined) return recorded
  const session = new Session(input)
  session.onlooker = observer
  for (const earlier of cellsBefore(lesson, cell)) playCell(session, earlier.commands)
  const commands = commandsAt(cell, setting)
  const played = playCell(session, commands)
  const { controls } = figureSpecOf(cell)
  const whole = controls.map(({ initial }, i) => setting[i] ?? initial)
  const variation = isInitial(controls, setting)
    ? null
    : {
        setting: whole,
        asWritten: asWritten ?? recordFigure(lesson, cell, initialSetting(controls), input, observer),
      }
  const figure = figureOf(cell, algorithmFor(lesson, cell), session, played, variation)
  return withWarningViews(figure, lesson, { ...played, cell, setting: whole })
}

/** Records every setting of a cell's controls. */
export function recordVariants(
  lesson: Lesson,
  cell: ScenarioCell,
  input: SessionInput,
  observer: SearchObserver | null = null,
): FigureVariants {
  const { controls } = figureSpecOf(cell)
  const asWritten = recordFigure(lesson, cell, initialSetting(controls), input, observer)
  return Object.fromEntries(
    settingsOf(controls).map((setting) => [
      settingKey(setting),
      isInitial(controls, setting)
        ? asWritten
        : recordFigure(lesson, cell, setting, input, observer, asWritten),
    ]),
  )
}

/** Records every setting of every cell that has controls, by the id of the cell. */
export function lessonVariants(
  lesson: Lesson,
  input: SessionInput,
  observer: SearchObserver | null = null,
): Map<string, FigureVariants> {
  return new Map(
    cellsWithControls(lesson).map((cell) => [cell.id, recordVariants(lesson, cell, input, observer)]),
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
  if (lesson.isNotebook) return chain.slice(0, -1).filter((one) => one.kind === 'scenario')
  const scenarios = cellsOf(lesson).filter((one) => one.kind === 'scenario')
  const savers = chain.some(({ source }) => /^\s*(?:load|compare)\b/m.test(source))
    ? scenarios.slice(0, scenarios.indexOf(cell)).filter(({ source }) => /^\s*save\b/m.test(source))
    : []
  const needed = [...savers.flatMap((saver) => chainTo(lesson, saver)), ...chain]
  return scenarios.filter((one) => one.id !== cell.id && needed.includes(one))
}
