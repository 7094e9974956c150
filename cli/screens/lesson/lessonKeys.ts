/** Selects the few keys for a lesson's footer, and the entries of its menu that can run now. */

import { t } from '../../../src/core/base/text/language.ts'
import { codeBlocksIn } from '../../../src/core/draw/markdown/lexer.ts'
import { textWidth } from '../../../src/core/draw/wrap.ts'
import {
  type AlgorithmCell,
  type Cell,
  chainTo,
  isAppCell,
  isRecorded,
  isRun,
} from '../../../src/lessons/format/lesson.ts'
import { JUDGMENTS } from '../../../src/lessons/run/judgments.ts'
import { canPlay } from '../../lines/lesson/figureCell.ts'
import { partFolds } from '../../lines/lesson/pieces.ts'
import { type Binding, type KeyLabels, relabelBindings, withDigits } from '../../terminal/keys.ts'
import { type CardCursor, cursorLabel } from './cardCursor.ts'
import type { DocumentModel } from './documentModel.ts'
import type { EnterAct } from './lessonEnter.ts'
import type { LessonPage } from './lessonPage.ts'
import { runBehind, surprisesIn } from './lessonSummary.ts'

/** The target of the digit keys: a question or claim to answer, a lab to start, or a figure's controls. */
export interface Numbered {
  readonly cell: Cell
  readonly count: number
}

/** Returns the cells on the screen, starting with the focused one. */
export function cellsInView({ current, pieces, isSeen }: LessonPage): Cell[] {
  return [current, ...pieces].flatMap((one) => (one?.kind === 'cell' && isSeen(one.id) ? [one.cell] : []))
}

/** Returns true if the arrow keys open the cell on a screen of its own. */
export function hasSteps(cell: Cell): boolean {
  return cell.kind === 'scenario' || cell.kind === 'challenge' || isAppCell(cell)
}

/** Returns the last card that is on the screen, or above it outside the optional parts. */
export function latestCard({ pieces, rows, isSeen }: LessonPage): AlgorithmCell | null {
  const reached = pieces.slice(0, pieces.findIndex(({ id }) => id === rows.at(-1)?.block) + 1)
  const cells = reached.flatMap((one) =>
    one.kind === 'cell' && (one.fold === null || isSeen(one.id)) ? one.cell : [],
  )
  return cells.findLast((cell) => cell.kind === 'algorithm') ?? null
}

/** Returns the focused `ts app` block, or the one above the current text or question, since that may discuss it. */
export function appBlockInReach({ current, pieces, rows, isSeen }: LessonPage): Cell | null {
  // In a lesson, nothing has the focus on a page that shows only text.
  const here = current?.id ?? rows[0]?.block
  const reached = pieces.slice(0, pieces.findIndex(({ id }) => id === here) + 1)
  const cells = reached.flatMap((one) =>
    one.kind === 'cell' && (one.fold === null || isSeen(one.id)) ? one.cell : [],
  )
  const cell = cells.findLast(isRun) ?? null
  return isAppCell(cell) ? cell : null
}

/** Returns true if the card is on the screen, and has no closed part. */
function isOpenOn({ isSeen, isOpen }: LessonPage, card: AlgorithmCell): boolean {
  return isSeen(card.id) && partFolds(card).every(isOpen)
}

/** Returns the glossary's terms that are marked on the screen. Their links start with `#`. */
export function termsInView({ rows }: LessonPage): string[] {
  const links = rows.flatMap(({ line }) => line.map(({ href }) => href ?? ''))
  return links.filter((href) => href.startsWith('#')).map((href) => href.slice(1))
}

export function numberedOn(lesson: DocumentModel, page: LessonPage): Numbered | null {
  const seen = cellsInView(page)
  const isAnswerable = ({ id }: Cell): boolean => {
    const isInReach = id === page.current?.id || id === page.question?.id || page.isWhole(id)
    return isInReach && (lesson.isOpenQuestion(id) || lesson.claims.isOpen(id))
  }
  const open = seen.find(isAnswerable)
  if (open !== undefined)
    return { cell: open, count: open.kind === 'predict' ? open.answers.length : JUDGMENTS.length }
  if (page.cell?.kind === 'lab') return { cell: page.cell, count: 1 }
  const figures = seen.map((cell) => {
    const { figure, recording } = lesson.look(cell)
    return {
      cell,
      count: recording === undefined || !lesson.isDone(cell.id) ? 0 : (figure?.controls.length ?? 0),
    }
  })
  return figures.find(({ count }) => count > 0) ?? null
}

/**
 * The first hint says what Enter does, unless the page waits for an answer. An empty label hides a hint. The first lesson
 * shows only the keys that it needs, and leaves the others to the menu.
 */
export function lessonKeys(
  lesson: DocumentModel,
  page: LessonPage,
  enter: EnterAct,
  { selected, offered }: CardCursor,
): readonly Binding[] {
  const { cell } = page
  const hasRun =
    cell !== null &&
    isRun(cell) &&
    (lesson.state(cell.id).status === 'done' || (lesson.isAutomatic(cell) && lesson.isDone(cell.id)))
  const isPlayable = hasRun && !enter.isQuestion && canPlay(lesson.look(cell))
  const hasPrompt = hasRun && !lesson.isHistory(cell.id) && !isRecorded(cell) && !isAppCell(cell)
  const isOwn = page.current?.kind === 'prose' || (cell !== null && isRun(cell) && cell.own !== null)
  const hasEvidence = cell !== null && cell.kind !== 'question' && surpriseWords(lesson, cell) !== ''
  const numbered = enter.isList ? null : numberedOn(lesson, page)
  const offersTerms = !isPlayable && numbered === null && selected === null && termsInView(page).length > 0
  const block = selected === null && !enter.isQuestion && !enter.isList ? appBlockInReach(page) : null
  const offersTakeOver =
    block !== null && (lesson.state(block.id).status === 'done' || lesson.isDone(block.id))
  const isBreakable = selected?.kind === 'line' && offered === null && showsCursor(page, enter)

  const labeled = relabelBindings('lesson', {
    run: enter.isQuestion ? '' : enter.label,
    firstStep: isPlayable ? t('step') : '',
    number: numbered === null ? '' : digitsLabel(numbered.cell),
    next: tabLabel(page, enter),
    break: isBreakable ? cursorLabel(selected) : '',
    up: selected !== null || enter.isList ? t('select') : '',
    edit: isOwn ? t('edit') : '',
    takeOver: offersTakeOver ? t('take over') : '',
    ...(lesson.lesson.id !== lesson.course.lessons[0]?.id && {
      prompt: hasPrompt ? t('prompt') : '',
      glossary: offersTerms && !enter.isList ? t('terms') : '',
      evidence: hasEvidence ? t('evidence') : '',
    }),
  })
  return withDigits(labeled, numbered?.count ?? 0)
}

/** The cursor on a card would distract from a question, unless the card has the focus. */
export function showsCursor({ cell }: LessonPage, enter: EnterAct): boolean {
  return enter.isQuestion !== true || cell?.kind === 'algorithm'
}

/** Returns what the right arrow opens instead of a figure: the focused fold, the selected part of a card, or a folded card. */
export function foldInReach(
  page: LessonPage,
  { selected, activate }: CardCursor,
): { readonly label: string; open(): void } | null {
  const { closedFold, current, cell } = page
  if (closedFold === 0) return { label: t('open this optional part'), open: () => page.open(current!.id) }
  if (cell !== null && hasSteps(cell)) return null
  if (selected?.kind === 'part') return { label: cursorLabel(selected), open: activate }
  const card = cellsInView(page).find((one) => one.kind === 'algorithm' && !isOpenOn(page, one))
  return card === undefined ? null : { label: t('expand'), open: () => page.openCard(card) }
}

export function withFoldKey(
  keys: readonly Binding[],
  page: LessonPage,
  card: CardCursor,
): readonly Binding[] {
  const fold = foldInReach(page, card)
  if (fold === null) return keys
  return keys.map((key) => (key.action === 'firstStep' ? { ...key, shown: '→', label: fold.label } : key))
}

function tabLabel({ closedFold }: LessonPage, enter: EnterAct): string {
  if (enter.decline !== undefined) return enter.decline.label
  if (closedFold === 0) return t('next')
  return closedFold === 1 ? t('optional part') : ''
}

function digitsLabel({ kind }: Cell): string {
  if (kind === 'lab') return t('run it here')
  return kind === 'scenario' ? t('change') : t('answer')
}

/** Returns the menu entries that differ from the key table's. An empty text leaves the entry out. */
export function lessonMenu(lesson: DocumentModel, page: LessonPage): KeyLabels<'lesson'> {
  const { cell } = page
  const run = cell !== null && isRun(cell) ? cell : null
  const hasCluster = run !== null && !isRecorded(run) && !lesson.isHistory(run.id) && !isAppCell(run)
  const isFaulty = hasCluster && chainTo(lesson.text, run).some(({ source }) => /\srule\.\w+=/.test(source))
  const hasWideDrawing = page.pieces.some(
    (piece) =>
      piece.kind === 'prose' && page.isSeen(piece.id) && widestCode(piece.markdown) > page.cellWidth - 3,
  )
  const card = latestCard(page)
  return {
    evidence: surpriseWords(lesson, cell),
    ...((card === null || isOpenOn(page, card)) && { wholeCard: '' }),
    ...(run?.kind !== 'scenario' && { play: '', fullScreen: '' }),
    ...(!hasCluster && { timeline: '', takeOver: '', editProtocol: '' }),
    ...(isAppCell(run) && { play: t('Play the figure'), takeOver: t('Run the requests by hand') }),
    ...(!isFaulty && { flaw: '' }),
    ...(run === null && { edit: '', clip: '', editor: '', rerun: '' }),
    ...(page.current?.kind === 'prose' && { edit: t('Edit your note') }),
    ...(cell === null && { copy: '' }),
    ...(cell?.kind !== 'lab' && page.nearestRun() === null && { prompt: '' }),
    ...(isRecorded(cell) && { edit: '', editor: '', rerun: '', prompt: '', add: '' }),
    ...(!hasWideDrawing && { pan: '' }),
    ...(lesson.lesson.exercises.length === 0 && { exercise: '' }),
  }
}

function widestCode(markdown: string): number {
  return Math.max(0, ...codeBlocksIn(markdown).flatMap(({ text }) => text.split('\n').map(textWidth)))
}

function surpriseWords(lesson: DocumentModel, cell: Cell | null): string {
  if (cell === null) return surprisesIn(lesson).length > 0 ? t('Go to your first miss') : ''
  const hasEvidence =
    runBehind(lesson, cell) !== null && !lesson.claims.isOpen(cell.id) && !lesson.isOpenQuestion(cell.id)
  return hasEvidence ? t('Show the evidence') : ''
}
