/** Lays out a grid of small values as text. */

import type { Chip, GridPicture } from '../../base/views/statePicture.ts'
import { type Line, plain, toned } from '../../base/views/view.ts'
import { beside, cell, hueTone, padLine, widest } from '../pictures/cells.ts'
import { withMarks } from '../pictures/nodeMarks.ts'
import { wrapSpans } from '../wrap.ts'
import { columnCount, lastColumns } from './gridColumns.ts'

/**
 * If the grid is too wide, the rows' notes go below it, and then the cells lose theirs. `steps` has the grid at every
 * step of a figure, and the columns suit them all.
 */
export function paintGrid(grid: GridPicture, width: number, steps: readonly GridPicture[] = []): Line[] {
  const whole = { ...grid, rows: [grid, ...steps].flatMap(({ rows }) => rows) }
  const top = Math.min(1, grid.heads.length)
  const own = (all: readonly Line[]): Line[] =>
    all.slice(0, top + grid.rows.length).map((line, i) => withMarks(line, grid.rows[i - top]?.marks, width))
  const lines = gridLines(whole, true)
  const notes = whole.rows.map(({ note }) => cell('dim', note?.text ?? ''))
  const noted = beside([lines, top > 0 ? [[], ...notes] : notes], 1)
  const legend = grid.legend ? wrapSpans(cell('dim', grid.legend.text), width) : []
  if (widest(noted) <= width) return [...own(noted), ...legend]
  const below = [...Map.groupBy(grid.rows, ({ note }) => note?.text)].flatMap(([note, rows]) =>
    note ? `${rows.map(({ name, shortName }) => shortName ?? name.text).join(', ')}: ${note}` : [],
  )
  return [
    ...own(widest(lines) <= width ? lines : fittedGrid(whole, width)),
    ...(below.length === 0 ? [] : wrapSpans(cell('plain', below.join(' · ')), width)),
    ...legend,
  ]
}

/** Without columns, each row keeps as many cells as it has room for. */
function fittedGrid(grid: GridPicture, width: number): Line[] {
  const fit = (pick: (lines: Line[]) => Line[]): Line[] => {
    for (let count = columnCount(grid); ; count--) {
      const lines = pick(gridLines(lastColumns(grid, count), false))
      if (count <= 1 || widest(lines) <= width) return lines
    }
  }
  return grid.heads.length > 0
    ? fit((lines) => lines)
    : grid.rows.flatMap((_, i) => fit((lines) => [lines[i]!]))
}

function gridLines(grid: GridPicture, hasNotes: boolean): Line[] {
  const { heads, rows } = grid
  const table = [
    ...(heads.length === 0
      ? []
      : [{ cells: heads.map(({ text }) => cell('dim', text)), cuts: [] as number[] }]),
    ...rows.map(({ name, cells, cuts = [] }) => ({
      cells: [cell('plain', name.text), ...cells.map((chip) => chipLine(chip, hasNotes))],
      cuts,
    })),
  ]
  const widths = Array.from({ length: columnCount(grid) + 1 }, (_, i) =>
    widest(table.map(({ cells }) => cells[i] ?? [])),
  )
  return table.map(({ cells, cuts }) =>
    widths
      .slice(0, heads.length > 0 ? undefined : cells.length)
      .flatMap((width, i) => [
        ...padLine(cells[i] ?? [], heads.length > 0 || i === 0 ? width : 0),
        ...(cuts.includes(i) ? toned('accent', '┃') : plain(' ')),
      ]),
  )
}

function chipLine(chip: Chip | null, hasNotes: boolean): Line {
  if (chip === null) return toned('dim', '·')
  const isDim = chip.isFaint && chip.hue !== 'warn' && chip.hue !== 'bad'
  const note = hasNotes && chip.note ? cell('dim', ` (${chip.note.text})`) : []
  return [...cell(isDim ? 'dim' : hueTone(chip.hue), chip.text), ...note]
}
