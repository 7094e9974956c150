/** Holds the placed parts of a space-time diagram, and finds room for more. All sizes are in pixels. */
import type { Arrow, Note, Period } from '../../../base/views/spaceTime.ts'
import { textPixels } from '../../svg/textPixels.ts'
import { arrowText, noteText } from '../spaceTimeWords.ts'
import { type Box, crosses, type Point, type Segment } from './geometry.ts'

export const LINE = 14
/** The room for the sign before a note. */
export const SIGN = 13
/** How far a message to its own sender swings out from the lane. */
export const LOOP = 18
/** Red and orange are left for faults. */
export const PHASE_HUES = ['c0', 'c3', 'c1']

/** A text that appears at time `at`, and belongs to a note, to an arrow, or else to a lane or a wave. */
export interface Label extends Box {
  readonly at: number
  readonly lines: readonly string[]
  readonly note?: Note
  readonly arrow?: Arrow
  readonly look?: string
  /** Whether it lies on top of its arrow, and hides that. */
  readonly isOpaque?: boolean
  readonly hue?: string | undefined
}

export interface Path extends Segment {
  readonly arrow: Arrow
  readonly hue?: string | undefined
}

export class DiagramLayout {
  readonly labels: Label[] = []
  readonly paths: Path[] = []
  /** The arrivals that have no notes. */
  readonly dots: (Point & { readonly at: number })[] = []
  readonly lanes: Segment[] = []
  readonly bars: (Segment & { readonly period: Period })[] = []
  /** The lines of the notes that concern all lanes. */
  readonly rules: (Segment & { readonly note: Note })[] = []
  /** The backgrounds of every other phase. */
  readonly bands: Box[] = []
  /** How far along the time axis the diagram has grown at each time. */
  readonly fronts = new Map<number, number>()
  /** The height of the lanes' names, which stay in view. */
  top = 0
  height = 0

  constructor(
    readonly width: number,
    readonly axis: 'x' | 'y',
  ) {}

  /** The lower edge of the labels so far. */
  get bottom(): number {
    return Math.max(0, ...this.labels.map(({ y, h }) => y + h))
  }

  /** Moves a label as little as possible, so that its middle is at `x` and it stays inside the diagram. */
  centered(label: Label, x: number, y: number): Label {
    return { ...label, x: Math.max(1, Math.min(this.width - label.w - 1, x - label.w / 2)), y }
  }

  isFree({ x, y, w, h }: Box): boolean {
    return this.labels.every(
      (one) => x >= one.x + one.w + 3 || one.x >= x + w + 3 || y >= one.y + one.h + 1 || one.y >= y + h + 1,
    )
  }

  crossings(box: Box): number {
    return this.paths.filter((path) => crosses(path, box)).length
  }

  /** Adds a label at the first free place at or below its own, and returns it. */
  drop(label: Label): Label {
    let { y } = label
    while (!this.isFree({ ...label, y }) || this.crossings({ ...label, y }) > 0) y += 2
    this.labels.push({ ...label, y })
    return this.labels.at(-1)!
  }
}

/** Wraps at spaces and hyphens, and inside a word only if that is wider than `limit`. */
export function textLabel(text: string, at: number, room: number, limit = Math.max(room, 130)): Label {
  const lines = ['']
  // A number, or a short name such as `c` or `l1`, stays on the line of the word before it.
  for (const word of text.split(/(?<=[ ，：]|[A-Za-z]{3}-)(?!(?<=[a-z] )(?:\d|[A-Za-z]\d?\b(?!=)))|(?=（)/))
    for (const piece of textPixels(word.trimEnd()) > limit ? word : [word]) {
      const line = lines.at(-1)!
      if (line !== '' && textPixels((line + piece).trimEnd()) > room) lines.push(piece)
      else lines[lines.length - 1] += piece
    }
  const trimmed = lines.map((line) => line.trim())
  const w = Math.max(...trimmed.map((line) => textPixels(line))) + 2
  return { at, lines: trimmed, x: 0, y: 0, w, h: LINE * lines.length }
}

export function hasSign({ kind }: Note): boolean {
  return kind === 'timer' || kind === 'crash' || kind === 'violation'
}

export function noteLabel(note: Note, room: number): Label {
  const padding = hasSign(note) ? 12 + SIGN : 10
  const label = textLabel(noteText(note), note.at, room - padding)
  return { ...label, note, w: label.w + padding, h: label.h + 3 }
}

export function arrowLabel(arrow: Arrow, room: number): Label {
  return { ...textLabel(arrowText(arrow), arrow.sent, room), arrow, isOpaque: true }
}

/** Returns whether two messages are copies from one broadcast, which share a label. */
export function isSameBroadcast(a: Arrow, b: Arrow): boolean {
  return a.from === b.from && a.sent === b.sent && a.label.text === b.label.text && a.fate === b.fate
}
