/** Merges events into rows such as `n1 → n2 n3`, but only where the row says nothing false about order or routes. */
import type { RunEvent } from './runEvent.ts'

/** Identifies what happened, apart from who took part and when. */
export function identifyEvent({ kind, isInFlight, bodies, says }: RunEvent): string {
  return `${kind} ${isInFlight} ${bodies.map(({ parts }) => parts).join(';')} ${says?.text}`
}

/** A merged event takes the place of its first part. So does an event that only repeats it, such as a retry. */
export function mergeEvents(events: readonly RunEvent[]): RunEvent[] {
  const broadcasts = mergeWhere(events, identifyEvent, (a, b) => hasSameSenders(a, b) && areConcurrent(a, b))
  const rounds = mergeWhere(broadcasts, identifyEvent, canShareRow)
  return mergeWhere(rounds, identifyRepeat, () => true)
}

/** Merges each event into the latest one that has the same key, if `canMerge` allows it. Faults always stay apart. */
export function mergeWhere(
  events: readonly RunEvent[],
  identify: (event: RunEvent) => string,
  canMerge: (earlier: RunEvent, later: RunEvent) => boolean,
): RunEvent[] {
  const merged: RunEvent[] = []
  const positions = new Map<string, number[]>()
  for (const event of events) {
    const key = identify(event)
    const alike = positions.get(key) ?? []
    const at = event.kind === 'fault' ? undefined : alike.findLast((i) => canMerge(merged[i]!, event))
    if (at !== undefined) merged[at] = combineEvents(merged[at]!, event)
    else positions.set(key, [...alike.slice(-MAX_CANDIDATES), merged.push(event) - 1])
  }
  return merged
}

/** Events come in order, so only the latest few can be concurrent with the next. */
const MAX_CANDIDATES = 16

/** A row means that each of its senders wrote to each of its receivers, apart from itself. */
export function canShareRow(a: RunEvent, b: RunEvent): boolean {
  if (!areConcurrent(a, b)) return false
  if (hasSameSenders(a, b)) return true
  const listParties = ({ from, to }: RunEvent): string => `${unite(from, to)}`
  const isAllToAll = a.to.length > 1 && listParties(a) === listParties(b)
  return (`${a.to}` === `${b.to}` || isAllToAll) && `${a.lostTo}` === `${b.lostTo}`
}

/** A message that was sent before another arrived can't be a consequence of it. */
function areConcurrent(earlier: RunEvent, later: RunEvent): boolean {
  return later.sentUs === earlier.sentUs || later.sentUs < earlier.timeUs
}

function hasSameSenders(a: RunEvent, b: RunEvent): boolean {
  return `${a.from}` === `${b.from}`
}

function identifyRepeat(event: RunEvent): string {
  return `${identifyEvent(event)} ${event.from} ${event.to} ${event.lostTo}`
}

/** The result has the time of the first event, and the parts on which both agree. */
function combineEvents(first: RunEvent, second: RunEvent): RunEvent {
  return {
    ...first,
    from: unite(first.from, second.from),
    to: unite(first.to, second.to),
    lostTo: unite(first.lostTo, second.lostTo),
    bodies: first.bodies.map((body, i) => ({
      ...body,
      parts: body.parts.filter((part) => second.bodies[i]!.parts.includes(part)),
    })),
  }
}

function unite(some: readonly string[], others: readonly string[]): string[] {
  return [...new Set([...some, ...others])].sort()
}
