/** Renders a dependency cycle as character graphics, or as sentences for a screen reader. */
import { wrapAnsi } from 'fast-wrap-ansi'
import type { CycleView, Line, Span, Tone } from '../../base/views/view.ts'
import { lineWidth, textWidth } from '../wrap.ts'

const GLYPHS = {
  unicode: { top: '┌▶', bottom: '└──┘', side: '│ ', down: '│', tip: '▼' },
  ascii: { top: '+>', bottom: '+--+', side: '| ', down: '|', tip: 'v' },
} as const

const INDENT = '  '

export function paintCycle({ title, things }: CycleView, width: number, ascii: boolean): Line[] {
  const glyphs = ascii ? GLYPHS.ascii : GLYPHS.unicode
  const nameWidth = Math.max(0, ...things.map(({ name }) => textWidth(name))) + 2
  const lines: Line[] = wrapWithPrefix([], [title, 'strong'], width)
  for (const [i, { name, says, edge }] of things.entries()) {
    const left = INDENT + (i === 0 ? glyphs.top : glyphs.side)
    const side = `${INDENT}${glyphs.side}`
    const last = i === things.length - 1
    const lead: Span[] = [
      { text: left, tone: 'accent' },
      { text: ` ${name}`.padEnd(nameWidth + 1), tone: 'strong' },
    ]
    lines.push(...wrapWithPrefix(lead, [says, 'plain'], width, `${side}${' '.repeat(nameWidth + 1)}`))
    const arrow: Span[] = [
      { text: `${side} ${glyphs.down} `, tone: 'accent' },
      { text: `${edge.label}: `, tone: 'warn' },
    ]
    const belowArrow = `${side} ${glyphs.down} ${' '.repeat(textWidth(edge.label) + 2)}`
    lines.push(...wrapWithPrefix(arrow, [edge.why, 'dim'], width, belowArrow))
    const tip = last ? `${INDENT}${glyphs.bottom}` : `${side} ${glyphs.tip}`
    lines.push([{ text: tip, tone: 'accent' }])
  }
  return lines
}

/** Wraps text, prefixing the first line with `lead` and the remaining lines with `rest`. */
function wrapWithPrefix(
  lead: readonly Span[],
  [text, tone]: readonly [string, Tone],
  width: number,
  rest = '',
): Line[] {
  const room = Math.max(8, width - Math.max(textWidth(rest), lineWidth(lead)))
  return wrapAnsi(text, room, { hard: true, trim: true })
    .split('\n')
    .map(
      (part, i): Line => [
        ...(i === 0 ? lead : rest === '' ? [] : [{ text: rest, tone: 'accent' as const }]),
        { text: part, tone },
      ],
    )
}

/** Describes a cycle for a screen reader, with one sentence per item and one per edge. */
export function cycleSentences({ title, things }: CycleView): string[] {
  const first = things[0]?.name ?? ''
  return [
    `${title}, ${things.length} in a circle.`,
    ...things.flatMap(({ name, says, edge }, i) => [
      `${name}: ${says}.`,
      `${name} comes before ${things[i + 1]?.name ?? `${first} again`}, ${edge.label}: ${edge.why}.`,
    ]),
  ]
}
