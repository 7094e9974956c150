/** Defines the condition of the links between nodes. Every picture, move and scheduler reads and changes it here. */
import { byText } from '../../base/canonical.ts'

/** The lasting faults of a network. A link has one direction, and is written as `from>to`. */
export interface Links {
  /** The links that lose every message, sorted. */
  readonly cut: readonly string[]
  /** The extra delay of each slow link, in microseconds. It is missing if no link is slow. */
  readonly slow?: { readonly [link: string]: number } | undefined
}

export const HEALTHY: Links = { cut: [] }

export function linkText(from: string, to: string): string {
  return `${from}>${to}`
}

export function endsOf(link: string): [from: string, to: string] {
  return link.split('>') as [string, string]
}

export function isCut({ cut }: Links, from: string, to: string): boolean {
  return cut.length > 0 && cut.includes(linkText(from, to))
}

export function isPartitioned({ cut }: Links): boolean {
  return cut.length > 0
}

export function extraDelayUs({ slow }: Links, from: string, to: string): number {
  return slow?.[linkText(from, to)] ?? 0
}

/** A slow link has two ends, so a node counts as slow only if no other has more such links. */
export function isSlowNode({ slow = {} }: Links, node: string): boolean {
  const ends = Object.keys(slow).flatMap(endsOf)
  const count = (name: string): number => ends.filter((end) => end === name).length
  return count(node) > 0 && ends.every((end) => count(end) <= count(node))
}

/** Returns the links that are cut or slow, sorted. */
export function listFaultyLinks({ cut, slow }: Links): readonly string[] {
  return slow === undefined ? cut : [...new Set([...cut, ...Object.keys(slow)])].sort(byText)
}

export function hasFaultyLink(links: Links): boolean {
  return isPartitioned(links) || links.slow !== undefined
}

export function cutLinks({ cut, slow }: Links, links: readonly string[]): Links {
  return { cut: [...new Set([...cut, ...links])].sort(byText), slow }
}

/** The new delay replaces any earlier one. */
export function slowLinks({ cut, slow }: Links, links: readonly string[], byUs: number): Links {
  return withDelays(
    cut,
    Object.entries({ ...slow, ...Object.fromEntries(links.map((link) => [link, byUs])) }),
  )
}

/** Ends the faults of these links, or of all. */
export function healLinks({ cut, slow = {} }: Links, links?: readonly string[]): Links {
  if (links === undefined) return HEALTHY
  return withDelays(
    cut.filter((link) => !links.includes(link)),
    Object.entries(slow).filter(([link]) => !links.includes(link)),
  )
}

/** Returns the slow links, grouped by their delay. */
export function groupSlowLinks({ slow = {} }: Links): { readonly links: string[]; readonly ms: number }[] {
  const groups = Map.groupBy(Object.keys(slow), (link) => slow[link]!)
  return Array.from(groups, ([us, links]) => ({ links, ms: us / 1000 }))
}

/** Names links briefly, as in `n2 ↔ n1 n3, n4 → n5`. */
export function nameLinks(links: readonly string[]): string {
  if (links.length === 0) return ''
  const pairs = links.map(endsOf)
  const isMutual = ([from, to]: readonly [string, string]): boolean => links.includes(linkText(to, from))
  const arrows = Map.groupBy(pairs, (pair) => `${pair[0]} ${isMutual(pair) ? '↔' : '→'}`)
  const [arrow, most] = [...arrows].toSorted(([, a], [, b]) => b.length - a.length)[0]!
  const named = most.flatMap(([from, to]) => [linkText(from, to), linkText(to, from)])
  const rest = nameLinks(links.filter((link) => !named.includes(link)))
  return `${arrow} ${most.map(([, to]) => to).join(' ')}${rest && `, ${rest}`}`
}

function withDelays(cut: readonly string[], delays: readonly (readonly [string, number])[]): Links {
  const slow = delays.filter(([, us]) => us > 0).sort(([a], [b]) => byText(a, b))
  return slow.length === 0 ? { cut } : { cut, slow: Object.fromEntries(slow) }
}
