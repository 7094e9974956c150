/** Renders the terminal emulator's screen as SVG, so that the images in the docs show real output. */
import type { Terminal } from './terminal.ts'

const CELL = { width: 9, height: 19 }
const PAD = 14
const PALETTE = ['#3b3f4a', '#e2777a', '#8fc17c', '#d9b268', '#7aa6da', '#c397d8', '#6cc5c1', '#d5d8de']
/** The theme's colors beyond the standard 16. */
const SHADES: Record<number, string> = {
  23: '#005f5f',
  26: '#005fd7',
  28: '#008700',
  31: '#0087af',
  90: '#870087',
  136: '#af8700',
  231: '#ffffff',
}
const PLAIN = '#d5d8de'
const BACK = '#1b1e25'

interface Run {
  readonly x: number
  readonly cells: number
  readonly text: string
  readonly style: string
  /** The background color of reverse video, or null. */
  readonly back: string | null
}

export interface Frame {
  /** The result of `rowsOf`. */
  readonly rows: readonly string[]
  readonly ms: number
}

export function svgOf(terminal: Terminal): string {
  return windowOf(
    terminal,
    rowsOf(terminal).filter((row) => row !== ''),
  )
}

/** Returns the SVG elements of each row of the screen. */
export function rowsOf(terminal: Terminal): string[] {
  return Array.from({ length: terminal.rows }, (_, y) =>
    runsOf(terminal, y)
      .flatMap((run) => [
        ...(run.back !== null ? [backOf(run, y)] : []),
        ...(run.text.trim() === '' ? [] : [textOf(run, y)]),
      ])
      .join('\n'),
  )
}

/**
 * Plays the frames in a loop, by moving a strip of them past the window. Each distinct row is stored once. A reader
 * who prefers reduced motion sees only the last frame.
 */
export function animationOf(terminal: Terminal, frames: readonly Frame[]): string {
  const { height } = sizeOf(terminal)
  const rows = [...new Set(frames.flatMap(({ rows }) => rows))].filter((row) => row !== '')
  const msBefore = (i: number): number => frames.slice(0, i).reduce((sum, { ms }) => sum + ms, 0)
  const totalMs = msBefore(frames.length)
  const show = (i: number): string => `transform:translateY(${-i * height}px)`
  const keyframes = frames.map((_, i) => `${((100 * msBefore(i)) / totalMs).toFixed(2)}%{${show(i)}}`)
  const uses = (frame: Frame): string[] =>
    frame.rows.filter((row) => row !== '').map((row) => `<use href="#r${rows.indexOf(row)}"/>`)
  return windowOf(terminal, [
    '<style>',
    `#strip{${show(frames.length - 1)};animation:play ${totalMs}ms step-end infinite}`,
    `@keyframes play{${keyframes.join('')}}`,
    '@media (prefers-reduced-motion:reduce){#strip{animation:none}}',
    '</style>',
    '<defs>',
    ...rows.map((row, i) => `<g id="r${i}">${row.replaceAll('\n', '')}</g>`),
    '</defs>',
    `<svg height="${height}"><g id="strip">`,
    ...frames.map((frame, i) => `<g transform="translate(0 ${i * height})">${uses(frame).join('')}</g>`),
    '</g></svg>',
  ])
}

function sizeOf({ columns, rows }: Terminal): { readonly width: number; readonly height: number } {
  return { width: columns * CELL.width + 2 * PAD, height: rows * CELL.height + 2 * PAD }
}

function windowOf(terminal: Terminal, content: readonly string[]): string {
  const { width, height } = sizeOf(terminal)
  return `${[
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}">`,
    `<rect width="100%" height="100%" rx="8" fill="${BACK}"/>`,
    `<g font-family="ui-monospace, 'DejaVu Sans Mono', Menlo, Consolas, monospace" font-size="15" fill="${PLAIN}" shape-rendering="crispEdges" xml:space="preserve">`,
    ...content,
    '</g>',
    '</svg>',
  ].join('\n')}\n`
}

/** Groups adjacent cells of one style. A space ends a group, so that words stay aligned in any font. */
function runsOf(terminal: Terminal, y: number): Run[] {
  const runs: Run[] = []
  for (const [x, cell] of terminal.cells(y).entries()) {
    if (cell.getWidth() === 0) continue
    const text = cell.getChars() || ' '
    const style = styleOf(cell)
    const back = cell.isInverse() ? colorOf(cell) : (SHADES[cell.getBgColor()] ?? null)
    const last = runs.at(-1)
    const joins =
      last !== undefined &&
      last.style === style &&
      last.back === back &&
      last.x + last.cells === x &&
      text !== ' ' &&
      !last.text.endsWith(' ')
    if (joins)
      runs[runs.length - 1] = { ...last, cells: last.cells + cell.getWidth(), text: last.text + text }
    else runs.push({ x, cells: cell.getWidth(), text, style, back })
  }
  return runs
}

function colorOf(cell: ReturnType<Terminal['cells']>[number]): string {
  if (!cell.isFgPalette()) return PLAIN
  return SHADES[cell.getFgColor()] ?? PALETTE[cell.getFgColor() % 8] ?? PLAIN
}

function styleOf(cell: ReturnType<Terminal['cells']>[number]): string {
  if (cell.isInverse()) return ` fill="${BACK}"`
  const colour = colorOf(cell)
  return [
    colour === PLAIN ? '' : ` fill="${colour}"`,
    cell.isBold() ? ' font-weight="bold"' : '',
    cell.isDim() ? ' opacity="0.6"' : '',
  ].join('')
}

/** Draws the background of filled or reverse-video text. */
function backOf({ x, cells, back }: Run, y: number): string {
  const size = `width="${cells * CELL.width}" height="${CELL.height}"`
  return `<rect x="${PAD + x * CELL.width}" y="${PAD + y * CELL.height}" ${size}${back === PLAIN ? '' : ` fill="${back}"`}/>`
}

function textOf(run: Run, y: number): string {
  const x = PAD + run.x * CELL.width
  const baseline = PAD + y * CELL.height + 14
  const text = run.text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;')
  return `<text x="${x}" y="${baseline}" textLength="${run.cells * CELL.width}"${run.style}>${text}</text>`
}
