/** Finds the learner's place again after the lesson has changed, because a cell was added or its file saved. */
import { isNamed } from '../../../src/lessons/format/lesson.ts'
import type { Piece } from '../../lines/lesson/pieces.ts'
import type { Place } from '../../lines/pages.ts'
import type { ScrollTarget } from './scrollTarget.ts'
import { isStop } from './shownPieces.ts'

/** Maps a scroll target to a new version of the lesson. */
export function sameTarget(
  target: ScrollTarget,
  before: readonly Piece[],
  now: readonly Piece[],
): ScrollTarget {
  const same = (place: Place): Place => ({ ...place, block: nearestId(place.block, before, now) })
  switch (target.kind) {
    case 'top':
      return { ...target, place: same(target.place) }
    case 'page':
      return { ...target, place: same(target.place), ...(target.read && { read: same(target.read) }) }
    case 'line':
      return { ...target, place: same(target.place), from: same(target.from) }
    default:
      return { ...target, id: nearestId(target.id, before, now), from: same(target.from) }
  }
}

/**
 * Maps the focused piece to a new version of the lesson. If the piece no longer exists, returns the nearest
 * focusable piece above it.
 */
export function sameStop(id: string, before: readonly Piece[], now: readonly Piece[]): string | null {
  const exists = (one: string): boolean => now.some((piece) => piece.id === one)
  const at = before.findIndex((piece) => piece.id === id)
  // A newly added cell exists only in the new version.
  if (at < 0) return exists(id) ? id : null
  const stops = before.slice(0, at + 1).filter(isStop)
  return stops.map((stop) => sameId(stop.id, before, now)).findLast(exists) ?? null
}

/**
 * Returns a piece's id in a new version of the lesson. Generated ids depend on position, so the piece is
 * matched by its text.
 */
function sameId(id: string, before: readonly Piece[], now: readonly Piece[]): string {
  const piece = before.find((one) => one.id === id)
  const text = piece === undefined ? null : textOf(piece)
  if (text === null) return id
  const alike = now.filter((one) => textOf(one) === text).map((one) => one.id)
  return alike.includes(id) ? id : (alike[0] ?? id)
}

/** Like `sameId`, but a piece that is gone is replaced by the nearest one above it. */
function nearestId(id: string, before: readonly Piece[], now: readonly Piece[]): string {
  const upToIt = before.slice(0, before.findIndex((piece) => piece.id === id) + 1)
  const ids = upToIt.map((piece) => sameId(piece.id, before, now))
  return ids.findLast((one) => now.some((piece) => piece.id === one)) ?? id
}

function textOf(piece: Piece): string | null {
  if (piece.kind === 'prose') return piece.markdown
  return piece.kind === 'cell' && !isNamed(piece.id) ? piece.cell.source : null
}
