/** Offers the data and the charts of a cell for download, from a page that is a single file. */
import { Buffer } from 'node:buffer'
import { t } from '../../../core/base/text/language.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import type { Lesson } from '../../../lessons/format/lesson.ts'
import type { CellState } from '../../../lessons/run/cellState.ts'
import { dataFiles, pictureFiles, type ResultFile } from './resultFiles.ts'

export function downloadsHtml(state: CellState, lesson: Lesson): string {
  const link = (type: string, { name, text }: ResultFile): string => {
    const address = `data:${type};base64,${Buffer.from(text).toString('base64')}`
    const words = escapeXml(t('Download {file}', { file: name }))
    return `<a class="fig-download" download="${escapeXml(name)}" aria-label="${words}" href="${address}">↓ ${escapeXml(name)}</a>`
  }
  return [
    ...dataFiles(state).map((file) => link('text/csv', file)),
    ...pictureFiles(state, lesson).map((file) => link('image/svg+xml', file)),
  ].join('')
}
