/** Lays out a space-time diagram in which time runs across. Notes stand between the waves of messages. */
import type { SpaceTime } from '../../../base/views/spaceTime.ts'
import { textPixels } from '../../svg/textPixels.ts'
import { type Heading, momentsOf, type Waves, wavesOf } from '../waves.ts'
import {
  arrowLabel,
  DiagramLayout,
  isSameBroadcast,
  type Label,
  noteLabel,
  PHASE_HUES,
  textLabel,
} from './diagramLayout.ts'
import { along } from './geometry.ts'

const MIN_WAVE = 28
/** In a narrower wave, the label on an arrow would hide the heads of the others. */
const MIN_LABELED_WAVE = 56
/** The widths at which notes wrap, each with the least room that it must leave for a wave. */
const FITS = [
  [170, 90],
  [100, 70],
  [60, MIN_WAVE],
] as const
/** The distances between lanes to try. The first leaves no room for labels on the arrows. */
const PITCHES = [52, 84, 104]

/** The edges of the room for notes at a boundary. Messages arrive at the left, and leave at the right. */
type Zone = readonly [left: number, right: number]

/** Returns null if the waves or their labels don't fit into the width. */
export function layOutAcross(diagram: SpaceTime, width: number): DiagramLayout | null {
  const waves = wavesOf(diagram)
  const left = Math.max(...diagram.lanes.map((lane) => textPixels(lane))) + 8
  const hasLabels = diagram.arrows.some(waves.needsLabel)
  for (const [room, least] of FITS) {
    const labels = diagram.notes.filter(({ lane }) => lane !== '').map((note) => noteLabel(note, room))
    const stacks = [
      ...Map.groupBy(labels, ({ note, at }) => `${note!.lane} ${waves.boundary(note!.lane, at)}`).values(),
    ]
    // No message leaves a crashed node, so its note can do without room of its own.
    const between = labels.filter(({ note }) => least > MIN_WAVE || note!.kind !== 'crash')
    const zones = zonesOf(waves, between, left, width - 2, Math.max(least, hasLabels ? MIN_LABELED_WAVE : 0))
    for (const pitch of zones === null ? [] : PITCHES.slice(Number(hasLabels))) {
      const layout = new DiagramLayout(width, 'x')
      if (fill(layout, diagram, waves, zones!, stacks, pitch)) return layout
    }
  }
  return null
}

/** The waves are equally wide, unless a heading needs more. */
function zonesOf(
  waves: Waves,
  notes: readonly Label[],
  left: number,
  right: number,
  least: number,
): Zone[] | null {
  const { count, headings, boundary } = waves
  const widths = Array.from({ length: count + 1 }, (_, i) =>
    Math.max(0, ...notes.filter(({ note, at }) => boundary(note!.lane, at) === i).map(({ w }) => w + 4)),
  )
  const needs = widths.slice(1).map((next, i) => {
    const own = headings.filter(({ span: [from, to] }) => from === i && to === i + 1)
    return Math.max(0, ...own.map(({ text }) => textLabel(text, 0, 0).w + 3 - (widths[i]! + next) / 2))
  })
  const edge = (size: number, i: number): number =>
    needs.slice(0, i).reduce((x, need, k) => x + widths[k]! + Math.max(need, size), left)
  for (let size = right; size >= least; size--)
    if (edge(size, count) + widths[count]! <= right)
      return widths.map((width, i) => [edge(size, i), edge(size, i) + width])
  return null
}

/** Returns whether every label has found room. A stack has the notes of one lane at one boundary. */
function fill(
  layout: DiagramLayout,
  diagram: SpaceTime,
  waves: Waves,
  zones: readonly Zone[],
  stacks: readonly Label[][],
  pitch: number,
): boolean {
  const { lanes, arrows, notes, periods } = diagram
  const { headings, phases, spans, boundary } = waves
  const middle = (i: number): number => (zones[i]![0] + zones[i]![1]) / 2
  for (const heading of headings) addHeading(layout, heading, middle, headings[0]!.isPhase)
  const levels = new Map<string, number>()
  let floor = layout.bottom + 12
  for (const lane of lanes) {
    const y = Math.max(floor + 10, ...[...levels.values()].map((level) => level + pitch))
    levels.set(lane, y)
    layout.labels.push({ ...textLabel(lane, 0, layout.width), y: y - 7, look: 'sd-name' })
    layout.lanes.push({ a: { x: zones[0]![0], y }, b: { x: layout.width, y } })
    for (const label of stacks.filter(([first]) => first!.note!.lane === lane).flat())
      layout.drop(layout.centered(label, middle(boundary(lane, label.at)), y - Math.min(label.h, 31) / 2))
    floor = layout.bottom + 12
  }
  for (const arrow of arrows) {
    const [from, to] = spans.get(arrow)!
    const a = { x: zones[from]![1], y: levels.get(arrow.from)! }
    const b = { x: zones[to]![0], y: levels.get(arrow.to)! }
    const short = arrow.fate === 'lost' || arrow.ended === null ? 14 : 0.5
    const hue = PHASE_HUES[phases.findIndex(([, end]) => from < end) % PHASE_HUES.length]!
    layout.paths.push({ a, b: along({ a, b }, 1 - short / Math.hypot(b.x - a.x, b.y - a.y)), arrow, hue })
  }
  for (const period of periods) {
    const { lane, kind, from, to } = period
    const y = levels.get(kind === 'cut' ? lanes[lanes.indexOf(lane) + 1]! : lane)! - (kind === 'cut' ? 22 : 0)
    const x = (at: number): number => middle(boundary(lane, at))
    layout.bars.push({ a: { x: x(from), y }, b: { x: to === null ? layout.width : x(to), y }, period })
  }
  for (const path of layout.paths) {
    const { arrow } = path
    if (
      !waves.needsLabel(arrow) ||
      layout.labels.some((one) => one.arrow && isSameBroadcast(one.arrow, arrow))
    )
      continue
    const label = arrowLabel(arrow, Math.max(path.b.x - path.a.x, 80))
    const [best] = [0.28, 0.4, 0.5, 0.6, 0.7]
      .map((share) => along(path, share))
      .map(({ x, y }) => layout.centered(label, x, y - label.h / 2))
      .filter((place) => layout.isFree(place))
      .sort((p, q) => layout.crossings(p) - layout.crossings(q))
    if (best === undefined) return false
    layout.labels.push({ ...best, hue: path.hue })
  }
  for (const note of notes.filter(({ lane }) => lane === '')) {
    const x = middle(boundary('', note.at))
    const label = layout.drop(layout.centered(noteLabel(note, layout.width * 0.7), x, floor))
    layout.rules.push({ a: { x, y: levels.get(lanes[0]!)! - 12 }, b: { x, y: label.y }, note })
  }
  layout.height = Math.max(floor, layout.bottom + 2)
  for (const [i, [from, to]] of phases.entries())
    if (i % 2 === 1)
      layout.bands.push({ x: middle(from), y: 0, w: middle(to) - middle(from), h: layout.height })
  for (const { at } of momentsOf(diagram)) layout.fronts.set(at, zones[boundary('', at)]![1] + 10)
  return true
}

function addHeading(
  layout: DiagramLayout,
  { text, at, span, isPhase }: Heading,
  x: (boundary: number) => number,
  hasPhases: boolean,
): void {
  const [from, to] = [x(span[0]), x(span[1])]
  const label = { ...textLabel(text, at, to - from - 5), look: isPhase ? 'sd-name' : 'sd-wave' }
  layout.drop(layout.centered(label, (from + to) / 2, hasPhases && !isPhase ? 20 : 4))
}
