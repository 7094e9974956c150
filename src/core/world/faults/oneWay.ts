/** Builds, recognizes and describes one-way (asymmetric) partitions. */
import { endsOf, linkText } from './links.ts'

/** Messages from the nodes in `from` to those in `to` are lost, while those in the other direction arrive. */
export interface OneWayPartition {
  readonly from: readonly string[]
  readonly to: readonly string[]
}

/** Returns the sorted links that the partition cuts. */
export function oneWayLinks({ from, to }: OneWayPartition): string[] {
  return from.flatMap((sender) => to.map((receiver) => linkText(sender, receiver))).sort()
}

/** Returns the one-way partition that cuts exactly these links, or null if there is none. */
export function oneWayOf(links: readonly string[]): OneWayPartition | null {
  const ends = links.map(endsOf)
  const from = [...new Set(ends.map(([sender]) => sender))]
  const to = [...new Set(ends.map(([, receiver]) => receiver))]
  const isComplete = links.length > 0 && new Set(links).size === from.length * to.length
  return isComplete && !from.some((name) => to.includes(name)) ? { from, to } : null
}

export function oneWayText({ from, to }: OneWayPartition): string {
  return `one-way partition: ${from.join(' ')} can't reach ${to.join(' ')}`
}
