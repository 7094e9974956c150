/** Shows the author's figures without a run: whole if they fit the page, and otherwise in the player. */
import { useLayoutEffect } from 'react'
import type { Cell } from '../../../src/lessons/format/lesson.ts'
import { innerWidth } from '../../lines/lesson/cells.ts'
import { wholeLines } from '../../lines/lesson/figureCell.ts'
import type { DocumentModel } from './documentModel.ts'
import type { LessonPage } from './lessonPage.ts'

/** Returns true if the cell has a recording, and the page has room for all of its steps. */
export function isShownWhole(lesson: DocumentModel, { cellWidth, height }: LessonPage, cell: Cell): boolean {
  const model = lesson.figureOf(cell)
  return model !== null && wholeLines(model.figure, model.asWritten, innerWidth(cellWidth), height) !== null
}

/** Records the figures in view and the next one. A whole figure is done once its last line has been on the screen. */
export function useAutomaticFigures(lesson: DocumentModel, page: LessonPage, isActive: boolean): void {
  useLayoutEffect(() => {
    if (!isActive) return
    const inView = page.pieces
      .flatMap((piece) => (piece.kind === 'cell' && page.isSeen(piece.id) ? piece.cell : []))
      .filter((cell) => lesson.isAutomatic(cell))
    for (const cell of inView)
      if (!lesson.isDone(cell.id) && page.isRead(cell.id) && isShownWhole(lesson, page, cell))
        lesson.markSeen(cell.id)

    const below = page.pieces.slice(page.pieces.findIndex(({ id }) => id === page.rows.at(-1)?.block) + 1)
    const next = below
      .flatMap((piece) => (piece.kind === 'cell' && piece.fold === null ? piece.cell : []))
      .find((cell) => lesson.isAutomatic(cell))
    const wanted = [...inView, ...(next && lesson.figures.isIdle ? [next] : [])]
    const missing = wanted.find(
      (cell) => lesson.state(cell.id).status === 'idle' && lesson.figures.isAwaited(cell),
    )
    if (missing !== undefined) lesson.previewOf(missing)
  })
}
