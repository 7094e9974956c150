/** A hook for the cursor on a card, which opens a part, or the run that fails without a line. */

import { useEffect, useState } from 'react'
import { type AlgorithmLine, algorithmLines } from '../../../src/core/base/algorithm.ts'
import { t } from '../../../src/core/base/language.ts'
import { type Line, type Span, toned } from '../../../src/core/base/view.ts'
import {
  type BreakingFigure,
  breakingFigures,
} from '../../../src/lessons/format/algorithm/breakingFigures.ts'
import type { AlgorithmCell } from '../../../src/lessons/format/lesson.ts'
import { useIsFront } from '../../hooks/front.ts'
import type { Notify } from '../../hooks/notice.ts'
import { LINE_LINK } from '../../lines/algorithm/algorithmLines.ts'
import { PART_LINK } from '../../lines/algorithm/wholeCard.ts'
import { partFolds } from '../../lines/lesson/pieces.ts'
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

/** A breakable line whose tag is on the screen. */
interface LineTarget {
  readonly kind: 'line'
  /** Identifies the line even after its lesson has been read again. */
  readonly key: string
  readonly card: AlgorithmCell
  readonly line: AlgorithmLine
  readonly figure: BreakingFigure
  /** The index of the tag's row on the screen. */
  readonly row: number
}

export interface CardCursor {
  /** Null unless a part or a breakable line is on the screen. */
  readonly selected: Target | null
  /** Whether the selected line's run is still being recorded. */
  readonly isOpening: boolean
  /** Returns false if the screen has nothing more to select in that direction. */
  move(by: 1 | -1): boolean
  /** Breaks the selected line, or opens or closes the selected part. */
  activate(): void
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
  const [opening, setOpening] = useState<string | null>(null)
  const isFront = useIsFront()
  const targets = targetsOn(lesson, page)
  const isLocked = (target: Target): boolean =>
    target.kind === 'line' && target.figure.question !== null && lesson.isOpenQuestion(target.figure.question)
  const selected =
    targets.find(({ key }) => key === chosen) ?? targets.find((one) => !isLocked(one)) ?? targets[0] ?? null

  useEffect(() => {
    if (opening === null) return
    if (selected?.kind !== 'line' || opening !== selected.key || lesson.isRunning || !isFront())
      return setOpening(null)
    const { cell } = lesson.state(selected.figure.id)
    const run = lesson.previewOf(cell)
    if (run === undefined && lesson.figures.isRecording(cell)) return
    setOpening(null)
    if (run === undefined) notify(t('There is no figure to play here.'))
    else code.openBrokenLine(selected.card.algorithm, selected.line, selected.figure, run)
  })

  return {
    selected,
    isOpening: opening !== null,
    move(by) {
      const next = selected && targets[targets.indexOf(selected) + by]
      choose((next ?? selected)?.key ?? null)
      return Boolean(next)
    },
    activate() {
      if (selected === null) return notify(t('No line that can be broken is on the screen.'))
      choose(selected.key)
      if (selected.kind === 'part') return page.togglePart(selected.key, page.rows[selected.row]!)
      if (!isLocked(selected) || warned === selected.key) return setOpening(selected.key)
      setWarned(selected.key)
      notify(t('This run answers a later question. Press x again to see it anyway.'))
    },
    cancel: () => setOpening(null),
  }
}

function targetsOn(lesson: DocumentModel, page: LessonPage): Target[] {
  return page.rows.flatMap(({ block, line: spans }, row): Target[] => {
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

/** Replaces the cell's bar with a pointer, and highlights the tag. */
export function withCursor([, ...spans]: Line): Line {
  return [
    ...toned('accent', '▶ '),
    ...spans.map((span): Span => (isTag(span) ? { text: span.text, tone: 'you' } : span)),
  ]
}
