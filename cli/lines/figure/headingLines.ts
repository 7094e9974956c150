/** Renders a figure's heading: its caption, its controls, and the line of the card that it breaks. */
import { t } from '../../../src/core/base/text/language.ts'
import { type Line, toned } from '../../../src/core/base/views/view.ts'
import { blocksAt, numberOfSwitch } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import { beside, widest } from '../../../src/core/draw/pictures/cells.ts'
import { rowsOf } from '../algorithm/algorithmLines.ts'
import { cardOf } from '../algorithm/figureCard.ts'
import { controlLines } from './controlLines.ts'
import type { Figure } from './describeFigure.ts'
import { captionLines } from './figureLines.ts'
import { dimIfWaiting, type Player, type Playing } from './playing.ts'

const NAME_GAP = 2

/** Lists the forms of the heading, longest first. The shorter ones omit the parts that the reader has already seen. */
export function listHeadings({ figure, playing, width, hasCardBeside }: Player): Line[][] {
  const { run, panel, place, intro = [], situation = [] } = playing
  if (hasCardBeside) return [[...intro, ...situation, ...controlLines(panel, width, cardOf(figure, run))]]
  const caption = dimIfWaiting(playing, captionLines(figure, width, run, place !== 'player'))
  const switches = switchLines(figure, playing, width)
  const whole = [...caption, ...intro, ...situation, ...switches]
  if (place === 'player') return [whole, switches]
  // A figure of one step is never played, so this is the only place for its caption and its setup.
  if (run.steps.length <= 2) return [whole]
  const name = captionLines({ ...figure, caption: null }, width)
  const named = beside([name, switchLines(figure, playing, width - widest(name) - NAME_GAP)], NAME_GAP)
  return [whole, [...caption, ...intro, ...switches], [...named, ...intro]]
}

/** A switch names its line of the card. A figure without controls quotes the line that it breaks. */
export function switchLines(figure: Figure, { run, panel }: Playing, width: number): Line[] {
  const card = figure.precedesCard ? null : cardOf(figure, run)
  const controls = panel.controls.map((control, i) => {
    const number = numberOfSwitch(card, i)
    if (number === null) return control
    return { ...control, label: t('{control} (line {number})', { control: control.label, number }) }
  })
  const lines = card === null ? [] : blocksAt(card, run, 0).flatMap((block) => block.lines)
  const quoted = controls.length === 0 ? lines.find(({ instead }) => instead !== null) : undefined
  const style = { width, isPlayed: false, tag: () => toned('fault', `[${t('off')}]`) }
  return [
    ...controlLines({ ...panel, controls }, width),
    ...(quoted === undefined ? [] : rowsOf({ ...quoted, nodes: [] }, style)),
  ]
}
