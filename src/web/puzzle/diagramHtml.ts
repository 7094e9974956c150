/** Draws a puzzle's run as a space-time diagram, whose lifelines lead down to the tiles and their moves. */
import { layOutDown } from '../../core/draw/spaceTime/sheet/layOutDown.ts'
import { sheetSvg } from '../../core/draw/spaceTime/sheet/sheetSvg.ts'
import type { PuzzlePosition } from '../../lessons/run/puzzle/puzzle.ts'

/** During a game the height is fixed and the run scrolls, so that the moves below stay where they are. */
const HEIGHT = 230

export function diagramHtml({ diagram, done }: PuzzlePosition, width: number): string {
  if (diagram === null) return ''
  const { at } = diagram
  const sheet = layOutDown(diagram, width)
  const height = done ? Math.max(HEIGHT, sheet.height) : HEIGHT
  const bottom = Math.max(height, sheet.height)
  for (const line of [...sheet.lanes, ...sheet.bars.filter(({ period }) => period.to === null)])
    Object.assign(line.b, { y: bottom })
  sheet.fronts.set(at, bottom)
  return `<svg viewBox="0 0 ${width} ${height}" width="100%">${sheetSvg(sheet, height, { at, since: at - 1 })}</svg>`
}
