/** Gives each row its lane, its sign, the rails below it and its place in the bracket. */
import { findRootActor, shortenActor } from '../../base/app/names.ts'
import type { RaceEvent } from '../../base/app/race.ts'
import type { RaceRow, RowPart } from '../../base/app/raceView.ts'
import { sentence } from '../../base/text/localizableText.ts'
import type { DraftRow } from './listRows.ts'
import type { Send } from './missedWrites.ts'

const OUTSIDE: RowPart = { ...sentence`(outside its transaction)`, role: 'note' }

type Rail = RaceRow['rails'][number]

/** A request or a worker owns a lane, and each call to a service borrows one. */
export function assignLanes(events: readonly RaceEvent[], drafts: readonly DraftRow[]): RaceRow[] {
  const lanes = [...new Set(drafts.flatMap(({ actor }) => (actor === null ? [] : findRootActor(actor))))]
  const owned = lanes.length
  const rails = new Map<string, Rail>()
  const getRail = (actor: string): Rail => rails.get(actor) ?? 'idle'
  const findLane = (actor: string): number => {
    const free = lanes.findIndex((other, i) => i >= owned && getRail(other) === 'idle')
    if (!lanes.includes(actor)) lanes[free < 0 ? lanes.length : free] = actor
    return lanes.indexOf(actor)
  }
  /** The actor of each connection that has a transaction open. */
  const transactions = new Map<string, string>()
  const isInTransaction = (actor: string | null): boolean => [...transactions.values()].includes(actor!)
  const running = new Set<string>()
  let step = 0

  const rows = drafts.map((draft, i): RaceRow => {
    step = Math.max(step, draft.step)
    const { actor, place, parts, label, link } = draft
    const was = isInTransaction(actor)
    const send = findSend(events, draft)
    const isOutside = was && send !== undefined && !transactions.has(send.connection)
    const hasOtherConnection =
      isOutside &&
      send.call.isSql &&
      send.call.role === undefined &&
      draft.events.some((index) => events[index] === send)
    for (const index of draft.events) trackTransactions(transactions, events, index)
    const is = isInTransaction(actor)
    const lane = actor === null ? null : findLane(actor)
    if (actor !== null) {
      if (draft.isLast) running.delete(actor)
      else if (!draft.isAbandoned) running.add(actor)
      const rail = is ? 'transaction' : running.has(actor) ? 'running' : 'idle'
      rails.set(actor, draft.sign === 'wait' ? 'waiting' : rail)
    }
    const linked = link && { kind: link.kind, lane: findLane(link.actor) }
    if (link?.kind === 'call') rails.set(link.actor, 'running')
    return {
      step,
      actor: actor && shortenActor(actor),
      lane,
      place,
      sign: draft.sign ?? (isOutside || (was && is && send === undefined) ? 'call' : chooseSign(was, is)),
      link: linked,
      rails: lanes.map(getRail),
      parts: hasOtherConnection ? parts.toSpliced(1, 0, OUTSIDE) : parts,
      bracket: placeInBracket(drafts, i),
      label,
    }
  })
  return rows.map((row) => ({ ...row, rails: lanes.map((_, lane) => row.rails[lane] ?? 'idle') }))
}

/** Returns the call that a row starts or finishes. */
function findSend(events: readonly RaceEvent[], row: DraftRow): Send | undefined {
  return row.events
    .map((index) => events[index]!)
    .map((event) => (event.kind === 'answer' ? events[event.sent]! : event))
    .find((event) => event.kind === 'send')
}

function trackTransactions(open: Map<string, string>, events: readonly RaceEvent[], index: number): void {
  const event = events[index]!
  if (event.kind === 'disconnect') open.delete(event.connection)
  const send = event.kind === 'answer' ? events[event.sent] : undefined
  if (send?.kind !== 'send') return
  if (send.call.role === 'begin') open.set(send.connection, send.actor!)
  if (send.call.role === 'commit' || send.call.role === 'rollback') open.delete(send.connection)
}

function chooseSign(wasInTransaction: boolean, isInTransaction: boolean): RaceRow['sign'] {
  if (isInTransaction) return wasInTransaction ? 'within' : 'begin'
  return wasInTransaction ? 'end' : 'call'
}

function placeInBracket(rows: readonly DraftRow[], index: number): RaceRow['bracket'] {
  const top = rows.findIndex(({ label }) => label !== undefined)
  const bottom = rows.findLastIndex(({ label }) => label !== undefined)
  if (index < top || index > bottom) return undefined
  if (index === top) return 'top'
  return index === bottom ? 'bottom' : 'inside'
}
