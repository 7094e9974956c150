/** Draws a puzzle's run as a space-time diagram, whose lifelines lead down to the tiles and their moves. */

import { diagramSvg } from '../../core/draw/spaceTime/layout/diagramSvg.ts'
import { layOutDown } from '../../core/draw/spaceTime/layout/layOutDown.ts'
import type { PuzzlePosition } from '../../lessons/run/puzzle/puzzle.ts'

/** During a game the height is fixed and the run scrolls, so that the moves below stay where they are. */
const HEIGHT = 230

export function diagramHtml({ diagram, done }: PuzzlePosition, width: number): string {
  if (diagram === null) return ''
  const { at } = diagram
  const layout = layOutDown(diagram, width)
  const height = done ? Math.max(HEIGHT, layout.height) : HEIGHT
  const bottom = Math.max(height, layout.height)
  for (const line of [...layout.lanes, ...layout.bars.filter(({ period }) => period.to === null)])
    Object.assign(line.b, { y: bottom })
  layout.fronts.set(at, bottom)
  return `<svg viewBox="0 0 ${width} ${height}" width="100%">${diagramSvg(layout, height, { at, since: at - 1 })}</svg>`
}
