/** Places a scene's messages and the names of its walls, so that none covers a tile or another label. */
import { tn } from '../../../../core/base/text/language.ts'
import { ellipsize } from '../../../../core/base/text/text.ts'
import type { Scene, SceneMessage } from '../../../../core/base/views/scene.ts'
import { textPixels } from '../../../../core/draw/svg/textPixels.ts'
import {
  type Box,
  boxAround,
  type Curve,
  clamp,
  crosses,
  outward,
  overlaps,
  type Point,
  pointOn,
} from './geometry.ts'
import { pairKey, pillWidth } from './survey.ts'
import { PILL_HEIGHT, SHARES, type TileLayout } from './tileLayout.ts'
import { type Wall, wallsOf } from './walls.ts'

export interface Label {
  readonly box: Box
  readonly text: string
}

/** One or more messages that go the same way on a link and share their fate. */
export interface Pill extends Label {
  readonly messages: readonly SceneMessage[]
  readonly curve: Curve
  /** How far along the curve the pill is, and how far its trail goes. */
  readonly share: number
  readonly reached: number
}

export interface Labels {
  readonly walls: readonly Wall[]
  readonly wallNames: readonly Label[]
  readonly pills: readonly Pill[]
  /** Counts the messages for which there was no room. */
  readonly rest: Label | null
}

/** The messages of one pill. `link` is the same for both directions. */
interface Bundle extends Pick<Pill, 'messages' | 'curve'> {
  readonly link: string
}

/** With more pills than this, a link gets only one, and a text that is already shown isn't repeated. */
const MAX_LABELED = 8
const NAME_HEIGHT = 18
/** How far a pill may leave its link, in steps. A message from a node to itself goes around the tile. */
const NUDGES = outward([1, 2, 3])
const ORBIT = outward([3, 4, 5, 6, 7, 8, 10, 12])
const NUDGE_STEP = 13

/** `progressOf` says how far a message has traveled, from 0 to 1. It is followed as far as there is room. */
export function placeLabels(
  layout: TileLayout,
  scene: Scene,
  progressOf?: (message: SceneMessage) => number,
): Labels {
  const attempt = (bundles: readonly Bundle[], reserved: readonly Box[]): Labels =>
    placeAround([...layout.tiles.values(), ...reserved], layout, scene, bundles, progressOf)
  const equal = bundlesOf(layout, scene, true)
  const separate = equal.length <= MAX_LABELED ? attempt(equal, []) : null
  if (separate?.rest === null) return separate
  const byLink = bundlesOf(layout, scene, false)
  const merged = attempt(byLink, [])
  return merged.rest === null ? merged : attempt(byLink, [restOf(layout, scene.messages.length).box])
}

function placeAround(
  taken: Box[],
  layout: TileLayout,
  scene: Scene,
  bundles: readonly Bundle[],
  progressOf?: (message: SceneMessage) => number,
): Labels {
  const { frame } = layout
  const walls = wallsOf(layout, scene)
  const pieces = walls.flatMap((wall) => wall.pieces)
  const isFree = (box: Box): boolean => !taken.some((one) => overlaps(box, one, 2))
  const boxAt = ({ x, y }: Point, w: number, h: number): Box => {
    return { x: clamp(x, w / 2, frame.w - w / 2), y: clamp(y, h / 2, frame.h - h / 2), w, h }
  }
  const wallNames = walls.flatMap(({ text, spots }) => {
    const box = spots
      .map((spot) => boxAt(spot, Math.min(frame.w, textPixels(text) + 12), NAME_HEIGHT))
      .find(isFree)
    if (box === undefined) return []
    taken.push(box)
    return [{ box, text }]
  })

  const isBusy = bundles.length > MAX_LABELED

  /** Finds the free place nearest to `wanted` that is on the link, before any wall, and off other traffic. */
  const findRoom = ({ messages, curve, link }: Bundle, wanted: number, width: number) => {
    const { from, to, fate } = messages[0]!
    const { w, h } = boxAround(curve[0], curve[2])
    const blocked = SHARES.find((share) =>
      pieces.some((one) => overlaps(boxAt(pointOn(curve, share), 8, 8), one)),
    )
    const last = fate === 'cut' ? (blocked ?? 1) : 1
    const others = isBusy ? [] : bundles.filter((other) => other.link !== link)
    let best = { cost: Number.POSITIVE_INFINITY, room: null as Pick<Pill, 'box' | 'share'> | null }
    for (const nudge of from === to ? ORBIT : NUDGES)
      for (const share of from === to ? [wanted] : [wanted, ...SHARES]) {
        let cost = Math.abs(share - wanted) * (w + h) + 70 * Math.abs(nudge)
        if (cost >= best.cost || share > last) continue
        const { x, y } = pointOn(curve, share)
        const spot =
          h > w ? { x: x + nudge * Math.max(NUDGE_STEP, width / 6), y } : { x, y: y + nudge * NUDGE_STEP }
        const box = boxAt(spot, width, PILL_HEIGHT)
        if (!isFree(box)) continue
        if (pieces.some((piece) => overlaps(box, piece))) cost += 150
        cost += 40 * others.filter((other) => crosses(other.curve[0], other.curve[2], box)).length
        if (cost < best.cost) best = { cost, room: { box, share } }
      }
    return best.room
  }

  const pills: Pill[] = []
  // A message that a partition stops has only the room before the wall, so it chooses first.
  const isStopped = ({ messages }: Bundle): number => Number(messages[0]!.fate === 'cut')
  for (const bundle of bundles.toSorted((a, b) => isStopped(b) - isStopped(a))) {
    const { messages, curve, link } = bundle
    const first = messages[0]!
    // The pills of one link start apart, so that the first doesn't take the room of two.
    const sharing = bundles.filter((other) => other.link === link).length
    const resting = first.fate === 'cut' ? 0.8 : sharing > 1 ? 0.22 : 0.5
    const wanted = shareAt(layout, first, curve, progressOf?.(first) ?? resting)
    const isShown = pills.some(({ text }) => text.startsWith(first.label))
    for (const text of textsOf(messages).slice(isShown && isBusy ? -1 : 0)) {
      const room = pillWidth(text) < frame.w ? findRoom(bundle, wanted, pillWidth(text)) : null
      if (room === null) continue
      taken.push(room.box)
      pills.push({ ...room, text, messages, curve, reached: progressOf ? wanted : room.share })
      break
    }
  }
  const left = scene.messages.length - pills.flatMap(({ messages }) => messages).length
  return { walls, wallNames, pills, rest: left === 0 ? null : restOf(layout, left) }
}

/** Maps progress to the part of a curve between its tiles. A message that a partition stops gets halfway. */
function shareAt({ tiles }: TileLayout, message: SceneMessage, curve: Curve, progress: number): number {
  const ends = [tiles.get(message.from)!, tiles.get(message.to)!]
  const open = SHARES.filter((share) => {
    const point = { ...pointOn(curve, share), w: 0, h: 0 }
    return !ends.some((tile) => overlaps(point, tile))
  })
  const [start, end] = [open[0] ?? 0.5, open.at(-1) ?? 0.5]
  return start + (end - start) * (message.fate === 'cut' ? progress / 2 : progress)
}

/** Groups the messages of each link, or only the equal ones. The first bundle of each label comes first. */
function bundlesOf({ curveOf }: TileLayout, scene: Scene, isByLabel: boolean): Bundle[] {
  const groups = Map.groupBy(scene.messages, ({ from, to, fate, label }) =>
    [from, to, fate, isByLabel && label].join('\n'),
  )
  const bundles = [...groups.values()].flatMap((messages) => {
    const { from, to } = messages[0]!
    const curve = curveOf(from, to)
    return curve === null ? [] : [{ messages, curve, link: pairKey(from, to) }]
  })
  const labels = bundles.map(({ messages }) => messages[0]!.label)
  const leading = bundles.filter((_, i) => labels.indexOf(labels[i]!) === i)
  return [...new Set([...leading, ...bundles])]
}

/** Returns the texts that a pill could have, longest first. The last is only a count. */
function textsOf(messages: readonly SceneMessage[]): string[] {
  const { label } = messages[0]!
  const count = messages.length > 1 ? `×${messages.length}` : ''
  const suffix = messages.every((one) => one.label === label) ? count : `(+${messages.length - 1})`
  return [
    ...[label, ellipsize(label, 14), ellipsize(label, 8)].map((one) => `${one} ${suffix}`.trim()),
    count,
  ]
}

/** The count goes in the bottom margin, which has no tiles. */
function restOf({ frame }: TileLayout, count: number): Label {
  const text = tn(count, '+{n} more message', '+{n} more messages')
  const w = textPixels(text) + 12
  return { text, box: { x: frame.w - w / 2, y: frame.h - NAME_HEIGHT / 2, w, h: NAME_HEIGHT } }
}
