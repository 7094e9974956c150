/** Renders the figure with which the home page shows what a card and a model checker do. */

import { t } from '../../../core/base/text/language.ts'
import { alternatives, protocols } from '../../../core/protocols/index.ts'
import { commands } from '../../../core/scenario/commands/index.ts'
import { figureAlgorithm } from '../../../lessons/format/algorithm/figureAlgorithm.ts'
import { initialSetting, settingKey } from '../../../lessons/format/figure/controls.ts'
import { figureSpecOf } from '../../../lessons/format/figure/figureSpec.ts'
import { CORRECT, wordsOf } from '../../../lessons/format/figure/parseControls.ts'
import type { Lesson, ScenarioCell } from '../../../lessons/format/lesson.ts'
import type { CellState } from '../../../lessons/run/cellState.ts'
import { cellsWithControls, recordVariants } from '../../../lessons/run/figure/recordFigure.ts'
import { fill } from '../../html/fillHtml.ts'
import { figureHtml } from '../figureHtml.ts'

/** Takes the course's first search whose first control switches a line of a built-in protocol's card, with that line on. */
export function homeCardHtml(lessons: readonly Lesson[]): readonly string[] {
  const lesson = lessons.find((one) => cellsWithControls(one).some((cell) => isShowpiece(one, cell)))
  if (lesson === undefined) return []
  const cell = cellsWithControls(lesson).find((one) => isShowpiece(lesson, one))!
  const runs = recordVariants(lesson, cell, { protocols, alternatives, commands })
  const opening = initialSetting(figureSpecOf(cell).controls).with(0, CORRECT)
  const figure = runs[settingKey(opening)]!
  const state = { cell, figure, output: null, problem: null } as CellState
  const input = { lesson, cells: [state], variants: new Map([[cell.id, runs]]), isLive: true, opening }
  const pitch = t(
    'A test tries one order of events. A model checker tries every order, within a budget of faults, and finds the shortest run that goes wrong. Flip the switch to see why this algorithm needs that line.',
  )
  return [
    `<section class="home-card" data-mount="lesson"><h2 id="switch-off-a-line">${fill(t('Switch off a line'))}</h2><p>${fill(pitch)}</p>`,
    `${figureHtml(cell, undefined, input)}</section>`,
  ]
}

function isShowpiece(lesson: Lesson, cell: ScenarioCell): boolean {
  const card = figureAlgorithm(lesson, cell)
  return (
    card !== null &&
    card.switches.findLastIndex((one) => one !== null) === 0 &&
    figureSpecOf(cell).controls[0]!.options.some(({ value }) => value === CORRECT) &&
    protocols.some(({ name }) => name === card.algorithm.protocol) &&
    cell.commands.some(({ text }) => wordsOf(text)[0] === 'explore')
  )
}
