/**
 * Up to 1.5, a number first selected a message whose label began with it, and the other messages were numbered around those.
 * A stored line keeps that meaning through a suffix, as in `deliver 2@1.5`.
 */

const SUFFIX = '@1.5'
const NUMBERED = /^(\s*(?:deliver|drop|dup|delay|corrupt)\s+\d+)(?=\s|$)/

export function markFormerNumber(line: string): string {
  return line.replace(NUMBERED, `$1${SUFFIX}`)
}

/** Returns the number without its suffix, or null for any other word. */
export function readFormerNumber(word: string): string | null {
  return word.endsWith(SUFFIX) && /^\d+@/.test(word) ? word.slice(0, -SUFFIX.length) : null
}

/** `wire` is in the order of sending. `findByWord` returns the next message to arrive whose label began with the word. */
export function findFormerMove<T>(
  wire: readonly T[],
  number: string,
  findByWord: (word: string) => T | undefined,
): T | undefined {
  const fixed = wire.map((_, i) => findByWord(String(i + 1)))
  const others = wire.filter((one) => !fixed.includes(one))
  return fixed.map((one) => one ?? others.shift())[Number(number) - 1]
}
