/** Turns the results of a cell into files: SVG for its pictures, and CSV for the data of its charts and tables. */

import type { View } from '../../../core/base/views/view.ts'
import { stripControls } from '../../../core/draw/controlCharacters.ts'
import { dataBehind, datasetCsv } from '../../../core/draw/records/dataset.ts'
import { isPicture, svgFile } from '../../../core/draw/svg/svg.ts'
import type { Lesson } from '../../../lessons/format/lesson.ts'
import type { CellState } from '../../../lessons/run/cellState.ts'
import { partsOf, partsWithPicture } from '../exportInput.ts'

export interface ResultFile {
  /** Such as `in-doubt.svg`, or `in-doubt-2.svg` for the second of a cell. */
  readonly name: string
  readonly text: string
}

export function pictureFiles(state: CellState, lesson: Lesson): ResultFile[] {
  const { id } = state.cell
  return picturesOf(state, lesson).map((view, i) => ({
    name: fileName(id, i, 'svg'),
    text: svgFile(view, `${lesson.title}: ${id}`),
  }))
}

export function picturesOf(state: CellState, lesson: Lesson): View[] {
  return partsWithPicture(state, lesson).filter(isPicture)
}

export function dataFiles({ cell, output }: CellState): ResultFile[] {
  return partsOf(output)
    .flatMap((view) => dataBehind(view) ?? [])
    .map((dataset, i) => ({ name: fileName(cell.id, i, 'csv'), text: datasetCsv(dataset) }))
}

/** An id can be any word, and must not lead out of the folder. */
export function fileName(id: string, index: number, extension: 'svg' | 'csv'): string {
  return `${stripControls(id).replace(/(?<=\.\.)[/\\]/g, '-')}${index === 0 ? '' : `-${index + 1}`}.${extension}`
}
