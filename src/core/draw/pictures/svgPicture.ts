/** Draws a picture of state as SVG. It follows the text layout, with real lines, dots and boxes. */
import type { StatePicture } from '../../base/views/statePicture.ts'
import type { Span, Tone } from '../../base/views/view.ts'
import { columnsIn, type Drawing, round, svgLines, svgText, textPixels } from '../svg/svgParts.ts'
import { textWidth } from '../wrap.ts'
import { paintPicture } from './paintPicture.ts'

const COLUMNS = 88
const HEIGHT = 24
const CELL = textPixels(' ')

/** The strokes of each drawing character, in fractions of its cell: `[x1, y1, x2, y2, width]`. */
type Stroke = readonly [x1: number, y1: number, x2: number, y2: number, width: number]
const STROKES: { readonly [character: string]: readonly Stroke[] } = {
  '─': [[0, 0.5, 1, 0.5, 1]],
  '━': [[0, 0.5, 1, 0.5, 3]],
  '╌': [[0, 0.5, 1, 0.5, 2]],
  '│': [[0.5, 0, 0.5, 1, 1]],
  '├': [
    [0.5, 0, 0.5, 1, 1],
    [0.5, 0.5, 1, 0.5, 1],
  ],
  '└': [
    [0.5, 0, 0.5, 0.5, 1],
    [0.5, 0.5, 1, 0.5, 1],
  ],
  '┬': [
    [0, 0.5, 1, 0.5, 1],
    [0.5, 0.5, 0.5, 0.85, 1],
  ],
  '┣': [
    [0.5, 0.2, 0.5, 0.8, 3],
    [0.5, 0.5, 1, 0.5, 3],
  ],
  '┫': [
    [0.5, 0.2, 0.5, 0.8, 3],
    [0, 0.5, 0.5, 0.5, 3],
  ],
  '┿': [
    [0.5, 0, 0.5, 1, 1],
    [0, 0.5, 1, 0.5, 3],
  ],
}
/** Matches a horizontal line, any other drawing character, or words with single spaces between them. */
const PARTS = /([─━╌])\1*|[│├└┬┣┫┿●○]|[^─━╌│├└┬┣┫┿●○ ]+(?: [^─━╌│├└┬┣┫┿●○ ]+)*/g

export function svgPicture(picture: StatePicture, width?: number): Drawing {
  const rows = paintPicture(picture, width === undefined ? COLUMNS : Math.min(COLUMNS, columnsIn(width)))
  return svgLines(rows, HEIGHT, svgSpan)
}

function svgSpan({ text, tone }: Span, x: number, y: number): string {
  // A value in another picture may have a term's tone too, but only a log entry has brackets.
  if (/^(?:term|fill)\d$/.test(tone) && /^[[(].*[\])]$/.test(text)) return svgEntry(text, tone, x, y)
  return [...text.matchAll(PARTS)]
    .map(({ 0: part, index }) => svgPart(part, tone, x + textPixels(text.slice(0, index)), y))
    .join('')
}

function svgPart(text: string, tone: Tone, x: number, y: number): string {
  const stroke = `class="s-${tone}"`
  if (text === '●' || text === '○')
    return `<circle ${text === '●' ? 'class="ink"' : `${stroke} stroke-width="1.5"`} cx="${round(x + CELL / 2)}" cy="${y + HEIGHT / 2}" r="4.5"/>`
  const strokes = STROKES[text[0]!]
  if (strokes === undefined) return svgText(x, y + 16.5, text, tone)
  const across = (part: number): number => round(x + part * text.length * CELL)
  const dashes = text[0] === '╌' ? ' stroke-dasharray="4 3"' : ''
  return strokes
    .map(
      ([x1, y1, x2, y2, size]) =>
        `<path ${stroke} stroke-width="${size}"${dashes} d="M${across(x1)} ${round(y + y1 * HEIGHT)}L${across(x2)} ${round(y + y2 * HEIGHT)}"/>`,
    )
    .join('')
}

/** A committed entry is a tinted box, and any other entry a dashed one. */
function svgEntry(text: string, tone: Tone, x: number, y: number): string {
  const shade = `term${tone.at(-1)}`
  const box = `x="${round(x + 1)}" y="${y + 2}" width="${round(textWidth(text) * CELL - 2)}" height="${HEIGHT - 4}" rx="4"`
  const isCommitted = tone.startsWith('fill')
  const tint = isCommitted ? `<rect class="${shade}" ${box} opacity=".2"/>` : ''
  const label = svgText(x + CELL, y + 16.5, text.slice(1, -1), tone)
  return `${label}${tint}<rect class="s-${shade}" ${box}${isCommitted ? '' : ' stroke-dasharray="3 3"'}/>`
}
