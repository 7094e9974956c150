/** Gives the grids of a figure's steps the same rows and columns, so that stepping only fills them in. */
import type { GridPicture, GridRow } from '../../base/views/statePicture.ts'

/** The grid of a long run drops old rows or columns, and all of them together would be too many. */
const MAX_TRACKS = 10

export function alignGrids(grids: readonly GridPicture[]): readonly GridPicture[] {
  const heads = merged(grids.map((grid) => keyed(grid.heads, ({ text }) => text)))
  const rows = merged(grids.map(keyedRows))
  const hasOneCorner = new Set(grids.map((grid) => grid.heads[0]?.text)).size === 1
  if (!hasOneCorner || Math.max(heads.length, rows.length) > MAX_TRACKS) return grids
  return grids.map((grid) => {
    const ownHeads = keyed(grid.heads, ({ text }) => text).map(([key]) => key)
    const ownRows = new Map(keyedRows(grid))
    const spread = (row: GridRow): GridRow => ({
      ...row,
      cells: heads.slice(1).map(([key]) => row.cells[ownHeads.indexOf(key) - 1] ?? null),
      cuts: row.cuts?.map((cut) => heads.findIndex(([key]) => key === ownHeads[cut])),
    })
    const allRows = rows.map(([key, { name }]) => ownRows.get(key) ?? { name, cells: [] })
    return {
      ...grid,
      heads: heads.map(([, head]) => head),
      rows: heads.length > 0 ? allRows.map(spread) : allRows,
    }
  })
}

type Keyed<T> = readonly [key: string, item: T]

function keyedRows({ rows }: GridPicture): Keyed<GridRow>[] {
  return keyed(rows, ({ name }) => name.text)
}

/** Items with the same name are numbered. */
function keyed<T>(items: readonly T[], nameOf: (item: T) => string): Keyed<T>[] {
  const names = items.map(nameOf)
  return items.map((item, i) => [
    `${names[i]}:${names.slice(0, i).filter((one) => one === names[i]).length}`,
    item,
  ])
}

/** Starts from the last list, and inserts each item that it lacks after the one that precedes it in its own. */
function merged<T>(lists: readonly Keyed<T>[][]): Keyed<T>[] {
  const all: Keyed<T>[] = []
  for (const list of lists.toReversed()) {
    let previous = -1
    for (const entry of list) {
      const known = all.findIndex(([key]) => key === entry[0])
      previous = known >= 0 ? known : previous + 1
      if (known < 0) all.splice(previous, 0, entry)
    }
  }
  return all
}
