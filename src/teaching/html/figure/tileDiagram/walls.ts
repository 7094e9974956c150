/** Finds the walls that show a scene's partition, and the words that explain them. */
import { say, t } from '../../../../core/base/text/language.ts'
import type { Scene, SceneCut } from '../../../../core/base/views/scene.ts'
import { describeDelay } from '../../../../core/draw/networkNotes.ts'
import { endsOf } from '../../../../core/world/faults/links.ts'
import { type Box, boxAround, clamp, overlaps, type Point, pointOn } from './geometry.ts'
import { SHARES, type TileLayout } from './tileLayout.ts'

export interface Wall {
  readonly text: string
  readonly pieces: readonly Box[]
  /** Where the text could go, best first. */
  readonly spots: readonly Point[]
}

const THICKNESS = 10
const BARRIER = 44

/** One wall runs between the sides of a partition. A cut inside a side is a short wall across its link. */
export function wallsOf(layout: TileLayout, { nodes, cuts, slow = [] }: Scene): Wall[] {
  const sideOf = new Map(nodes.map(({ name, side }) => [name, side]))
  const isInside = ({ from, to }: SceneCut): boolean => sideOf.get(from) === sideOf.get(to)
  const barriers = [
    ...cuts.filter(isInside).flatMap((cut) => barrierOf(layout, cut) ?? []),
    ...slow.map((delay) => labelDelay(layout, delay)),
  ]
  const across = cuts.filter((cut) => !isInside(cut))
  if (across.length === 0) return barriers
  const pieces = nodes.flatMap((a, i) =>
    nodes.slice(0, i).flatMap((b) => (a.side === b.side ? [] : (borderOf(layout, a.name, b.name) ?? []))),
  )
  const spots = [0.5, -0.5, 0.4, -0.4, 0.25, -0.25, 0].flatMap((share) =>
    pieces.map(({ x, y, w, h }) => ({ x: x - w * share * Number(w > h), y: y - h * share * Number(h > w) })),
  )
  const text = across.every(({ isOneWay }) => isOneWay) ? oneWayText(across) : t('partition')
  return [{ text, pieces, spots }, ...barriers]
}

export function routeOf(link: string): { readonly from: string; readonly to: string } {
  const [from, to] = endsOf(link)
  return { from, to }
}

/** Slow links have words, but no wall. */
function labelDelay({ curveOf }: TileLayout, delay: NonNullable<Scene['slow']>[number]): Wall {
  const curves = delay.links.flatMap((link) => [curveOf(...endsOf(link))].filter((curve) => curve !== null))
  const spots = SHARES.flatMap((share) => curves.map((curve) => pointOn(curve, share)))
  return { text: say(describeDelay(delay)), pieces: [], spots }
}

function oneWayText(cuts: readonly SceneCut[]): string {
  const list = (end: 'from' | 'to'): string => {
    const names = [...new Set(cuts.map((cut) => cut[end]))]
    return names.length > 3 ? `${names[0]}, ${names[1]}, …` : names.join(', ')
  }
  return t("{from} can't reach {to}", { from: list('from'), to: list('to') })
}

/** Returns the stretch inside the picture along which two zones touch, if they do. */
function borderOf({ zones, frame }: TileLayout, first: string, second: string): Box | null {
  const [a, b] = [zones.get(first)!, zones.get(second)!]
  const corner = (pick: typeof Math.min, sign: number): Point => ({
    x: clamp(pick(a.x + (sign * a.w) / 2, b.x + (sign * b.w) / 2), THICKNESS / 2, frame.w - THICKNESS / 2),
    y: clamp(pick(a.y + (sign * a.h) / 2, b.y + (sign * b.h) / 2), THICKNESS, frame.h - THICKNESS),
  })
  const shared = boxAround(corner(Math.max, -1), corner(Math.min, 1))
  if (!overlaps(a, b, 1) || shared.w + shared.h < 1) return null
  return { ...shared, w: shared.w + THICKNESS, h: shared.h + THICKNESS }
}

function barrierOf({ tiles, curveOf }: TileLayout, cut: SceneCut): Wall | null {
  const curve = curveOf(cut.from, cut.to)
  if (curve === null) return null
  const { w, h } = boxAround(curve[0], curve[2])
  const size = w > h ? { w: THICKNESS, h: BARRIER } : { w: BARRIER, h: THICKNESS }
  const pieceAt = (share: number): Box => ({ ...pointOn(curve, share), ...size })
  const open = SHARES.filter((share) => ![...tiles.values()].some((tile) => overlaps(pieceAt(share), tile)))
  const share = open[Math.floor(open.length / 2)] ?? 0.5
  const { x, y } = pieceAt(share)
  return {
    text: cut.isOneWay ? oneWayText([cut]) : t('{from}–{to} cut', { from: cut.from, to: cut.to }),
    pieces: [pieceAt(share)],
    spots: (w > h ? [-32, 32, -50, 50] : [0, -20, 20]).flatMap((dy) =>
      (w > h ? [0, 50, -50] : [-60, 60, 0]).map((dx) => ({ x: x + dx, y: y + dy })),
    ),
  }
}
