/** Helpers that the painters share to lay text out in columns. */
import { sayLabel } from '../../base/text/language.ts'
import type { Hue } from '../../base/views/scene.ts'
import { type Line, lineText, plain, type Tone, toned } from '../../base/views/view.ts'
import { cutLine, lineWidth, safeLine, textWidth, wrapSpans } from '../wrap.ts'

/** Returns text from a protocol as one styled line of at most `width` columns. */
export function cell(tone: Tone, text: string, width = Number.POSITIVE_INFINITY): Line {
  return cutLine(toned(tone, safeLine(text)), width)
}

const HUE_TONES: { readonly [hue in Hue]?: Tone } = {
  good: 'good',
  warn: 'warn',
  bad: 'bad',
  c0: 'accent',
  c1: 'good',
  c2: 'warn',
  c3: 'term2',
  c5: 'lead',
}

/** Returns the tone that is closest to a color of the palette. */
export function hueTone(hue: Hue, otherwise: Tone = 'plain'): Tone {
  return HUE_TONES[hue] ?? otherwise
}

export function padLine(line: Line, width: number): Line {
  return [...line, ...plain(' '.repeat(Math.max(0, width - lineWidth(line))))]
}

/** Returns the line between the two sides of a partition. */
export function wallText(label: string, width: number): string {
  const text = `╌╌ ${sayLabel(label)} `
  return text + '╌'.repeat(Math.max(0, width - textWidth(text)))
}

export function widest(lines: readonly Line[]): number {
  return lines.reduce((most, line) => Math.max(most, lineWidth(line)), 0)
}

/** Joins blocks of lines from left to right, `gap` columns apart. */
export function beside(blocks: readonly (readonly Line[])[], gap: number): Line[] {
  const widths = blocks.map(widest)
  return Array.from({ length: Math.max(0, ...blocks.map(({ length }) => length)) }, (_, row) =>
    blocks.flatMap((block, i) =>
      i === blocks.length - 1 ? (block[row] ?? []) : padLine(block[row] ?? [], widths[i]! + gap),
    ),
  )
}

/** Groups items that are `gap` columns apart. The first group fits in `room`, the others in `laterRoom`. */
export function groupToFit<T>(
  items: readonly T[],
  widthOf: (item: T) => number,
  gap: number,
  room: number,
  laterRoom = room,
): T[][] {
  const groups: T[][] = []
  let used = Number.POSITIVE_INFINITY
  for (const item of items) {
    if (groups.length === 0 || used + widthOf(item) > (groups.length > 1 ? laterRoom : room)) {
      groups.push([])
      used = 0
    }
    groups.at(-1)!.push(item)
    used += widthOf(item) + gap
  }
  return groups
}

export function stackBlocks(blocks: readonly (readonly Line[])[]): Line[] {
  return blocks.flatMap((block, i) => (i > 0 ? [[], ...block] : block))
}

/** Returns a blank line and the legend's entries, each of which is a sign and its meaning. */
export function legend(entries: readonly (readonly [sign: Line, meaning: string])[], width: number): Line[] {
  const items = entries.map(([sign, meaning]) => [
    [...sign, ...cell('dim', `${lineText(sign) && ' '}${sayLabel(meaning)}`)],
  ])
  const rows = groupToFit(items, widest, 3, width).flatMap((group) =>
    group.length > 1 ? beside(group, 3) : wrapSpans(group[0]![0]!, width),
  )
  return rows.length === 0 ? [] : [[], ...rows]
}
