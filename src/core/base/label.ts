/** Defines a label, and the rule by which it is shortened. */

/**
 * A text that is shown as it is, or a name followed by parts in order of importance, as in
 * `['accept', 'A', 'ballot 1']`. A part that is false, null or empty is left out. Where room is short, whole parts are dropped
 * from the right, but never an essential one. By default, only the first is essential. To choose, put `'|'` after the essential
 * parts, or after the name if there is none.
 */
export type Label = string | readonly (string | false | null | undefined)[]

/** The least room beside an arrow, with five lanes in 80 columns. */
export const LABEL_LENGTH = 27
export const DIVIDER = '|'

/** Returns the name, and then the parts. */
export function listParts(label: Label): string[] {
  return Array.isArray(label) ? label.filter((part) => part && part !== DIVIDER).map(String) : [String(label)]
}

export function countEssential(label: Label): number {
  const at = Array.isArray(label) ? label.filter(Boolean).indexOf(DIVIDER) : -1
  return at < 0 ? 1 : at - 1
}

export function joinParts([name = '', ...parts]: readonly string[]): string {
  return [name, parts.join(', ')].filter(Boolean).join(' ')
}

/** Drops parts from the right until the text has `room` characters. The name and the `essential` first parts always stay. */
export function fitParts(parts: readonly string[], room: number, essential = 1): string[] {
  let kept = parts.length
  while (kept > 1 + essential && joinParts(parts.slice(0, kept)).length > room) kept--
  return parts.slice(0, kept)
}

export function shortenLabel(label: Label): string[] {
  return fitParts(listParts(label), LABEL_LENGTH, countEssential(label))
}
