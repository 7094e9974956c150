/** Chooses the distance between a figure's lanes at which its texts fit best. */
import type { DiagramRow } from '../../../src/core/draw/spaceTime/text/paintDiagram.ts'

const LANE_GAP = { min: 12, max: 30 }
/** The columns left of the first lane. */
const MARGIN = 12
/** The cost of a row, in units of `misfit`. It rises once the diagram no longer fits a small screen with its sentence. */
const ROW_COST = { usual: 1, excess: 8 }
const FITTING_ROWS = 13
/** Nobody sees a longer diagram whole, so it isn't worth several attempts. */
const MAX_FITTED_ROWS = 60

type Rows = { readonly rows: readonly { readonly row: DiagramRow }[] }

/** Of equally good layouts, returns the one whose lanes are closest to evenly spread. */
export function chooseLayout<Layout extends Rows>(
  lanes: number,
  width: number,
  layOut: (gap: number) => Layout,
): Layout {
  const even = Math.min(LANE_GAP.max, Math.floor((width - MARGIN) / Math.max(1, lanes)))
  let best = layOut(even)
  if (best.rows.length > MAX_FITTED_ROWS) return best
  const gaps = Array.from({ length: LANE_GAP.max - LANE_GAP.min + 1 }, (_, i) => LANE_GAP.min + i)
  for (const gap of gaps.sort((a, b) => Math.abs(a - even) - Math.abs(b - even))) {
    const layout = layOut(gap)
    if (costOf(layout) < costOf(best)) best = layout
  }
  return best
}

function costOf({ rows }: Rows): number {
  return rows.reduce(
    (sum, { row }, i) => sum + row.misfit + (i < FITTING_ROWS ? ROW_COST.usual : ROW_COST.excess),
    0,
  )
}
