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
  /** Whether that call writes a table or a key that was read. */
  readonly writesBack: boolean
}

/** The first read is the one to bracket, with every other that has missed the same write. */
export function listStaleReads(events: readonly RaceEvent[]): StaleRead[] {
  const rank = ({ writesBack, action }: StaleRead): number => (writesBack ? 0 : action === undefined ? 2 : 1)
  return [...events.keys()]
    .flatMap((read) => examineRead(events, read) ?? [])
    .sort((a, b) => rank(a) - rank(b) || (a.uncommitted ?? a.by) - (b.uncommitted ?? b.by))
}

function examineRead(events: readonly RaceEvent[], read: number): StaleRead | null {
  const send = events[read]!
  if (send.kind !== 'send' || send.missed === undefined) return null
  const { by } = send.missed
  const change = events[by]!
  const uncommitted = findUncommitted(events, by, send)
  const { calls, end } = followReader(events, read)
  if ((uncommitted ?? (change.kind === 'write' ? change.sent : by)) > end) return null

  const getSend = (i: number): Send => events[i] as Send
  const writes = [read, ...calls].filter((i) => hasWritten(events, i) || getSend(i).callee !== undefined)
  const repeat = calls.find((i) => getSend(i).call.text === send.call.text)
  if (repeat !== undefined && repeat < (writes[0] ?? Infinity)) return null

  const related = writes.filter((i) => sharesTarget(getSend(i), send))
  const choose = (among: readonly number[]): number | undefined => among.find((i) => i > by) ?? among.at(-1)
  const action = writes[0] === read ? read : (choose(related) ?? choose(writes))
  return { ...send.missed, read, uncommitted, action, writesBack: related.length > 0 }
}

/** Returns the reader's later calls, and its last event before it returns or begins another round. */
function followReader(events: readonly RaceEvent[], read: number): { calls: number[]; end: number } {
  const calls: number[] = []
  let last = read
  for (const [i, event] of events.entries()) {
    if (i <= read || event.actor !== events[read]!.actor) continue
    if (event.kind === 'return' || event.kind === 'throw' || event.kind === 'crash') return { calls, end: i }
    if (event.kind === 'round' || (event.kind === 'send' && event.call.role === 'receive'))
      return { calls, end: last }
    if (event.kind === 'send' && event.call.role !== 'ack' && event.call.role !== 'nack') calls.push(i)
    last = i
  }
  return { calls, end: Infinity }
}

function findUncommitted(events: readonly RaceEvent[], by: number, read: Send): number | undefined {
  const change = events[by]!
  if (change.kind !== 'write') return undefined
  const commit = events[change.sent] as Send
  if (commit.call.role !== 'commit') return undefined
  let first: number | undefined
  for (let i = change.sent - 1; i >= 0; i--) {
    const event = events[i]!
    if (event.kind !== 'send' || event.connection !== commit.connection) continue
    if (event.call.role === 'begin') break
    if (hasWritten(events, i) && sharesTarget(event, read)) first = i
  }
  return first
}

export function hasWritten(events: readonly RaceEvent[], sent: number): boolean {
  return events.some((event) => event.kind === 'write' && event.sent === sent)
}

function sharesTarget({ call: a }: Send, { call: b }: Send): boolean {
  return a.server === b.server && a.targets.some((target) => b.targets.includes(target))
}
