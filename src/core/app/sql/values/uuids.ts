/** Generated UUIDs are numbered, so nothing may depend on their digits. Their order is chosen when first needed. */
import { sentence } from '../../../base/text/localizableText.ts'
import type { Choose } from '../../choices.ts'
import { refuse } from '../../refusal.ts'

const PREFIX = '5b1d0000-0000-4000-8000-'

export function formatUuid(serial: number): string {
  return PREFIX + String(serial).padStart(12, '0')
}

/** Returns null if the text is no UUID. */
export function parseUuid(text: string): string | null {
  const bare = text.replace(/^\{(.*)\}$/, '$1').toLowerCase()
  if (!/^(?:[\da-f]{4}-?){7}[\da-f]{4}$/.test(bare)) return null
  return bare.replaceAll('-', '').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

/** Refuses to sort, match or cut a text that contains a generated UUID. */
export function requireNoUuid(text: string): string {
  return text.includes(PREFIX) ? refuse(sentence`looking at the digits of a generated UUID`) : text
}

/** `ranked` holds the UUIDs whose order has been chosen, in ascending order. This adds to it. */
export function compareUuids(a: string, b: string, ranked: string[], choose: Choose): number {
  if (!a.startsWith(PREFIX) && !b.startsWith(PREFIX)) return a < b ? -1 : 1
  for (const uuid of [a, b].sort()) {
    if (ranked.includes(uuid)) continue
    const isKnown = (other: string): boolean => !uuid.startsWith(PREFIX) && !other.startsWith(PREFIX)
    const lowest = ranked.findLastIndex((other) => isKnown(other) && other < uuid) + 1
    const above = ranked.findIndex((other) => isKnown(other) && other > uuid)
    const highest = above < 0 ? ranked.length : above
    ranked.splice(highest - choose(highest - lowest + 1, 'uuidOrder'), 0, uuid)
  }
  return ranked.indexOf(a) - ranked.indexOf(b)
}
