/** The part of a lesson's page to keep in view, and the scroll position that shows it. */
import type { Pages, Place } from '../../lines/pages.ts'

/**
 * The content that should be visible. `from` is the previous scroll position, and the page scrolls as little
 * as possible from there. The actual position is recomputed on every render, so it stays correct when output
 * arrives or the terminal is resized. `read` is the last line of the previous page, if the learner has turned it.
 */
export type ScrollTarget =
  /** A line to show at the top of the screen. */
  | { readonly kind: 'top'; readonly place: Place }
  /** A page that starts at about `place`. */
  | { readonly kind: 'page'; readonly place: Place; readonly read?: Place }
  /** A whole cell, or its start if it doesn't fit. A notebook's chart is shown rather than its code. */
  | { readonly kind: 'cell'; readonly id: string; readonly from: Place; readonly read?: Place }
  /** The last line of a cell. */
  | { readonly kind: 'end'; readonly id: string; readonly from: Place; readonly read?: Place }
  /** A cell's result. All of it is shown if it fits, and otherwise its beginning. */
  | { readonly kind: 'result'; readonly id: string; readonly from: Place }
  /** A line to show anywhere on the screen, such as a match or the editor's cursor. */
  | { readonly kind: 'line'; readonly place: Place; readonly from: Place }

export function pageAt(place: Place): ScrollTarget {
  return { kind: 'page', place }
}

/** Returns the first line of a screen of `height` rows that shows the target. */
export function topFor(target: ScrollTarget, pages: Pages, height: number): Place {
  return pages.clamp(unclampedTop(target, pages, height), height)
}

function unclampedTop(target: ScrollTarget, pages: Pages, height: number): Place {
  const upper = (one: Place, other: Place): Place => (pages.isAbove(one, other) ? one : other)
  const lower = (one: Place, other: Place): Place => (pages.isAbove(other, one) ? one : other)
  /** Returns the top of the screen that has the block's last line in its last row. */
  const endingWith = (id: string): Place => pages.move(lastTextLine(pages, id), 1 - height)
  const showingEnd = (id: string, from: Place): Place => lower(endingWith(id), from)
  const showingCell = (id: string, from: Place): Place => upper(startOf(id), showingEnd(id, from))

  switch (target.kind) {
    case 'top':
    case 'page':
      return target.place
    case 'line': {
      const { place, from } = target
      const isInView = !pages.isAbove(place, from) && pages.isAbove(place, pages.move(from, height - 1))
      return isInView ? from : pages.move(place, -Math.floor(height / 3))
    }
    case 'end':
      return showingEnd(target.id, target.from)
    case 'cell':
    case 'result': {
      if (target.kind === 'cell' && !pages.prefersResult(target.id))
        return showingCell(target.id, target.from)
      const fits = lastTextLine(pages, target.id).offset < height
      if (fits) return showingCell(target.id, target.from)
      // Ignore `from`, because it may be past the end of a cell that has shrunk.
      return upper(pages.resultOf(target.id), endingWith(target.id))
    }
  }
}

/** Returns the last line that the learner has seen, or has chosen to pass. */
export function readUpTo(target: ScrollTarget, pages: Pages, height: number): Place {
  switch (target.kind) {
    case 'page':
      return target.read ?? target.place
    case 'end':
      return target.read ?? pages.move(target.from, height - 1)
    case 'cell':
    case 'result':
      return startOf(target.id)
    case 'top':
    case 'line':
      return target.place
  }
}

export function startOf(id: string): Place {
  return { block: id, offset: 0 }
}

/** Returns a block's last line before its trailing blank line. */
export function lastTextLine(pages: Pages, id: string): Place {
  const end = pages.endOf(id)
  return { ...end, offset: Math.max(0, end.offset - 1) }
}
