/** Provides the hints of a challenge, from the gentlest to the most revealing. */

import { englishList } from '../../core/base/text/text.ts'
import type { ChallengeCell } from '../format/lesson.ts'

/**
 * Returns the author's hints as Markdown or, if there are none, hints derived from the reference solution.
 */
export function hintsOf({ hints = [], solution }: ChallengeCell): readonly string[] {
  if (hints.length > 0) return hints
  const lines = solution.filter((line) => !line.startsWith('#'))
  const kinds = [...Map.groupBy(lines, (line) => line.split(/\s/, 1)[0]!)].map(
    ([command, { length }]) => `\`${command}\` ${['once', 'twice'][length - 1] ?? `${length} times`}`,
  )
  const overview = `One solution uses ${englishList(kinds)}.`
  if (lines.length < 2) return [overview]
  // Anything but a plain delivery is a fault, a timeout or a choice, and so more likely to be the idea.
  const keyMoves = [...new Set(lines.filter((line) => !/^deliver [^=]*$/.test(line)))].slice(-2)
  const idea =
    keyMoves.length === 0 || keyMoves.length === lines.length
      ? `${keyMoves.length === 0 ? 'Only the order of the deliveries matters. ' : ''}It ends with ${quoteLines(lines.slice(-1))}.`
      : `Along the way, it needs ${englishList(keyMoves.map((line) => quoteLines([line])))}.`
  return [overview, idea, `It starts with ${quoteLines(lines.slice(0, Math.ceil(lines.length / 2)))}.`]
}

function quoteLines(lines: readonly string[]): string {
  return lines.map((line) => `\`${line}\``).join(', then ')
}
