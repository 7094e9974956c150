/** Lays out a placement of keys as text: the ring, if there is room, beside a row of dots for each node. */
import type { PlacementPicture } from '../../base/views/statePicture.ts'
import { type Line, type Tone, toned } from '../../base/views/view.ts'
import { Canvas } from '../paint/canvas.ts'
import { beside, cell, widest } from '../pictures/cells.ts'
import { mergeCells, textWidth, wrapSpans } from '../wrap.ts'
import { onCircle, ringArcs, ringLabels } from './ringParts.ts'

const TONES: readonly Tone[] = ['accent', 'good', 'warn', 'term2', 'bad', 'term1']
const RADIUS = 5
/** The number of places along the circle that are drawn, and the turns between two labels. */
const [PLACES, LABEL_GAP] = [72, 1 / 16]

export function paintPlacement(picture: PlacementPicture, width: number): Line[] {
  const { heading, nodes, joined, points, legend } = picture
  const toneOf = (owner: number): Tone => (owner === joined ? 'strong' : TONES[owner % TONES.length]!)
  const dots = nodes.map(({ dots }, i) =>
    mergeCells(dots.map((owner) => ({ text: owner === i ? '·' : '●', tone: toneOf(owner) }))),
  )
  const names = nodes.map(({ name }, i) => cell(toneOf(i), name, 12))
  const rows = beside([names, nodes.map(({ note }) => cell('dim', note.text)), dots], 1)
  const both = points.length > 0 ? beside([ringLines(picture, toneOf), rows], 2) : rows
  return [
    ...wrapSpans(cell('strong', heading.text), width),
    ...(widest(both) <= width ? both : rows),
    ...wrapSpans(cell('dim', legend.text), width),
  ]
}

function ringLines(
  { nodes, joined, points, keys }: PlacementPicture,
  toneOf: (owner: number) => Tone,
): Line[] {
  const canvas = new Canvas(4 * RADIUS + 3, 2 * RADIUS + 1)
  const put = (at: number, radius: number, tone: Tone, text: string): void => {
    const [x, y] = onCircle(at, radius)
    const left = Math.round(2 * (RADIUS + x)) + 1 - (textWidth(text) >> 1)
    canvas.put(left, Math.round(RADIUS + y), toned(tone, text))
  }
  const arcs = ringArcs(points)
  for (let i = 0; i < PLACES; i++) {
    const { owner } = arcs.find(({ at }) => at >= i / PLACES) ?? arcs[0]!
    put(i / PLACES, RADIUS, toneOf(owner), owner === joined ? '█' : '·')
  }
  for (const { at, owner, hasMoved } of keys) if (hasMoved) put(at, RADIUS - 1.5, toneOf(owner), '●')
  for (const { labelAt, owner } of ringLabels(points, Math.min(LABEL_GAP, 1 / points.length)))
    put(labelAt, RADIUS, toneOf(owner), nodes[owner]!.name.slice(0, 3))
  return canvas.lines()
}
