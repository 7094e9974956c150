/** Draws a grid of small values, with the lines that cut its rows. */

import type { LocalizableText } from '../../../core/base/text/localizableText.ts'
import type { Chip, GridPicture, GridRow } from '../../../core/base/views/statePicture.ts'
import { columnCount } from '../../../core/draw/idea/gridColumns.ts'
import { nameFont, withNameFonts } from '../../../core/draw/svg/nameFont.ts'
import { escapeXml } from '../../../core/draw/svg/svgParts.ts'
import { marksHtml, steadyHtml } from '../figure/markHtml.ts'

/** With this many columns, a phone has the name of each row above it. */
const MANY_COLUMNS = 3

const noteHtml = (note?: LocalizableText): string => (note ? `<small>${escapeXml(note.text)}</small>` : '')

/** `steps` has the grid at every step of a figure. Each cell has room for what it holds in any of them. */
export function gridHtml(grid: GridPicture, steps: readonly GridPicture[] = []): string {
  const columns = Math.max(1, columnCount(grid))
  const heads = grid.heads.map(({ text }) => `<div class="id-head"${nameFont(text)}>${escapeXml(text)}</div>`)
  const rows = grid.rows.map((row, r) => {
    const { name, cuts = [], marks = [] } = row
    const versions = steps.flatMap((step) => step.rows[r] ?? [])
    const steady = (htmlOf: (row: GridRow) => string): string => steadyHtml(htmlOf(row), versions.map(htmlOf))
    const look = marks.includes('down') ? ' id-down' : ''
    const lines = (i: number): string =>
      (i === 0 && cuts.includes(0) ? ' id-cut-before' : '') + (cuts.includes(i + 1) ? ' id-cut' : '')
    const chips = Array.from(
      { length: columns },
      (_, i) => `<div class="id-cell${lines(i)}${look}">${steady(({ cells }) => chipHtml(cells[i]))}</div>`,
    )
    const remarks = steady((one) => `${marksHtml(one.marks)} ${noteHtml(one.note)}`)
    return `<div class="id-name"><b>${withNameFonts(escapeXml(name.text))}</b>${remarks}</div>${chips.join('')}`
  })
  const legendOf = (one: GridPicture): string =>
    one.legend ? `<p>${withNameFonts(escapeXml(one.legend.text))}</p>` : ''
  const legend = steadyHtml(legendOf(grid), steps.map(legendOf))
  return `<div class="idea"><div class="id-grid${columns >= MANY_COLUMNS ? ' id-wide' : ''}" style="--columns:${columns}">${heads.join('')}${rows.join('')}</div>${legend}</div>`
}

function chipHtml(chip: Chip | null | undefined): string {
  if (!chip) return ''
  return `<span class="id-chip h-${chip.hue}${chip.isFaint ? ' id-faint' : ''}">${escapeXml(chip.text)}${noteHtml(chip.note)}</span>`
}
