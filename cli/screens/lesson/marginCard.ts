/** Puts a lesson's card into the sidebar, from where it leaves the page until the takeaways. */
import type { Line } from '../../../src/core/base/views/view.ts'
import { wholeBlocks } from '../../../src/core/draw/algorithm/algorithmAtStep.ts'
import type { PlayedCard } from '../../lines/algorithm/cardWindow.ts'
import { cardOf, columnLines, playedCard } from '../../lines/algorithm/figureCard.ts'
import { bareAlgorithmLines } from '../../lines/algorithm/wholeCard.ts'
import { innerWidth, withBar } from '../../lines/lesson/cells.ts'
import { isTakeaways } from '../../lines/lesson/readingOrder.ts'
import type { DocumentModel } from './documentModel.ts'
import { isShownWhole } from './figureStatus.ts'
import { latestCard } from './lessonKeys.ts'
import type { LessonPage } from './lessonPage.ts'

/** In a narrower sidebar, most lines of a card would wrap. */
const MIN_WIDTH = 58

/** Returns null if the sidebar has no room or no reason for a card. */
export function marginCard(lesson: DocumentModel, page: LessonPage, width: number): Line[] | null {
  const card = latestCard(page)
  if (width < MIN_WIDTH || card === null || page.isSeen(card.id)) return null
  const upToTop = page.pieces.slice(0, page.pieces.findIndex(({ id }) => id === page.top.block) + 1)
  if (upToTop.some(isTakeaways)) return null
  const { algorithm } = card
  const room = innerWidth(width)
  const lit = litCard(lesson, page)
  const shown = lit ?? { title: algorithm.title, blocks: wholeBlocks(algorithm), tag: () => [] }
  const style = { width: room, isPlayed: lit !== null, tag: shown.tag }
  const lines = bareAlgorithmLines(shown, style, page.height) ?? columnLines(shown, room, page.height)
  return withBar(lines, width)
}

/** Beside a focused figure that shows all of its steps, the card marks the lines of the last one. */
function litCard(lesson: DocumentModel, page: LessonPage): PlayedCard | null {
  if (page.cell === null || !isShownWhole(lesson, page, page.cell)) return null
  const { figure, asWritten: run } = lesson.figureOf(page.cell)!
  const card = cardOf(figure, run)
  return card && playedCard(card, run, run.steps.length - 1)
}
