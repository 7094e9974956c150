/** Renders everything that a figure's screen leaves out. */
import type { Line } from '../../../src/core/base/views/view.ts'
import { stackBlocks } from '../../../src/core/draw/pictures/cells.ts'
import { commandsAt } from '../../../src/lessons/format/figure/applySetting.ts'
import { withShownNames } from '../../../src/lessons/run/figure/shownNames.ts'
import { windowLines } from '../algorithm/cardWindow.ts'
import { cardOf, playedCard } from '../algorithm/figureCard.ts'
import { commandLines } from '../lesson/cellOutput.ts'
import { controlLines } from './controlLines.ts'
import type { Figure } from './describeFigure.ts'
import { captionLines, forkLines, narrationLines, propertyLines, verdictLines } from './figureLines.ts'
import { pictureLines } from './pictureLines.ts'
import type { Playing } from './playing.ts'

/** Has the whole picture, the lines that the step ran, the other setting, the verdicts in full and the commands. */
export function detailLines(figure: Figure, { run, index, panel }: Playing, width: number): Line[] {
  const { cell } = figure
  const card = cardOf(figure, run)
  const commands = cell.kind === 'scenario' ? commandsAt(cell, panel.setting) : []
  const blocks = [
    [...captionLines(figure, width, run, false), ...controlLines(panel, width)],
    pictureLines(withShownNames(cell, run), index, width, 'whole'),
    card === null ? [] : windowLines(playedCard(card, run, index, panel), width),
    [...narrationLines(figure, run, index, width), ...forkLines(figure, run, index, width)],
    verdictLines(run, width),
    commands.flatMap(({ text }) => commandLines(text, width)),
  ]
  return [...stackBlocks(blocks.filter((lines) => lines.length > 0)), ...propertyLines(run, width)]
}
