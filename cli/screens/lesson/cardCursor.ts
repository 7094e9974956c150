/** A hook for the cursor on a card, which opens a part, or the run that fails without a line. */

import { useEffect, useState } from 'react'
import { t } from '../../../src/core/base/text/language.ts'
import { type AlgorithmLine, algorithmLines } from '../../../src/core/base/views/algorithm.ts'
import { type Line, lineText, plain, type Span } from '../../../src/core/base/views/view.ts'
import {
  type BreakingFigure,
  breakingFigures,
  breakingKey,
  suggestedLine,
} from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import type { AlgorithmCell } from '../../../src/lessons/format/lesson.ts'
import { useIsFront } from '../../hooks/front.ts'
import type { Notify } from '../../hooks/notice.ts'
import { LINE_LINK } from '../../lines/algorithm/algorithmLines.ts'
import { PART_LINK } from '../../lines/algorithm/wholeCard.ts'
import { partFolds } from '../../lines/lesson/pieces.ts'
import type { Row } from '../../lines/pages.ts'
import { markSelected } from '../../lines/panes.ts'
import type { Opening } from '../figure/figureState.ts'
import type { CellCode } from './cellCode.tsx'
import type { DocumentModel } from './documentModel.ts'
import type { LessonPage } from './lessonPage.ts'

export type Target = PartTarget | LineTarget

/** A part of a long card whose row is on the screen. */
interface PartTarget {
  readonly kind: 'part'
  /** The id of its fold. */
  readonly key: string
  readonly isOpen: boolean
  readonly row: number
}

/** A breakable line. */
interface LineTarget {
  readonly kind: 'line'
  /** Identifies the line even after its lesson has been read again. */
  readonly key: string
  readonly card: AlgorithmCell
  readonly line: AlgorithmLine
  readonly figure: BreakingFigure
  /** The index of the tag's row on the screen, which is negative for a suggested line above it. */
  readonly row: number
}

/** A line whose run opens as soon as it has been recorded. */
interface PendingRun {
  readonly key: string
  readonly options: Opening
}

export interface CardCursor {
  /** Null unless a part or a breakable line is on the screen. */
  readonly selected: Target | null
  /** The selection, if it is the card's suggested line, which Enter plays. */
  readonly offered: Target | null
  /** Whether the selected line's run is still being recorded. */
  readonly isOpening: boolean
  /** Returns false if the screen has nothing more to select in that direction. */
  move(by: 1 | -1): boolean
  /** Breaks the selected line, or opens or closes the selected part. */
  activate(): void
  /** Breaks the offered line. After its run, the lesson goes on. */
  accept(): void
  /** Withdraws the offer, and reads on. */
  decline(): void
  cancel(): void
}

export function useCardCursor(
  lesson: DocumentModel,
  page: LessonPage,
  code: CellCode,
  notify: Notify,
): CardCursor {
  const [chosen, choose] = useState<string | null>(null)
  const [warned, setWarned] = useState<string | null>(null)
  // Each target is offered only once, so that Enter never gets stuck on it.
  const [handled, setHandled] = useState<readonly string[]>([])
  const [opening, setOpening] = useState<PendingRun | null>(null)
  const isFront = useIsFront()
  // The line to suggest may be on the card's previous page.
  const above = page.rowsAbove(page.top.block)
  const targets = targetsOn(lesson, page, above).filter(
    (one) => one.row >= 0 || isSuggested(lesson, page, one),
  )
  const isLocked = (target: Target): boolean =>
    target.kind === 'line' && target.figure.question !== null && lesson.isOpenQuestion(target.figure.question)
  const picked = targets.find(({ key }) => key === chosen)
  const suggested = targets.find((one) => !handled.includes(one.key) && isSuggested(lesson, page, one))
  const selected = picked ?? suggested ?? targets.find((one) => !isLocked(one)) ?? targets[0] ?? null

  useEffect(() => {
    if (opening === null) return
    if (selected?.kind !== 'line' || opening.key !== selected.key || lesson.isRunning || !isFront())
      return setOpening(null)
    const { cell } = lesson.state(selected.figure.id)
    const run = lesson.previewOf(cell)
    if (run === undefined && lesson.figures.isRecording(cell)) return
    setOpening(null)
    if (run === undefined) notify(t('There is no figure to play here.'))
    else code.openBrokenLine(selected.card.algorithm, selected.line, selected.figure, run, opening.options)
  })

  const settle = ({ key }: Target): void => {
    choose(key)
    setHandled([...handled, key])
  }
  const readOn = ({ row }: Target): void => page.readPast(page.rows[Math.max(0, row)]!.block)
  const activate = (target: Target, options: Opening): void => {
    settle(target)
    if (target.kind === 'part') return page.togglePart(target.key, page.rows[target.row]!)
    if (!isLocked(target) || warned === target.key) return setOpening({ key: target.key, options })
    setWarned(target.key)
    notify(t('This run answers a later question. Press x again to see it anyway.'))
  }
  return {
    selected,
    offered: selected === suggested ? selected : null,
    isOpening: opening !== null,
    move(by) {
      const next = selected && targets[targets.indexOf(selected) + by]
      choose((next ?? selected)?.key ?? null)
      return Boolean(next)
    },
    activate() {
      if (selected === null) notify(t('No line that can be broken is on the screen.'))
      else activate(selected, {})
    },
    accept() {
      if (selected !== null) activate(selected, { readOn: () => readOn(selected) })
    },
    decline() {
      if (selected === null) return
      settle(selected)
      readOn(selected)
    },
    cancel: () => setOpening(null),
  }
}

/** A lesson suggests a line from the end of its card on, until the learner has broken it, or has gone on below. */
function isSuggested(
  { text, progress }: DocumentModel,
  { pieces, current, isRead }: LessonPage,
  target: Target,
): boolean {
  if (text.isNotebook || target.kind !== 'line' || target.line.id !== suggestedLine(text, target.card))
    return false
  const isPassed =
    current !== null && pieces.indexOf(current) > pieces.findIndex(({ id }) => id === target.card.id)
  return isRead(target.card.id) && !isPassed && !progress.broken?.includes(breakingKey(target.figure))
}

function targetsOn(lesson: DocumentModel, page: LessonPage, above: readonly Row[]): Target[] {
  return [...above, ...page.rows].flatMap(({ block, line: spans }, i): Target[] => {
    const row = i - above.length
    const link = spans.find(isTag)?.href
    if (link === undefined) return []
    const card = lesson.state(block).cell as AlgorithmCell
    if (link.startsWith(PART_LINK)) {
      const key = partFolds(card)[Number(link.slice(PART_LINK.length))]!
      return [{ kind: 'part', key, row, isOpen: page.isOpen(key) }]
    }
    const line = algorithmLines(card.algorithm)[Number(link.slice(LINE_LINK.length))]!
    const figure = breakingFigures(lesson.text, card).get(line.id)!
    return [{ kind: 'line', key: `${block} ${link}`, row, card, line, figure }]
  })
}

function isTag({ href = '' }: Span): boolean {
  return href.startsWith(LINE_LINK) || href.startsWith(PART_LINK)
}

/** Returns the indexes of the first and last row of a target. A line that wraps has its tag on the last. */
function rowsOf(target: Target, { rows }: LessonPage): readonly [first: number, last: number] {
  if (target.kind === 'part' || target.row < 0) return [target.row, target.row]
  const { number, name } = target.line
  const first = rows.slice(0, target.row + 1).findLastIndex(({ line }) =>
    lineText(line.slice(1))
      .trimStart()
      .startsWith(`${number ?? name} `),
  )
  return [first < 0 ? target.row : first, target.row]
}

/** Marks the target's rows as selected, and replaces the bar of the first with a pointer. */
export function withCursor(lines: readonly Line[], target: Target, page: LessonPage): Line[] {
  const [first, last] = rowsOf(target, page)
  return lines.map((line, i) => {
    if (i < first || i > last) return line
    return markSelected([...plain(i === first ? '▶ ' : '  '), ...line.slice(1)], page.cellWidth)
  })
}

export function cursorLabel(target: Target): string {
  if (target.kind === 'part') return target.isOpen ? t('close this part') : t('open this part')
  const { number } = target.line
  return number === null ? t('break it') : t('break line {number}', { number })
}
