/** Renders a declared drawing as text. */

import { type Line, plain, type Tone, toned } from '../../base/views/view.ts'
import { Canvas } from '../paint/canvas.ts'
import { hueTone } from '../pictures/cells.ts'
import { paintPicture } from '../pictures/paintPicture.ts'
import { lineWidth, wrapSpans } from '../wrap.ts'
import type { DeclaredDrawing } from './declaredDrawing.ts'
import { drawingSentences, figureName } from './drawingSentences.ts'
import type { Point } from './flowGrid.ts'
import { type FlowLayout, layOutFlow, outlineOf } from './layOutFlow.ts'

/** Returns the caption and the picture. A flow that doesn't fit in any orientation is described instead. */
export function paintDrawing(drawing: DeclaredDrawing, width: number): Line[] {
  const label = drawing.number === null ? [] : toned('dim', `${figureName(drawing)}  `)
  return [
    ...wrapSpans([...label, ...toned('strong', drawing.caption)], width),
    [],
    ...paintBody(drawing, width - 2).map((line) => (line.length === 0 ? line : [...plain('  '), ...line])),
  ]
}

export function paintBody(drawing: DeclaredDrawing, width: number): Line[] {
  const { picture } = drawing
  if (picture.shape === 'spans') return paintPicture(picture, width)
  const layout = layOutFlow(picture, width)
  return layout === null
    ? drawingSentences(drawing).flatMap((text) => wrapSpans(plain(text), width))
    : paintFlow(layout)
}

/** The character for a cell of a line, by the directions of its neighbors: left 1, right 2, up 4 and down 8. */
const STROKES: { readonly [directions: number]: string } = {
  3: '─',
  12: '│',
  5: '╯',
  6: '╰',
  9: '╮',
  10: '╭',
}
const HEADS: { readonly [direction: number]: string } = { 1: '◀', 2: '▶', 4: '▲', 8: '▼' }

const directionTo = (a: Point, b: Point): number => (b.x < a.x ? 1 : b.x > a.x ? 2 : b.y < a.y ? 4 : 8)

function paintFlow({ width, height, parts, arrows }: FlowLayout): Line[] {
  const canvas = new Canvas(width, height)
  const stroke = (path: readonly Point[], tone: Tone, isDashed = false): void => {
    for (const [i, cell] of path.slice(1, -1).entries()) {
      const sign = STROKES[directionTo(cell, path[i]!) | directionTo(cell, path[i + 2]!)]!
      const drawn = isDashed ? sign.replace('─', '╌').replace('│', '╎') : sign
      canvas.set(cell.x, cell.y, /[─│]/.test(canvas.at(cell.x, cell.y)) ? '┼' : drawn, tone)
    }
  }
  for (const part of parts) {
    if (part.kind === 'box') stroke(outlineOf(part), hueTone(part.hue), part.isDown)
    if (part.kind === 'group') stroke(outlineOf(part), hueTone(part.hue, 'dim'), true)
  }
  for (const { arrow, path } of arrows) {
    const tone = hueTone(arrow.hue, 'dim')
    const head = (cell: Point, box: Point): void =>
      canvas.set(cell.x, cell.y, arrow.sign === '-x' ? '✗' : HEADS[directionTo(cell, box)]!, tone)
    stroke(path, tone)
    if (arrow.sign !== '--') head(path.at(-2)!, path.at(-1)!)
    if (arrow.sign === '<->') head(path[1]!, path[0]!)
  }
  for (const { kind, x, y, lines, hue, ...size } of parts)
    for (const [i, line] of lines.entries()) {
      const row = y + ((size.height - lines.length) >> 1) + i
      const tone = hueTone(hue, line[0]?.tone === 'strong' && kind !== 'note' ? 'strong' : 'plain')
      if (kind === 'label') canvas.put(x, row, plain(' '.repeat(size.width)))
      canvas.put(
        x + ((size.width - lineWidth(line)) >> 1),
        row,
        line.map(({ text }) => ({ text, tone })),
      )
    }
  return canvas.lines()
}
