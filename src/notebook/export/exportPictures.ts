/** Exports each diagram in a lesson as an SVG file. */
import { isPicture, svgFile } from '../../draw/svg.ts'
import { type ExportInput, partsOf } from './exportInput.ts'

export interface PictureFile {
  /** The file name, such as `in-doubt.svg`, or `in-doubt-2.svg` for the second diagram of a cell. */
  readonly name: string
  readonly svg: string
}

/** Returns the diagrams of all cells that have run, in lesson order. */
export function exportPictures({ lesson, cells }: ExportInput): readonly PictureFile[] {
  return cells.flatMap(({ cell, output }) => {
    const pictures = output === null ? [] : partsOf(output).filter(isPicture)
    return pictures.map((view, i) => ({
      name: `${cell.id}${i === 0 ? '' : `-${i + 1}`}.svg`,
      svg: svgFile(view, `${lesson.title}: ${cell.id}`),
    }))
  })
}
