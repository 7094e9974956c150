/** Lays out a figure on a screen, with its algorithm card beside it if the screen is wide enough. */
import { plain, toned } from '../../../src/core/base/views/view.ts'
import { padLine } from '../../../src/core/draw/wrap.ts'
import { isWarningView } from '../../../src/lessons/run/cellWarnings.ts'
import type { PlayedCard } from '../algorithm/cardWindow.ts'
import { cardOf, columnLines, columnWidth, playedCard } from '../algorithm/figureCard.ts'
import { type Passage, passageOf, viewPassage } from '../passage.ts'
import type { Figure } from './describeFigure.ts'
import { captionLines } from './figureLines.ts'
import { layOutPlayer, type PlayerLayout } from './playerLines.ts'
import { dimIfWaiting, type Playing } from './playing.ts'
import { padRows } from './tallestStep.ts'

/** The greatest width of a figure that has a card beside it. */
export const WIDTH_WITH_CARD = 160
const MIN_PLAYER_WIDTH = 62
const MIN_CARD_WIDTH = 54
/** A wider card would leave a diagram less room than it has on a screen of 80 columns. */
const MAX_CARD_WIDTH = 76
const DIVIDER = ' │ '

/**
 * Renders a figure for a screen. It fits `height` if it can, except for the cell's other views, which follow
 * from its resting step on. Nothing moves from one step to the next.
 */
export function figureScreenLines(
  figure: Figure,
  playing: Playing,
  width: number,
  height: number,
): Passage & Pick<PlayerLayout, 'hiddenRows'> {
  const { run, index, panel } = playing
  const due = index < run.rest ? run.views.filter(isWarningView) : run.views
  const views = due.flatMap((view) => [[plain('')], viewPassage(view, width)])
  const card = cardOf(figure, run)
  if (card === null || width < MIN_PLAYER_WIDTH + MIN_CARD_WIDTH) {
    const { lines, hiddenRows } = layOutPlayer({ figure, playing, width, height, hasCardBeside: false })
    return { ...passageOf(lines, ...views), hiddenRows }
  }

  const caption = [...dimIfWaiting(playing, captionLines(figure, width, run, playing.place !== 'player')), []]
  const played = playedCard(card, run, index, panel)
  const { lines, hiddenRows } = playerBesideCard(figure, playing, played, width, height - caption.length)
  return { ...passageOf(caption, lines, ...views), hiddenRows }
}

/** The card gets its natural width, unless that would leave the player too little. */
function playerBesideCard(
  figure: Figure,
  playing: Playing,
  card: PlayedCard,
  width: number,
  height: number,
): PlayerLayout {
  const wanted = Math.min(columnWidth(card), MAX_CARD_WIDTH)
  const playerWidth = Math.max(MIN_PLAYER_WIDTH - 1, width - DIVIDER.length - wanted)
  const cardWidth = width - DIVIDER.length - playerWidth
  const player = layOutPlayer({ figure, playing, width: playerWidth, height, hasCardBeside: true })
  const column = dimIfWaiting(playing, columnLines(card, cardWidth, height))
  const lines = padRows(player.lines, column.length).map((line, row) => [
    ...padLine(line, playerWidth),
    ...toned('dim', DIVIDER),
    ...(column[row] ?? []),
  ])
  return { ...player, lines }
}
