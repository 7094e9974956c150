/** Chooses the reads that the bracket joins: those whose answers miss a write that was sent before the reader finished. */
import type { MissedWrite, RaceEvent } from '../../base/app/race.ts'

export type Send = RaceEvent & { readonly kind: 'send' }

/** The numbers are indexes of events. */
export interface StaleRead extends MissedWrite {
  readonly read: number
  /** The write itself, if it became visible only with a COMMIT. */
  readonly uncommitted: number | undefined
  /** The call in which the reader acts on its answer. */
  readonly action: number | undefined
}

/** The first read is the one to bracket, with every other that has missed the same write. */
export function listStaleReads(events: readonly RaceEvent[]): StaleRead[] {
  const rank = ({ action }: StaleRead): number => (action === undefined ? 1 : 0)
  const reads = [...events.keys()].flatMap((read) => examineRead(events, read) ?? [])
  // A read that is retried in vain is marked once.
  const identify = ({ read, by }: StaleRead): string =>
    JSON.stringify([by, events[read]!.actor, (events[read] as Send).call.text])
  return [...Map.groupBy(reads, identify).values()]
    .map((same) => same.find(({ action }) => action !== undefined) ?? same[0]!)
    .sort((a, b) => rank(a) - rank(b) || (a.uncommitted ?? a.by) - (b.uncommitted ?? b.by))
}

function examineRead(events: readonly RaceEvent[], read: number): StaleRead | null {
  const send = events[read]!
  if (send.kind !== 'send' || send.missed === undefined) return null
  const { by } = send.missed
  const change = events[by]!
  const uncommitted = findUncommitted(events, by, send)
  const { calls, end } = followReader(events, read)
  if ((change.kind === 'write' ? findOrigin(events, uncommitted ?? change.sent) : by) > end) return null
  if (
    change.kind === 'write' &&
    findCommit(events, read) < findOrigin(events, findBegin(events, change.sent))
  )
    return null

  const getSend = (i: number): Send => events[i] as Send
  const writes = hasWritten(events, read)
    ? [read]
    : calls.filter((i) => getSend(i).isWrite || getSend(i).callee !== undefined || hasWritten(events, i))
  const repeat = calls.find((i) => getSend(i).call.text === send.call.text)
  if (repeat !== undefined && repeat <= (writes[0] ?? Infinity)) return null

  const related = writes.filter((i) => sharesTarget(getSend(i), send))
  const choose = (among: readonly number[]): number | undefined => among.find((i) => i > by) ?? among.at(-1)
  return { ...send.missed, read, uncommitted, action: choose(related) ?? choose(writes) }
}

/** Returns the event that set a call on its way: its sender's timeout or crash, or the call to its service. */
function findOrigin(events: readonly RaceEvent[], sent: number): number {
  const { actor, isLate } = events[sent] as Send
  const caller = events.findLastIndex((one, i) => i < sent && one.kind === 'send' && one.callee === actor)
  if (caller >= 0) return findOrigin(events, caller)
  return isLate ? findLoss(events, sent) : sent
}

/** Returns the event in which the sender of a late call gave up on it, or else the call itself. */
export function findLoss(events: readonly RaceEvent[], late: number): number {
  const { actor, call } = events[late] as Send
  const loss = events.findLastIndex(
    (one, i) =>
      i < late &&
      one.actor === actor &&
      (one.kind === 'timeout' || one.kind === 'crash') &&
      one.call?.text === call.text,
  )
  return loss < 0 ? late : loss
}

/** Returns the reader's later calls, and its last event before it returns or begins another round. */
function followReader(events: readonly RaceEvent[], read: number): { calls: number[]; end: number } {
  const calls: number[] = []
  let last = read
  for (const [i, event] of events.entries()) {
    if (i <= read || event.actor !== events[read]!.actor) continue
    if (event.kind === 'return' || event.kind === 'throw' || event.kind === 'crash') return { calls, end: i }
    if (event.kind === 'rest' || (event.kind === 'send' && event.call.role === 'receive'))
      return { calls, end: last }
    if (event.kind === 'send' && event.call.role !== 'ack' && event.call.role !== 'nack') calls.push(i)
    last = i
  }
  return { calls, end: Infinity }
}

/** Returns the COMMIT of the transaction that a call is part of, if that has written anything, and else infinity. */
function findCommit(events: readonly RaceEvent[], sent: number): number {
  const later = listOnConnection(events, sent).filter((i) => i > sent)
  const end = later.find((i) => getRole(events, i) !== undefined) ?? Infinity
  return getRole(events, end) === 'commit' && hasWritten(events, end) ? end : Infinity
}

/** Returns the BEGIN of a COMMIT, and any other call itself. */
function findBegin(events: readonly RaceEvent[], sent: number): number {
  const begin = listOnConnection(events, sent).findLast((i) => i < sent && getRole(events, i) === 'begin')
  return getRole(events, sent) === 'commit' ? (begin ?? sent) : sent
}

function listOnConnection(events: readonly RaceEvent[], sent: number): number[] {
  const { connection } = events[sent] as Send
  return events.flatMap((event, i) => (event.kind === 'send' && event.connection === connection ? i : []))
}

function getRole(events: readonly RaceEvent[], sent: number): Send['call']['role'] {
  return (events[sent] as Send | undefined)?.call.role
}

function findUncommitted(events: readonly RaceEvent[], by: number, read: Send): number | undefined {
  const change = events[by]!
  if (change.kind !== 'write') return undefined
  const commit = events[change.sent] as Send
  if (commit.call.role !== 'commit') return undefined
  const begin = findBegin(events, change.sent)
  return listOnConnection(events, change.sent).find(
    (i) => i > begin && i < change.sent && hasWritten(events, i) && sharesTarget(events[i] as Send, read),
  )
}

export function hasWritten(events: readonly RaceEvent[], sent: number): boolean {
  return events.some((event) => event.kind === 'write' && event.sent === sent)
}

function sharesTarget({ call: a }: Send, { call: b }: Send): boolean {
  return a.server === b.server && a.targets.some((target) => b.targets.includes(target))
}
