/** Places a scene's messages and the names of its walls, so that none covers a card or another label. */
import { tn } from '../../../../core/base/language.ts'
import type { Scene, SceneMessage } from '../../../../core/base/scene.ts'
import { ellipsize } from '../../../../core/base/text.ts'
import { textPixels } from '../textPixels.ts'
import { type Box, type Curve, clamp, contains, overlaps, type Point, pointOn } from './geometry.ts'
import { PILL_HEIGHT, SHARES, type StageLayout } from './stageLayout.ts'
import { pillWidth } from './survey.ts'
import { type Wall, wallsOf } from './walls.ts'

export interface Label {
  readonly box: Box
  readonly text: string
}

/** One or more messages that go the same way on a link and share their fate. */
export interface Pill extends Label {
  readonly messages: readonly SceneMessage[]
  readonly curve: Curve
  /** How far along the curve the pill is. */
  readonly share: number
}

export interface Labels {
  readonly walls: readonly Wall[]
  readonly wallNames: readonly Label[]
  readonly pills: readonly Pill[]
  /** Counts the messages for which there was no room. */
  readonly rest: Label | null
}

/** With more pills than this, a link gets only one, and a text that is already shown isn't repeated. */
const MAX_LABELED = 8
const NAME_HEIGHT = 18
/** How far a pill may leave its link. A message from a node to itself goes around the card. */
const NUDGES = [0, 1, -1, 2, -2]
const ORBIT = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7, 8, -8, 9, -9, 10, -10]

/** `progressOf` says how far a message has traveled, from 0 to 1. It is followed as far as there is room. */
export function placeLabels(
  layout: StageLayout,
  scene: Scene,
  progressOf: (message: SceneMessage) => number = () => 0.5,
): Labels {
  const labels = placeAround([], layout, scene, progressOf)
  if (labels.rest === null) return labels
  return placeAround([restOf(layout, scene.messages.length).box], layout, scene, progressOf)
}

function placeAround(
  reserved: readonly Box[],
  layout: StageLayout,
  scene: Scene,
  progressOf: (message: SceneMessage) => number,
): Labels {
  const { frame, cards } = layout
  const taken = [...cards.values(), ...reserved]
  const walls = wallsOf(layout, scene)
  const pieces = walls.flatMap((wall) => wall.pieces)
  const isFree = (box: Box): boolean => contains(frame, box) && !taken.some((one) => overlaps(box, one, 2))
  const boxAt = ({ x, y }: Point, w: number, h: number): Box => {
    return { x: clamp(x, w / 2 + 1, frame.w - w / 2 - 1), y, w, h }
  }
  const wallNames = walls.flatMap(({ text, spots }) => {
    const box = spots.map((spot) => boxAt(spot, textPixels(text) + 12, NAME_HEIGHT)).find(isFree)
    if (box === undefined) return []
    taken.push(box)
    return [{ box, text }]
  })

  const findRoom = (first: SceneMessage, curve: Curve, width: number): Pick<Pill, 'box' | 'share'> | null => {
    const wanted = shareAt(layout, first, curve, progressOf(first))
    const isLoop = first.from === first.to
    const shares = isLoop ? [wanted] : SHARES.toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))
    const isUpright = !isLoop && Math.abs(curve[0].y - curve[2].y) > Math.abs(curve[0].x - curve[2].x)
    for (const obstacles of pieces.length > 0 ? [pieces, []] : [[]])
      for (const nudge of isLoop ? ORBIT : NUDGES)
        for (const share of shares) {
          const { x, y } = pointOn(curve, share)
          const spot = isUpright ? { x: x + (nudge * width) / 4, y } : { x, y: y + nudge * 12 }
          const box = boxAt(spot, width, PILL_HEIGHT)
          if (isFree(box) && !obstacles.some((piece) => overlaps(box, piece))) return { box, share }
        }
    return null
  }

  const bundles = bundlesOf(scene.messages)
  const pills: Pill[] = []
  for (const messages of bundles) {
    const first = messages[0]!
    const curve = layout.curveOf(first.from, first.to)
    if (curve === null) continue
    const isShown = pills.some(({ text }) => text.startsWith(first.label))
    for (const text of textsOf(messages).slice(isShown && bundles.length > MAX_LABELED ? -1 : 0)) {
      const room = findRoom(first, curve, pillWidth(text))
      if (room === null) continue
      taken.push(room.box)
      pills.push({ ...room, text, messages, curve })
      break
    }
  }
  const left = scene.messages.length - pills.flatMap(({ messages }) => messages).length
  return { walls, wallNames, pills, rest: left === 0 ? null : restOf(layout, left) }
}

/** Maps progress to the part of a curve between its cards. A message that a partition stops gets halfway. */
export function shareAt(
  { cards }: StageLayout,
  message: SceneMessage,
  curve: Curve,
  progress: number,
): number {
  const ends = [cards.get(message.from)!, cards.get(message.to)!]
  const open = SHARES.filter((share) => {
    const point = { ...pointOn(curve, share), w: 0, h: 0 }
    return !ends.some((card) => overlaps(point, card))
  })
  const [start, end] = [open[0] ?? 0.5, open.at(-1) ?? 0.5]
  return start + (end - start) * (message.fate === 'cut' ? progress / 2 : progress)
}

/** Groups equal messages, or in heavy traffic all those of a link. The first of each label comes first. */
function bundlesOf(messages: readonly SceneMessage[]): SceneMessage[][] {
  const groupBy = (keyOf: (message: SceneMessage) => string): SceneMessage[][] => [
    ...Map.groupBy(messages, (one) => [one.from, one.to, one.fate, keyOf(one)].join('\n')).values(),
  ]
  const equal = groupBy(({ label }) => label)
  const bundles = equal.length > MAX_LABELED ? groupBy(() => '') : equal
  const labels = bundles.map(([first]) => first!.label)
  const leading = bundles.filter((_, i) => labels.indexOf(labels[i]!) === i)
  return [...new Set([...leading, ...bundles])]
}

/** Returns the texts that a pill could have, longest first. The last is only a count. */
function textsOf(messages: readonly SceneMessage[]): string[] {
  const { label } = messages[0]!
  const count = messages.length > 1 ? `×${messages.length}` : ''
  const suffix = messages.every((one) => one.label === label) ? count : `+${messages.length - 1}`
  return [
    ...[label, ellipsize(label, 14), ellipsize(label, 8)].map((one) => `${one} ${suffix}`.trim()),
    count,
  ]
}

/** The count goes in the bottom margin, which has no cards. */
function restOf({ frame }: StageLayout, count: number): Label {
  const text = tn(count, '+{n} more message', '+{n} more messages')
  const w = textPixels(text) + 12
  return { text, box: { x: frame.w - w / 2, y: frame.h - NAME_HEIGHT / 2, w, h: NAME_HEIGHT } }
}
