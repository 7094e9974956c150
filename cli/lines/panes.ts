/** Draws borders around lines, and sets blocks of lines side by side. */
import { type Line, lineText, plain, type Tone, toned } from '../../src/core/base/views/view.ts'
import { cutLine, lineWidth, padLine, safeLine } from '../../src/core/draw/wrap.ts'

interface PaneOptions {
  readonly title: string
  /** A dim label in the bottom border, such as the number of hidden lines. */
  readonly note?: string
  readonly width: number
  readonly height: number
  /** The border's tone. Only the pane that the keys act on has a color. */
  readonly tone?: Tone
  /** The columns between the border and the lines. A list whose selection touches the border has none. */
  readonly padding?: 0 | 1
}

/** Returns `height` lines of exactly `width` columns. */
export function pane(lines: readonly Line[], options: PaneOptions): Line[] {
  const { title, note = '', width, height, tone = 'dim', padding = 1 } = options
  const edge = (left: string, label: Line, right: string): Line => {
    const text = lineWidth(label) === 0 ? [] : [...plain(' '), ...cutLine(label, width - 6), ...plain(' ')]
    const rest = '─'.repeat(Math.max(0, width - 3 - lineWidth(text)))
    return [...toned(tone, `${left}─`), ...text, ...toned(tone, rest + right)]
  }
  const space = ' '.repeat(padding)
  const rows = Array.from({ length: Math.max(0, height - 2) }, (_, i) => [
    ...toned(tone, `│${space}`),
    ...padLine(lines[i] ?? [], width - 2 - 2 * padding),
    ...toned(tone, `${space}│`),
  ])
  return [edge('╭', toned('strong', safeLine(title)), '╮'), ...rows, edge('╰', toned('dim', note), '╯')]
}

/** Sets `right` beside `left`, starting at column `width`. */
export function beside(left: readonly Line[], width: number, right: readonly Line[]): Line[] {
  return Array.from({ length: Math.max(left.length, right.length) }, (_, i) =>
    right[i]?.length ? [...padLine(left[i] ?? [], width), ...right[i]] : (left[i] ?? []),
  )
}

/** Marks the row that Enter acts on. */
export function markSelected(line: Line, width: number): Line {
  return toned('go', lineText(padLine(line, width)))
}

/** Joins items with `separator`, and starts a new line whenever the next one doesn't fit. */
export function packLines(items: readonly Line[], separator: Line, width: number): Line[] {
  const lines: Line[] = []
  for (const item of items) {
    const joined = [...(lines.at(-1) ?? []), ...separator, ...item]
    if (lines.length > 0 && lineWidth(joined) <= width) lines[lines.length - 1] = joined
    else lines.push(item)
  }
  return lines
}
