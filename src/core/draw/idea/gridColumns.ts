/** Counts and limits the columns of a grid. */
import type { GridPicture } from '../../base/views/statePicture.ts'

export function columnCount({ heads, rows }: GridPicture): number {
  return Math.max(0, heads.length - 1, ...rows.map(({ cells }) => cells.length))
}

/** Returns the last `count` columns of a grid or, if it has no columns, the last cells of each row. */
export function lastColumns(grid: GridPicture, count: number): GridPicture {
  const columns = columnCount(grid)
  return {
    ...grid,
    heads: grid.heads.filter((_, i) => i === 0 || i > columns - count),
    rows: grid.rows.map(({ cells, cuts = [], ...row }) => {
      const hidden = Math.max(0, (grid.heads.length === 0 ? cells.length : columns) - count)
      const shifted = cuts.map((cut) => cut - hidden).filter((cut) => cut >= 0)
      return { ...row, cells: cells.slice(hidden), cuts: shifted }
    }),
  }
}
