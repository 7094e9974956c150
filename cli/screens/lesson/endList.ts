/** A hook for the selection in the list that ends a lesson. */
import { useState } from 'react'
import { type Line, plain } from '../../../src/core/base/views/view.ts'
import { useNavigation } from '../../hooks/navigation.ts'
import { END_LINK } from '../../lines/lesson/lessonEnd.ts'
import { END } from '../../lines/lesson/pieces.ts'
import { markSelected } from '../../lines/panes.ts'
import type { DocumentModel } from './documentModel.ts'
import { LessonModel } from './lessonModel.ts'
import type { LessonPage } from './lessonPage.ts'
import { listEndRows } from './lessonSummary.ts'

export interface EndList {
  /** The index of the selected row on the screen, or -1 if no row of the list is in view. */
  readonly row: number
  /** Returns false if the screen has no further row in that direction. */
  move(by: 1 | -1): boolean
  open(): void
}

export function useEndList(lesson: DocumentModel, page: LessonPage): EndList {
  const { goOn } = useNavigation()
  const [chosen, choose] = useState(0)
  const seen = page.rows.flatMap(({ block, line }, row) => {
    const link = block === END ? line.find(({ href }) => href?.startsWith(END_LINK))?.href : undefined
    return link === undefined ? [] : [{ row, index: Number(link.slice(END_LINK.length)) }]
  })
  const selected = seen.findLast(({ index }) => index <= chosen) ?? seen[0]
  return {
    row: selected?.row ?? -1,
    move(by) {
      const next = selected && seen[seen.indexOf(selected) + by]
      // A row that is just out of view is selected too, and the page then scrolls to it.
      if (selected !== undefined) choose(Math.max(0, selected.index + by))
      return next !== undefined
    },
    open() {
      if (selected === undefined || !(lesson instanceof LessonModel)) return
      const row = listEndRows(lesson, page.pieces)[selected.index]!
      if (row.kind === 'place') goOn(row.place)
      else if (row.kind === 'fold') page.open(row.id)
      else page.showCell(row.id)
    },
  }
}

export function withSelectedRow(lines: readonly Line[], { row }: EndList, width: number): Line[] {
  return lines.map((line, i) => (i === row ? markSelected([...plain(' ▸ '), ...line.slice(2)], width) : line))
}
