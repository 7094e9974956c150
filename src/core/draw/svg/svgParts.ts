/** Shared primitives for SVG rendering. */
import { lineText, plain, type Span, type Tone } from '../../base/views/view.ts'
import { stripControls } from '../controlCharacters.ts'
import { lineWidth, textWidth, wrapSpans } from '../wrap.ts'

/** An SVG fragment and its size in pixels. The elements in `body` are positioned relative to (0, 0). */
export interface Drawing {
  readonly width: number
  readonly height: number
  readonly body: string
}

/** The width of a character in pixels. */
const CHARACTER_WIDTH = 7.8
/** The line height in pixels. */
export const ROW = 19

type Anchor = 'start' | 'middle' | 'end'

export function svgText(x: number, y: number, text: string, tone: Tone, anchor: Anchor = 'start'): string {
  const anchorAttribute = anchor === 'start' ? '' : ` text-anchor="${anchor}"`
  const classAttribute = tone === 'plain' || tone === 'code' ? '' : ` class="${tone}"`
  return `<text x="${round(x)}" y="${round(y)}"${anchorAttribute}${classAttribute}>${escapeXml(text)}</text>`
}

/** Estimates the width of a string in pixels, assuming a monospace font. */
export function textPixels(text: string): number {
  return textWidth(text) * CHARACTER_WIDTH
}

/** Returns how many characters fit into `width` pixels, allowing for rounding. */
export function columnsIn(width: number): number {
  return Math.floor((width + 0.1) / CHARACTER_WIDTH)
}

/** Wraps a text into one or more lines that fit into `width` pixels. */
export function wrapPixels(text: string, width: number): readonly string[] {
  return textPixels(text) <= width + 0.1 ? [text] : wrapSpans(plain(text), columnsIn(width)).map(lineText)
}

/** Rounds to two decimal places so that the output is identical on every machine. */
export function round(value: number): number {
  return Math.round(value * 100) / 100
}

/**
 * Escapes text for XML and HTML. Replaces control characters, and anything else that XML forbids, with spaces,
 * and removes the characters that reorder text.
 */
export function escapeXml(text: string): string {
  const spaced = text
    .replace(/\r\n?/g, '\n')
    .replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\ufffe\uffff\p{Surrogate}]/gu, ' ')
  return stripControls(spaced)
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/"/g, '&quot;')
}

/** Draws lines of text that are `height` pixels apart. `drawSpan` gets the top left corner of each span. */
export function svgLines<S extends Span>(
  lines: readonly (readonly S[])[],
  height: number,
  drawSpan: (span: S, x: number, y: number) => string,
): Drawing {
  const body = lines.flatMap((line, row) =>
    line.map((span, i) => drawSpan(span, lineWidth(line.slice(0, i)) * CHARACTER_WIDTH, row * height)),
  )
  const width = Math.max(0, ...lines.map(lineWidth)) * CHARACTER_WIDTH
  return { width, height: lines.length * height, body: body.join('') }
}

/**
 * Returns the CSS fill class for a tone. Tones without their own color use the text color. A `ts` cell can give
 * a bar any value as its tone.
 */
export function fillOf(tone: Tone): string {
  return tone === 'plain' || tone === 'strong' || tone === 'code' ? 'ink' : escapeXml(String(tone))
}
