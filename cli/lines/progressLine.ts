/** Renders the progress bar under the title, with heavy segments for completed parts. */
import type { Line, Span } from '../../src/core/base/views/view.ts'
import { mergeCells } from '../../src/core/draw/wrap.ts'

/** The status of one lesson, cell, check or step. */
export type Part = 'done' | 'open' | 'broken'

/** Renders a bar `width` columns wide, with a marker on part `at`. Unfinished parts are drawn as thin segments. */
export function progressLine(parts: readonly Part[], at: number | null, width: number): Line {
  const here = at === null || parts.length === 0 ? -1 : Math.floor(((at + 0.5) * width) / parts.length)
  return mergeCells(
    Array.from({ length: width }, (_, x) => (x === here ? HERE : SIGNS[partAt(parts, x, width)])),
  )
}

const HERE: Span = { text: '●', tone: 'strong' }

const SIGNS: { readonly [part in Part]: Span } = {
  done: { text: '━', tone: 'accent' },
  open: { text: '─', tone: 'dim' },
  broken: { text: '✗', tone: 'bad' },
}

/** Returns the status shown in column `x`. A failed part is marked only in the column at its center. */
function partAt(parts: readonly Part[], x: number, width: number): Part {
  const first = Math.floor((x * parts.length) / width)
  const last = Math.max(first + 1, Math.ceil(((x + 1) * parts.length) / width))
  const here = parts.slice(first, last)
  const isBroken = here.some(
    (part, i) => part === 'broken' && Math.floor(((first + i + 0.5) * width) / parts.length) === x,
  )
  if (isBroken) return 'broken'
  return here.length > 0 && here.every((part) => part !== 'open') ? 'done' : 'open'
}
