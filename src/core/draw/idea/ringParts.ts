/** Derives what every renderer of a hash ring shows: its arcs, and labels that keep their distance. */
import type { PlacementPicture } from '../../base/views/statePicture.ts'

type Point = PlacementPicture['points'][number]

/** A ring with more points has no labels. */
const MAX_LABELS = 20

/** Returns the arc that each point owns. The first starts before zero. */
export function ringArcs(points: readonly Point[]): (Point & { readonly from: number })[] {
  return points.map((point, i) => ({ ...point, from: points[i - 1]?.at ?? points.at(-1)!.at - 1 }))
}

/** Moves the labels of neighboring points apart, until each has `gap` turns to itself. */
export function ringLabels(points: readonly Point[], gap: number): (Point & { readonly labelAt: number })[] {
  if (points.length > MAX_LABELS) return []
  const labels = points.map((point) => ({ ...point, labelAt: point.at }))
  for (let pass = 0; pass < MAX_LABELS ** 2; pass++)
    for (const [i, label] of labels.entries()) {
      const next = labels[i + 1] ?? labels[0]!
      const overlap = Math.max(0, gap - (next.labelAt - label.labelAt + Number(i + 1 === labels.length)))
      label.labelAt -= overlap / 2
      next.labelAt += overlap / 2
    }
  return labels
}

/** Returns the offset from the center of a place that is `at` turns clockwise from the top. */
export function onCircle(at: number, radius: number): readonly [x: number, y: number] {
  return [radius * Math.sin(at * 2 * Math.PI), -radius * Math.cos(at * 2 * Math.PI)]
}
